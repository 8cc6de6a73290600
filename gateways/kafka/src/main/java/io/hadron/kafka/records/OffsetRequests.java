package io.hadron.kafka.records;

import io.hadron.control.fetch.KafkaOffsetQuery;
import io.hadron.control.fetch.KafkaOffsetQuery.Found;
import io.hadron.control.session.Reply;
import io.hadron.kafka.api.Exchange;
import io.hadron.kafka.records.Targets.Target;
import io.hadron.kafka.topic.Topics;
import io.hadron.server.api.access.Right;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BiConsumer;
import java.util.function.IntFunction;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.message.ListOffsetsResponseData;
import org.apache.kafka.common.message.ListOffsetsResponseData.ListOffsetsPartitionResponse;
import org.apache.kafka.common.message.ListOffsetsResponseData.ListOffsetsTopicResponse;
import org.apache.kafka.common.message.OffsetForLeaderEpochResponseData;
import org.apache.kafka.common.message.OffsetForLeaderEpochResponseData.EpochEndOffset;
import org.apache.kafka.common.message.OffsetForLeaderEpochResponseData.OffsetForLeaderTopicResult;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.AbstractResponse;
import org.apache.kafka.common.requests.ListOffsetsRequest;
import org.apache.kafka.common.requests.ListOffsetsResponse;
import org.apache.kafka.common.requests.OffsetsForLeaderEpochRequest;
import org.apache.kafka.common.requests.OffsetsForLeaderEpochResponse;
import org.jspecify.annotations.Nullable;

/** Answers ListOffsets and OffsetForLeaderEpoch. */
record OffsetRequests(Lookups lookups) {
    private static final short EPOCHS_SINCE = 4;
    private static final short MAX_TIMESTAMP_SINCE = 7;
    private static final short LOCAL_SINCE = 8;
    private static final short TIERED_SINCE = 9;
    private static final short PENDING_UPLOAD_SINCE = 11;

    private record Question(
            Target target, int epoch, KafkaOffsetQuery asked, BiConsumer<Errors, Found> answer) {}

    void list(Exchange<ListOffsetsRequest> exchange) {
        lookups.run(exchange, targets(exchange), targets -> planList(exchange, targets));
    }

    void endsOfEpochs(Exchange<OffsetsForLeaderEpochRequest> exchange) {
        lookups.run(exchange, targets(exchange), targets -> planEnds(exchange, targets));
    }

    private static Targets targets(Exchange<?> exchange) {
        return new Targets(exchange.door(), "OFFSET", Right.VIEW);
    }

    private static Runnable planList(Exchange<ListOffsetsRequest> exchange, Targets targets) {
        ListOffsetsRequest request = exchange.request();
        boolean committedOnly = Reads.committedOnly(request.data().isolationLevel());
        var response = new ListOffsetsResponseData();
        List<Question> questions = new ArrayList<>();
        for (var topic : request.topics()) {
            var answers = new ListOffsetsTopicResponse().setName(topic.name());
            response.topics().add(answers);
            IntFunction<Target> finder = targets.topic(topic.name());
            for (var asked : topic.partitions()) {
                int index = asked.partitionIndex();
                var answer = new ListOffsetsPartitionResponse().setPartitionIndex(index);
                answers.partitions().add(answer);
                KafkaOffsetQuery question =
                        question(asked.timestamp(), committedOnly, request.version());
                if (request.duplicatePartitions()
                        .contains(new TopicPartition(topic.name(), index))) {
                    answer.setErrorCode(Errors.INVALID_REQUEST.code());
                } else if (question == null) {
                    answer.setErrorCode(Errors.UNSUPPORTED_VERSION.code());
                } else {
                    questions.add(
                            new Question(
                                    finder.apply(index),
                                    asked.currentLeaderEpoch(),
                                    question,
                                    into(answer, request.version())));
                }
            }
        }
        return () -> ask(exchange, questions, new ListOffsetsResponse(response));
    }

