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
import io.hadron.core.model.StreamSpec;
import io.hadron.core.partition.AckLevel;
import io.hadron.core.partition.AppendRefusal;
import io.hadron.core.partition.BatchInfo;
import io.hadron.proto.ErrorCode;
import io.hadron.proto.batch.BatchOrigin;
import io.hadron.proto.batch.BatchReader;
import io.hadron.proto.batch.BatchView;
import io.hadron.proto.batch.RecordTime;
import io.hadron.proto.batch.ReservedHeaders;
import io.hadron.proto.wire.Failure;
import io.hadron.server.api.access.Needs;
import io.hadron.server.api.access.Right;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The door for one request of another protocol, with batches for many partitions. The batches of a
 * shard reach it as one task, so they share a write. One thread; no method blocks.
 */
public final class PartitionWrites {
    private final ApiConnection connection;
    private final ProduceRequests node;
    private final AckLevel acks;
    private final int timeoutMs;
    private final @Nullable TransactionClaim claim;
    private final long receivedNanos = System.nanoTime();
    private final Map<Shard, List<Runnable>> appends = new LinkedHashMap<>();

    /** The verdict of a partition. Other failures go to {@link Reply#fail}. */
    public sealed interface Written {
        record Stored(long baseOffset, long lowMark) implements Written {}

        record Refused(AppendRefusal reason, Failure failure, long lowMark) implements Written {}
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
    public void add(long group, Payload payload, Runnable release, Reply<Written> reply) {
        Reply<Written> paced = connection.quota().publish(payload.size(), reply);
        try {
            connection.checkpoint.require(
                    DataOperations.PRODUCE.name(), Needs.partition(Right.PUBLISH, group));
            StreamController partition = node.lookup.partition(group);
            BatchInfo batch = check(partition, payload.bytes());
            ProduceCall call =
                    new ProduceCall(
                            batch,
                            payload,
                            acks,
                            timeoutMs,
                            new Responder(partition, batch, paced),
                            release);
            appends.computeIfAbsent(partition.shard(), _ -> new ArrayList<>())
                    .add(() -> partition.produce(call));
        } catch (RequestFailure e) {
            release.run();
            paced.fail(e.failure());
        }
    }

    public void send() {
        appends.forEach((shard, tasks) -> shard.executeHere(() -> tasks.forEach(Runnable::run)));
        appends.clear();
    }

    private BatchInfo check(StreamController partition, ByteBuffer bytes) throws RequestFailure {
        PartitionPlace place = partition.place();
        StreamSpec spec = partition.spec();
        PartitionLookup.requireWritable(place, spec);
        if (spec.dedupe() != null) {
            throw new RequestFailure(
                    ErrorCode.INVALID_NAME,
                    place.name()
                            + " is an OutTable stream, which answers for each record; publish with Hadron's client or over HTTP");
        }
        BatchInfo batch = node.checks.check(bytes, partition.maxRecordBytes(), BatchOrigin.FOREIGN);
        if (batch.transactional() && (claim == null || !batch.isKafkaIntent())) {
            throw new RequestFailure(
                    ErrorCode.INVALID_BATCH,
                    "producer id " + batch.producerId() + " belongs to no transactional id");
        }
        BatchChecks.checkKeys(bytes, place, spec);
        node.oldRecords.checkForeign(place, batch.maxTimestampMs());
        checkDelays(BatchView.of(bytes, 0), spec.retention().time());
        return batch;
    }

    /** Hadron's own client makes this check before it sends. */
    private static void checkDelays(BatchView batch, @Nullable Duration retention)
            throws RequestFailure {
        if (!batch.hasDelays()) {
            return;
        }
        long retentionMs = retention == null ? 0 : retention.toMillis();
        long nowMs = System.currentTimeMillis();
        BatchReader records = BatchRecords.open(batch);
        while (records.next()) {
            ByteBuffer due = records.record().header(ReservedHeaders.DELIVER_AT);
            String problem =
                    due == null
                            ? null
                            : RecordTime.problemOfDelay(
                                    ReservedHeaders.number(due),
                                    records.record().timestamp(),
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
        private final Reply<Written> reply;

        Responder(StreamController partition, BatchInfo batch, Reply<Written> reply) {
            this.partition = partition;
            this.batch = batch;
            this.reply = reply;
        }

        @Override
        public void acked(long baseOffset, long term, boolean duplicate) {
            if (duplicate) {
                node.traffic.duplicate();
            }
            node.traffic.produced(
                    batch.count(), batch.sizeBytes(), System.nanoTime() - receivedNanos);
            reply.answer(new Written.Stored(baseOffset, new KafkaOffsets(partition).start()));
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
