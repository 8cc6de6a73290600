package io.hadron.gateway.work;

import io.hadron.client.HadronClient;
import io.hadron.client.Message;
import io.hadron.client.ReadMemory;
import io.hadron.client.StageTask;
import io.hadron.client.TopicMessage;
import io.hadron.client.admin.ObjectRef;
import io.hadron.client.internal.ClientTools;
import io.hadron.client.internal.pipeline.TaskTicket;
import io.hadron.client.internal.pull.Offer;
import io.hadron.client.internal.pull.Puller;
import io.hadron.operations.DocumentViews;
import io.hadron.operations.data.RecordJson;
import io.hadron.operations.pipeline.TaskLines;
import io.hadron.operations.topic.TopicRow;
import java.time.Duration;
import java.util.function.Function;

/**
 * A group, a stage or a pattern of topics, as a receive sees it.
 *
 * @param worker the name that a worker of a stage has given itself; empty = none
 * @param idle how long its puller stays without receives and tickets
 */
record Source<T, R>(
        String name,
        String worker,
        Duration idle,
        Function<HadronClient, Puller<T>> open,
        Function<Offer<T>, R> json) {
    /** An idle member holds no messages, and shows the findings that somebody polls. */
    private static final Duration MEMBER_IDLE = Duration.ofMinutes(1);

    /** An idle responder delays the answer NO_RESPONDER. */
    private static final Duration RESPONDER_IDLE = Duration.ofSeconds(1);

    static Source<Message, Received.Message> group(
            ObjectRef group, boolean jsonValues, ReadMemory memory) {
        return new Source<>(
                group.toString(),
                "",
                MEMBER_IDLE,
                client ->
                        ClientTools.pullMessages(
                                client.subscription(streamOf(client, group)).group(group.name()),
                                memory),
                offer ->
                        new Received.Message(
                                RecordJson.forWriting(jsonValues)
                                        .row(offer.content())
                                        .withAttempt(offer.attempt()),
                                ""));
    }

    /** Reads the document: the group's status would wait for the leaders of all partitions. */
    private static String streamOf(HadronClient client, ObjectRef group) {
        return group.namespace()
                + "/"
                + DocumentViews.of(client.admin().describe(group).object()).input();
    }

    static Source<StageTask, Received.Task> stage(
            TaskTicket.Stage stage, boolean jsonValues, ReadMemory memory) {
        return new Source<>(
                "Pipeline/" + stage.pipeline() + "/" + stage.name(),
                stage.worker(),
                MEMBER_IDLE,
                client ->
                        ClientTools.pullTasks(
                                client.stage(stage.pipeline(), stage.name()).name(stage.worker()),
                                memory),
                offer ->
                        new Received.Task(
                                TaskLines.forWriting(jsonValues).task(offer.content()), ""));
    }

    static Source<TopicMessage, Received.Request> topics(
            String pattern, boolean jsonValues, ReadMemory memory) {
        return new Source<>(
                "Topic/" + pattern,
                "",
                RESPONDER_IDLE,
                client -> ClientTools.pullRequests(client.topics(), pattern, memory),
                offer ->
                        new Received.Request(
                                TopicRow.of(offer.content(), new RecordJson(jsonValues)), ""));
    }
}
