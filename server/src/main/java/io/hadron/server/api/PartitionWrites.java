package io.hadron.server.api;

import io.hadron.control.session.Payload;
import io.hadron.control.session.Reply;
import io.hadron.control.shard.Shard;
import io.hadron.control.stream.BatchRecords;
import io.hadron.control.stream.KafkaOffsets;
import io.hadron.control.stream.PartitionPlace;
import io.hadron.control.stream.ProduceAnswer;
import io.hadron.control.stream.ProduceCall;
import io.hadron.control.stream.StreamController;
import io.hadron.control.stream.TransactionClaim;
import io.hadron.core.cluster.MetadataView;
import io.hadron.core.cluster.RecordHolders;
import io.hadron.core.model.StreamSpec;
import io.hadron.core.partition.AckLevel;
import io.hadron.core.partition.AppendRefusal;
import io.hadron.core.partition.BatchInfo;
import io.hadron.core.partition.Resumption;
import io.hadron.core.partition.TimestampWindow;
import io.hadron.proto.ErrorCode;
import io.hadron.proto.batch.BatchReader;
import io.hadron.proto.batch.BatchTimes;
import io.hadron.proto.batch.BatchView;
import io.hadron.proto.batch.RecordBatchLayout;
import io.hadron.proto.batch.RecordTime;
import io.hadron.proto.batch.RecordView;
import io.hadron.proto.batch.ReservedHeaders;
import io.hadron.proto.wire.Failure;
import io.hadron.server.api.access.Needs;
import io.hadron.server.api.access.Right;
import io.hadron.server.api.batch.ProducerBatchChecks;
import io.hadron.server.api.calls.PartitionLookup;
import io.hadron.server.api.calls.RequestFailure;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * The door for one request of another protocol, with batches for many partitions. The batches of a
 * shard reach it as one task, so they share a write. One thread; no method blocks.
 */
public final class PartitionWrites {
    private static final int MOST_NAMED_RECORDS = 1_000;

    private final ApiConnection connection;
    private final ProduceRequests node;
    private final AckLevel acks;
    private final int timeoutMs;
    private final @Nullable TransactionClaim claim;
    private final long receivedNanos = System.nanoTime();
    private final Map<Shard, List<Runnable>> appends = new LinkedHashMap<>();

    /** The protocol's side of one batch. */
    public interface Sender extends Reply<Written> {
        /** See {@link ProduceAnswer#resumption}. Runs on the partition's shard. */
        Resumption resumption();
    }

    /** The verdict of a partition. Other failures go to {@link Reply#fail}. */
    public sealed interface Written {
        /**
         * @param appendedMs the timestamp that the broker gave the records, or -1
         */
        record Stored(long baseOffset, long firstOffset, long appendedMs) implements Written {}

        /**
         * @param records the indexes of the first records that break a rule of the stream
         */
        record Invalid(Failure failure, List<Integer> records) implements Written {}

        record Refused(AppendRefusal reason, Failure failure, long firstOffset)
                implements Written {}
    }

    /**
     * @param timeoutMs 0 asks for the default
     * @param claim for transactional batches; the protocol has checked the right to its id
     */
    public PartitionWrites(
            ApiConnection connection,
            AckLevel acks,
            int timeoutMs,
            @Nullable TransactionClaim claim) {
        this.connection = connection;
        this.node = connection.api.handlers.produce;
        this.acks = acks;
        this.timeoutMs = ProduceRequests.timeoutMs(timeoutMs);
        this.claim = claim;
    }

    /**
     * Checks one batch, whose header may be corrected, and keeps it for {@link #send}.
     *
     * @param release runs once, when the batch is durable or refused
     */
    public void add(long group, Payload payload, Runnable release, Sender sender) {
        Reply<Written> paced = connection.quota().publish(payload.size(), sender);
        StreamSpec spec = null;
        try {
            connection.checkpoint.require(
                    DataOperations.PRODUCE.name(), Needs.partition(Right.PUBLISH, group));
            StreamController partition = node.lookup.partition(group);
            spec = partition.spec();
            BatchInfo batch = check(partition.place(), spec, payload.bytes());
            ProduceCall call =
                    new ProduceCall(
                            batch,
                            payload,
                            acks,
                            timeoutMs,
                            new Responder(partition, batch, sender, paced),
                            release);
            appends.computeIfAbsent(partition.shard(), _ -> new ArrayList<>())
                    .add(() -> partition.produce(call));
        } catch (RequestFailure e) {
            List<Integer> records =
                    spec == null ? List.of() : culprits(e.failure(), payload.bytes(), spec);
            release.run();
            if (records.isEmpty()) {
                paced.fail(e.failure());
            } else {
                paced.answer(new Written.Invalid(e.failure(), records));
            }
        }
    }

