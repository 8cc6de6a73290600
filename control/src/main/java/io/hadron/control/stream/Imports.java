package io.hadron.control.stream;

import com.google.protobuf.ByteString;
import io.hadron.control.log.ReplicaLog;
import io.hadron.control.session.Failures;
import io.hadron.control.session.HeapPayload;
import io.hadron.control.session.Payload;
import io.hadron.control.session.Reply;
import io.hadron.core.partition.AppendOutcome;
import io.hadron.core.partition.BatchInfo;
import io.hadron.core.partition.PartitionMachine;
import io.hadron.proto.ErrorCode;
import io.hadron.proto.batch.BatchView;
import io.hadron.proto.batch.Continuity;
import io.hadron.proto.batch.GapBatch;
import io.hadron.proto.batch.Lineage;
import io.hadron.proto.batch.OriginHeader;
import io.hadron.proto.wire.Failure;
import io.hadron.proto.wire.ImportRequest;
import io.hadron.proto.wire.ImportResponse;
import io.hadron.proto.wire.Outcome;
import java.nio.ByteBuffer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Appends copied batches to a mirror, at their own offsets. Shard thread only. */
public final class Imports {
    private static final Logger LOG = LoggerFactory.getLogger(Imports.class);
    private static final int DEFAULT_TIMEOUT_MS = 30_000;
    private static final int LONGEST_TIMEOUT_MS = 600_000;

    private final StreamController partition;
    private final PartitionMachine machine;
    private final Admission admission;
    private final ReplicaLog log;

    Imports(StreamController partition, PartitionMachine machine, Admission admission) {
        this.partition = partition;
        this.machine = machine;
        this.admission = admission;
        this.log = partition.log();
    }

    /**
     * Appends the batches that the log lacks, and answers when the log is committed. After a
     * failure the log may hold the first batches.
     *
     * @param batches valid, and passed by {@link CopiedBatches#check}; empty = only ask for the end
     * @param byLink whether the mirror's link asks, and not a client
     * @param release runs once, when the batches are no longer needed
     */
    public void append(
            ImportRequest request,
            Payload batches,
            boolean byLink,
            Runnable release,
            Reply<ImportResponse> reply) {
        partition.shard().checkThread();
        Failure refusal =
                new KafkaOffsets(partition)
                        .refusal(
                                request.getTerm() == 0 ? KafkaOffsets.ANY_TERM : request.getTerm());
        // The status of a link needs the end of a stopped mirror too.
        if (refusal == null && (batches.size() > 0 || !byLink)) {
            refusal = MirrorWrites.importRefusal(partition, byLink);
        }
        if (refusal == null && (batches.size() > 0 || !request.getLineage().isEmpty())) {
            refusal = MirrorWrites.lineageRefusal(partition, request.getLineage(), byLink);
        }
        // A restore may exceed the quota, as the saved cluster did. Only administrators restore.
        PartitionQuota quota = partition.quota();
        if (refusal == null && byLink && batches.size() > 0 && quota != null) {
            refusal = quota.refusal(() -> false);
        }
        long before = log.endOffset();
        Writes writes = new Writes(release);
        try {
            refusal =
                    refusal == null
                            ? appendAll(
                                    batches,
                                    Lineage.decode(request.getLineage().toByteArray()),
                                    writes)
                            : refusal;
        } catch (RuntimeException e) {
            refusal =
                    Failures.of(
                            ErrorCode.INTERNAL,
                            partition.place() + ": the import caused an internal error: " + e);
            log.defect(e);
        }
        writes.run();
        if (refusal == null) {
            int timeoutMs =
                    request.getTimeoutMs() == 0
                            ? DEFAULT_TIMEOUT_MS
                            : Math.clamp(request.getTimeoutMs(), 1, LONGEST_TIMEOUT_MS);
            admission.awaitCommit(log.endOffset(), timeoutMs, new Answer(proof(), reply));
        } else {
            reply.fail(
                    log.endOffset() == before
                            ? refusal
                            : refusal.toBuilder().setOutcome(Outcome.UNKNOWN).build());
        }
    }

