package io.hadron.gateway.work;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.hadron.client.HadronClient;
import io.hadron.client.Message;
import io.hadron.client.ReadMemory;
import io.hadron.client.StageTask;
import io.hadron.client.TopicMessage;
import io.hadron.client.admin.ObjectRef;
import io.hadron.client.internal.Pulling;
import io.hadron.client.internal.pull.Offer;
import io.hadron.client.internal.pull.Puller;
import io.hadron.operations.data.RecordJson;
import io.hadron.operations.pipeline.TaskLines;
import io.hadron.operations.schema.ObjectJson;
import io.hadron.operations.topic.TopicJson;
import java.time.Duration;
import java.util.function.Function;

/**
 * A group, a stage or a pattern of topics, as a receive sees it.
 *
 * @param idle how long its puller stays without receives and tickets
 */
record Source<T>(
        String name,
        Duration idle,
        Function<HadronClient, Puller<T>> open,
        Function<Offer<T>, ObjectNode> json) {
    /** An idle member holds no messages, and shows the findings that somebody polls. */
    private static final Duration MEMBER_IDLE = Duration.ofMinutes(1);

    /** An idle responder delays the answer NO_RESPONDER. */
    private static final Duration RESPONDER_IDLE = Duration.ofSeconds(1);

    static Source<Message> group(ObjectRef group, ReadMemory memory) {
        return new Source<>(
                group.toString(),
                MEMBER_IDLE,
                client ->
                        Pulling.messages(
                                client.subscription(streamOf(client, group)).group(group.name()),
                                memory),
                offer ->
                        RecordJson.forWriting(false)
                                .of(offer.content())
                                .put("attempt", offer.attempt()));
    }

    /** Reads the document: the group's status would wait for the leaders of all partitions. */
    private static String streamOf(HadronClient client, ObjectRef group) {
        return group.namespace()
                + "/"
                + ObjectJson.of(client.admin().describe(group).object())
                        .at("/spec/stream")
                        .asText();
    }

    static Source<StageTask> stage(String pipeline, String stage, ReadMemory memory) {
        return new Source<>(
                "Pipeline/" + pipeline + "/" + stage,
                MEMBER_IDLE,
                client -> Pulling.tasks(client.stage(pipeline, stage), memory),
                offer -> new TaskLines(false).task(offer.content()));
    }

    static Source<TopicMessage> topics(String pattern, ReadMemory memory) {
        return new Source<>(
                "Topic/" + pattern,
                RESPONDER_IDLE,
                client -> Pulling.requests(client.topics(), pattern, memory),
                offer -> TopicJson.of(offer.content(), false));
    }
}