    private static @Nullable KafkaOffsetQuery question(
            long timestamp, boolean committedOnly, short version) {
        if (timestamp == ListOffsetsRequest.EARLIEST_TIMESTAMP) {
            return new KafkaOffsetQuery.Start();
        }
        if (timestamp == ListOffsetsRequest.EARLIEST_LOCAL_TIMESTAMP && version >= LOCAL_SINCE) {
            return new KafkaOffsetQuery.LocalStart();
        }
        if (timestamp == ListOffsetsRequest.LATEST_TIMESTAMP) {
            return new KafkaOffsetQuery.End(committedOnly);
        }
        if (timestamp == ListOffsetsRequest.MAX_TIMESTAMP && version >= MAX_TIMESTAMP_SINCE) {
            return new KafkaOffsetQuery.Youngest(committedOnly);
        }
        if (timestamp == ListOffsetsRequest.LATEST_TIERED_TIMESTAMP && version >= TIERED_SINCE) {
            return new KafkaOffsetQuery.LastTiered();
        }
        if (timestamp == ListOffsetsRequest.EARLIEST_PENDING_UPLOAD_TIMESTAMP
                && version >= PENDING_UPLOAD_SINCE) {
            return new KafkaOffsetQuery.FirstPending();
        }
        return timestamp < 0 ? null : new KafkaOffsetQuery.AtTime(timestamp, committedOnly);
    }

    private static BiConsumer<Errors, Found> into(
            ListOffsetsPartitionResponse answer, short version) {
        return (error, found) ->
                answer.setErrorCode(error.code())
                        .setOffset(found.offset())
                        .setTimestamp(found.timestampMs())
                        .setLeaderEpoch(
                                version < EPOCHS_SINCE ? -1 : Topics.leaderEpoch(found.term()));
    }

    private static BiConsumer<Errors, Found> into(EpochEndOffset answer) {
        return (error, found) ->
                answer.setErrorCode(error.code())
                        .setEndOffset(found.offset())
                        .setLeaderEpoch(Topics.leaderEpoch(found.term()));
    }

    private static Runnable planEnds(
            Exchange<OffsetsForLeaderEpochRequest> exchange, Targets targets) {
        var response = new OffsetForLeaderEpochResponseData();
        List<Question> questions = new ArrayList<>();
        for (var topic : exchange.request().data().topics()) {
            var answers = new OffsetForLeaderTopicResult().setTopic(topic.topic());
            response.topics().add(answers);
            IntFunction<Target> finder = targets.topic(topic.topic());
            for (var asked : topic.partitions()) {
                var answer = new EpochEndOffset().setPartition(asked.partition());
                answers.partitions().add(answer);
                questions.add(
                        new Question(
                                finder.apply(asked.partition()),
                                asked.currentLeaderEpoch(),
                                new KafkaOffsetQuery.EndOfTerm(asked.leaderEpoch()),
                                into(answer)));
            }
        }
        return () -> ask(exchange, questions, new OffsetsForLeaderEpochResponse(response));
    }

    private static void ask(
            Exchange<?> exchange, List<Question> questions, AbstractResponse response) {
        Countdown open = new Countdown(() -> exchange.answer(response));
        for (Question question : questions) {
            if (!question.target().isFound()) {
                question.answer().accept(question.target().error(), Found.NOTHING);
                continue;
            }
            open.add();
            BiConsumer<Errors, Found> answer = question.answer().andThen((_, _) -> open.done());
            Reply<Found> reply =
                    Reply.of(
                            found -> answer.accept(Errors.NONE, found),
                            failure ->
                                    answer.accept(
                                            Reads.error(failure, question.epoch()), Found.NOTHING));
            Reads.door(exchange)
                    .ask(question.target().group(), question.epoch(), question.asked(), reply);
        }
        open.done();
    }
}
