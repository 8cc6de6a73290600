package io.hadron.kafka.records;

import io.hadron.control.fetch.KafkaOffsetQuery;
import io.hadron.control.session.Reply;
import io.hadron.control.stream.KafkaOffsets;
import io.hadron.core.model.SchemaObject.StreamInfo;
import io.hadron.kafka.api.Exchange;
import io.hadron.kafka.api.KafkaErrors;
import io.hadron.kafka.records.Targets.Target;
import io.hadron.kafka.topic.Topics;
import io.hadron.server.api.AdminOperations;
import io.hadron.server.api.ExactTrims;
import io.hadron.server.api.access.Right;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.IntFunction;
import org.apache.kafka.common.errors.ApiException;
import org.apache.kafka.common.message.DeleteRecordsResponseData;
import org.apache.kafka.common.message.DeleteRecordsResponseData.DeleteRecordsPartitionResult;
import org.apache.kafka.common.message.DeleteRecordsResponseData.DeleteRecordsTopicResult;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.DeleteRecordsRequest;
import org.apache.kafka.common.requests.DeleteRecordsResponse;

/**
 * One DeleteRecords request, on a virtual thread. No record is deleted from an open transaction on,
 * so the low watermark of the answer can be below the requested offset.
 */
record DeleteRecords(Exchange<DeleteRecordsRequest> exchange, Targets targets) {
    private static final long PATIENCE_SECONDS = 30;

    /** The number of partitions that wait for their replicas together, and share the syncs. */
    private static final int AT_ONCE = 16;

    private record Deletion(DeleteRecordsPartitionResult answer, Future<Long> start) {
        void finish() throws InterruptedException {
            try {
                answer.setLowWatermark(await(start));
            } catch (ApiException e) {
                refuse(answer, e);
            }
        }
    }

    static void handle(Exchange<DeleteRecordsRequest> exchange) throws InterruptedException {
        Targets targets = new Targets(exchange.door(), AdminOperations.TRIM.name(), Right.MANAGE);
        new DeleteRecords(exchange, targets.again(targets.catalog().catchUp())).run();
    }

    private void run() throws InterruptedException {
        var response = new DeleteRecordsResponseData();
        Deque<Deletion> underWay = new ArrayDeque<>();
        for (var topic : exchange.request().data().topics()) {
            var answers = new DeleteRecordsTopicResult().setName(topic.name());
            response.topics().add(answers);
            IntFunction<Target> finder = targets.topic(topic.name());
            for (var asked : topic.partitions()) {
                var answer =
                        new DeleteRecordsPartitionResult()
                                .setPartitionIndex(asked.partitionIndex());
                answers.partitions().add(answer);
                if (underWay.size() == AT_ONCE) {
                    underWay.remove().finish();
                }
                try {
                    Target target = finder.apply(asked.partitionIndex());
                    underWay.add(
                            new Deletion(answer, delete(topic.name(), target, asked.offset())));
                } catch (ApiException e) {
                    refuse(answer, e);
                }
            }
        }
        for (Deletion deletion : underWay) {
            deletion.finish();
        }
        exchange.answer(new DeleteRecordsResponse(response));
    }

    private static void refuse(DeleteRecordsPartitionResult answer, ApiException why) {
        answer.setLowWatermark(DeleteRecordsResponse.INVALID_LOW_WATERMARK)
                .setErrorCode(Errors.forException(why).code());
    }

    /** Returns the new first offset. */
    private Future<Long> delete(String topic, Target target, long offset)
            throws InterruptedException {
        target.error().maybeThrow();
        StreamInfo stream = Topics.find(targets.catalog().view(), topic);
        if (stream != null && Topics.isCompactOnly(stream)) {
            throw Errors.POLICY_VIOLATION.exception();
        }
        long end = ask(target, new KafkaOffsetQuery.End(false));
        long before = offset == DeleteRecordsRequest.HIGH_WATERMARK ? end : offset;
        if (before < 0 || before > end) {
            throw Errors.OFFSET_OUT_OF_RANGE.exception();
        }
        ExactTrims trims = new ExactTrims(exchange.door());
        if (before <= ask(target, new KafkaOffsetQuery.Start())) {
            // Kafka Streams asks at every commit, and a trim each time would fill the audit trail.
            return begin(reply -> trims.confirm(target.group(), before, reply));
        }
        return begin(reply -> trims.before(target.group(), before, reply));
    }

    private long ask(Target target, KafkaOffsetQuery question) throws InterruptedException {
        Future<KafkaOffsetQuery.Found> found =
                begin(reply ->
                        Reads.door(exchange)
                                .ask(target.group(), KafkaOffsets.ANY_TERM, question, reply));
        return await(found).offset();
    }

    private static <T> Future<T> begin(Consumer<Reply<T>> call) {
        CompletableFuture<T> answer = new CompletableFuture<>();
        call.accept(
                Reply.of(
                        answer::complete,
                        failure ->
                                answer.completeExceptionally(KafkaErrors.of(failure).exception())));
        return answer.orTimeout(PATIENCE_SECONDS, TimeUnit.SECONDS);
    }

    private static <T> T await(Future<T> answer) throws InterruptedException {
        try {
            return answer.get();
        } catch (ExecutionException e) {
            throw e.getCause() instanceof ApiException refusal
                    ? refusal
                    : Errors.REQUEST_TIMED_OUT.exception();
        }
    }
}