    /** Returns the proof at the end of a mirror's log, which may not be committed yet. */
    public Continuity proof() {
        CopyTables copy = partition.tables().copy();
        long end = log.endOffset();
        return copy == null
                ? Continuity.NONE
                : copy.proofAt(end).with(log.origins().between(end - 1, end));
    }

    private @Nullable Failure appendAll(Payload batches, @Nullable Lineage lineage, Writes writes) {
        if (lineage != null && log.endOffset() == 0) {
            // Even without batches: the copies of this mirror then know that its source is empty.
            log.originIndex().extend(lineage, 0, 0);
        }
        ByteBuffer bytes = batches.bytes();
        BatchView batch = new BatchView();
        Failure refusal = null;
        for (int at = 0; at < bytes.limit() && refusal == null; at += batch.sizeBytes()) {
            long end = log.endOffset();
            if (batch.wrap(bytes, at).nextOffset() <= end) {
                continue;
            }
            if (batch.baseOffset() == end) {
                refusal = appendOne(batch, batches.slice(at, batch.sizeBytes()), lineage, writes);
            } else if (batch.baseOffset() < end && GapBatch.is(batch)) {
                ByteBuffer rest = GapBatch.cut(batch, end, Long.MAX_VALUE);
                refusal = appendOne(BatchView.of(rest, 0), new HeapPayload(rest), lineage, writes);
            } else {
                refusal =
                        Failures.builder(
                                        ErrorCode.OFFSET_OUT_OF_RANGE,
                                        partition.place()
                                                + " ends at offset "
                                                + end
                                                + ", but the next copied batch begins at "
                                                + batch.baseOffset())
                                .setOffset(end)
                                .setAdvice("Continue the copy at the mirror's end.")
                                .build();
            }
        }
        return refusal;
    }

    private @Nullable Failure appendOne(
            BatchView batch, Payload payload, @Nullable Lineage lineage, Writes writes) {
        BatchInfo info = ProducerState.info(batch);
        Failure full =
                batch.isControl()
                        ? partition.heap().controlRefusal(batch)
                        : partition.heap().refusal(info);
        if (full != null) {
            return full;
        }
        // Only a batch with a producer needs the time.
        if (machine.admit(info, batch.baseOffset(), 0)
                instanceof AppendOutcome.NotAppended refused) {
            return Failures.refused(refused.reason(), partition.place() + ": " + refused.detail());
        }
        if (lineage != null) {
            log.originIndex().extend(lineage.of(batch), batch.baseOffset(), batch.nextOffset());
        } else if (batch.isControl()) {
            adoptOrigin(batch);
        }
        partition.tables().logged(batch);
        log.append(payload, info.count(), batch.isControl(), writes);
        writes.open++;
        if (!batch.isControl()) {
            partition
                    .traffic()
                    .appended(partition.place().stream(), batch.recordCount(), batch.sizeBytes());
            partition.heap().count();
        }
        return null;
    }

    private void adoptOrigin(BatchView batch) {
        boolean keeps = log.keepsOrigins();
        if (OriginHeader.setAdopted(batch, keeps) && !keeps) {
            LOG.warn(
                    "{} cannot keep the ids of its source's records from offset {} on, so they get other idempotency keys here; run hadron cluster upgrade, and copy the stream again",
                    partition.place(),
                    batch.baseOffset());
        }
    }

    /** Releases a request after its last write. */
    private static final class Writes implements Runnable {
        private final Runnable release;
        private int open = 1;

        private Writes(Runnable release) {
            this.release = release;
        }

        @Override
        public void run() {
            if (--open == 0) {
                release.run();
            }
        }
    }

    private record Answer(Continuity proof, Reply<ImportResponse> reply) implements ProduceAnswer {
        @Override
        public void acked(long end, long term, boolean duplicate) {
            reply.answer(
                    ImportResponse.newBuilder()
                            .setEnd(end)
                            .setTerm(term)
                            .setProof(ByteString.copyFrom(proof.encode()))
                            .build());
        }

        @Override
        public void failed(Failure failure) {
            reply.fail(failure);
        }
    }
}