    /** Both failures come only after the batch was found to be well formed. */
    private List<Integer> culprits(Failure failure, ByteBuffer bytes, StreamSpec spec) {
        if (failure.getCode() == ErrorCode.INVALID_TIMESTAMP.number()) {
            TimestampWindow window = node.checks.window(spec.timestamps());
            return indexes(bytes, record -> !window.admits(record.timestamp()));
        }
        return failure.getCode() == ErrorCode.KEY_REQUIRED.number()
                ? indexes(bytes, record -> !record.hasKey())
                : List.of();
    }

    private static List<Integer> indexes(ByteBuffer bytes, Predicate<RecordView> wanted) {
        List<Integer> found = new ArrayList<>();
        BatchReader records = BatchRecords.open(BatchView.of(bytes, 0));
        for (int i = 0; found.size() < MOST_NAMED_RECORDS && records.next(); i++) {
            if (wanted.test(records.record())) {
                found.add(i);
            }
        }
        return found;
    }

    public void send() {
        appends.forEach((shard, tasks) -> shard.executeHere(() -> tasks.forEach(Runnable::run)));
        appends.clear();
    }

    private BatchInfo check(PartitionPlace place, StreamSpec spec, ByteBuffer bytes)
            throws RequestFailure {
        PartitionLookup.requireWritable(place, spec);
        if (spec.dedupe() != null) {
            throw new RequestFailure(
                    ErrorCode.INVALID_NAME,
                    place.name()
                            + " is an OutTable stream, which answers for each record; publish with Hadron's client or over HTTP");
        }
        BatchInfo batch = node.checks.checkForeign(bytes, spec);
        if (batch.transactional() && (claim == null || !batch.isKafkaIntent())) {
            throw new RequestFailure(
                    ErrorCode.INVALID_BATCH,
                    "producer id " + batch.producerId() + " belongs to no transactional id");
        }
        ProducerBatchChecks.checkKeys(bytes, place, spec);
        node.oldRecords.checkForeign(place, batch.maxTimestampMs());
        checkDelays(BatchView.of(bytes, 0), place, spec);
        return batch;
    }

    /** Hadron's own client makes this check before it sends. */
    private void checkDelays(BatchView batch, PartitionPlace place, StreamSpec spec)
            throws RequestFailure {
        if (!batch.hasDelays()) {
            return;
        }
        Duration retention = spec.retention().time();
        boolean byArrival =
                spec.timestamps().broker() || BatchTimes.isUndated(batch.maxTimestamp());
        MetadataView view = node.lookup.metadata().get();
        boolean held = RecordHolders.exist(view, view.stream(place.stream()));
        long retentionMs = retention == null || held ? 0 : retention.toMillis();
        long nowMs = node.checks.nowMs();
        BatchReader records = BatchRecords.open(batch);
        while (records.next()) {
            ByteBuffer due = records.record().header(ReservedHeaders.DELIVER_AT);
            String problem =
                    due == null
                            ? null
                            : RecordTime.problemOfDelay(
                                    ReservedHeaders.number(due),
                                    byArrival ? nowMs : records.record().timestamp(),
                                    retentionMs,
                                    nowMs);
            if (problem != null) {
                throw new RequestFailure(ErrorCode.INVALID_BATCH, problem);
            }
        }
    }

    private final class Responder implements ProduceAnswer {
        private final StreamController partition;
        private final BatchInfo batch;
        private final Sender sender;
        private final Reply<Written> reply;
        private long appendedMs = RecordBatchLayout.NO_TIMESTAMP;

        Responder(
                StreamController partition, BatchInfo batch, Sender sender, Reply<Written> reply) {
            this.partition = partition;
            this.batch = batch;
            this.sender = sender;
            this.reply = reply;
        }

        @Override
        public Resumption resumption() {
            return sender.resumption();
        }

        @Override
        public void stamped(long timeMs) {
            appendedMs = timeMs;
        }

        @Override
        public void acked(long baseOffset, long term, boolean duplicate) {
            if (duplicate) {
                node.traffic.duplicate();
            }
            node.traffic.produced(
                    batch.count(), batch.sizeBytes(), System.nanoTime() - receivedNanos);
            reply.answer(
                    new Written.Stored(
                            baseOffset, new KafkaOffsets(partition).start(), appendedMs));
        }

        @Override
        public void refused(AppendRefusal reason, Failure failure) {
            reply.answer(new Written.Refused(reason, failure, new KafkaOffsets(partition).start()));
        }

        @Override
        public void failed(Failure failure) {
            reply.fail(failure);
        }

        @Override
        public @Nullable TransactionClaim claim() {
            return claim;
        }
    }
}
