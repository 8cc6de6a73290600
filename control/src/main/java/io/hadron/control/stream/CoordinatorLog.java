package io.hadron.control.stream;

import io.hadron.control.log.ReadResult;
import io.hadron.control.session.Failures;
import io.hadron.control.session.HeapPayload;
import io.hadron.control.session.Reply;
import io.hadron.control.shard.HeapAccount;
import io.hadron.control.shard.StoredBatch;
import io.hadron.core.model.ProducerEpoch;
import io.hadron.core.partition.AppendRefusal;
import io.hadron.core.partition.BatchInfo;
import io.hadron.core.partition.Intent;
import io.hadron.core.partition.IntentTable;
import io.hadron.proto.batch.BatchView;
import io.hadron.proto.wire.Failure;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A partition as the log of one coordinator of Kafka's groups, for at most one term. The
 * coordinator predicts its offsets, so it must be the only writer. A closed log stays closed, and
 * its coordinator must load again. Shard thread only.
 */
public final class CoordinatorLog implements PartitionListener {
    /** The result of an append that was not made. */
    public static final long REFUSED = -1;

    private static final int READ_BYTES = 1 << 20;
    private static final long MAX_UNCOMMITTED_BYTES = 16 << 20;

    /** A transaction always gets this many batches, since only its end frees the heap. */
    private static final int LEAST_OPEN_BATCHES = 16;

    /** Is called on the shard, and must not block. */
    public interface Owner extends MarkerWriter {
        void committed(long end);

        void closed();
    }

    /**
     * The copy of a batch that was not dropped.
     *
     * @param open whether its transaction has not ended
     */
    public record Batch(ByteBuffer bytes, boolean open) {}

    /** The batches before the offset {@code next}. */
    public record Page(List<Batch> batches, long next) {}

    private record Uncommitted(long end, int bytes) {}

    private final StreamController partition;
    private final KafkaParticipant transactions;
    private final Owner owner;
    private final Deque<Uncommitted> uncommitted = new ArrayDeque<>();
    private long uncommittedBytes;
    private long end;
    private boolean closed;

    private CoordinatorLog(StreamController partition, KafkaParticipant transactions, Owner owner) {
        this.partition = partition;
        this.transactions = transactions;
        this.owner = owner;
        this.end = partition.log().endOffset();
    }

    /** Returns null unless the partition serves. Its previous log must be closed. */
    public static @Nullable CoordinatorLog open(StreamController partition, Owner owner) {
        KafkaParticipant transactions = partition.kafka();
        if (transactions == null) {
            return null;
        }
        CoordinatorLog log = new CoordinatorLog(partition, transactions, owner);
        transactions.writeMarkersThrough(owner);
        partition.attach(log);
        return log;
    }

    public long end() {
        return end;
    }

    /**
     * Reads committed batches. Whether a batch is open is final once the whole log is committed.
     */
    public void read(long offset, Reply<Page> reply) {
        long from = Math.max(offset, partition.log().lowMark());
        boolean _ =
                partition.read(
                        from,
                        READ_BYTES,
                        result -> {
                            Failure failure =
                                    closed
                                            ? partition.notServing()
                                            : new KafkaOffsets(partition).failureOf(result, from);
                            List<StoredBatch> found =
                                    result instanceof ReadResult.Batches(List<StoredBatch> batches)
                                            ? batches
                                            : List.of();
                            if (failure == null) {
                                reply.answer(page(from, found));
                            } else {
                                reply.fail(failure);
                            }
                            found.forEach(batch -> batch.payload().release());
                        });
    }

    private Page page(long from, List<StoredBatch> found) {
        List<Batch> kept = new ArrayList<>();
        IntentTable intents = partition.intents();
        for (StoredBatch batch : found) {
            if (!batch.control() && !intents.isDropped(batch.baseOffset())) {
                ByteBuffer copy =
                        ByteBuffer.allocate(batch.payload().size())
                                .put(batch.payload().bytes())
                                .flip();
                kept.add(new Batch(copy, intents.open().containsKey(batch.baseOffset())));
            }
        }
        return new Page(kept, found.isEmpty() ? from : found.getLast().lastOffset() + 1);
    }

    /** Precedes each transactional batch, and refuses one that has no room. */
    public void join(TransactionClaim claim, ProducerEpoch producer, JoinAnswer answer) {
        if (isFull() && partition.intents().openOf(producer.id()).size() >= LEAST_OPEN_BATCHES) {
            String why = partition.place() + ": too many offsets wait for their transactions";
            answer.refused(
                    AppendRefusal.BACKPRESSURE, Failures.refused(AppendRefusal.BACKPRESSURE, why));
        } else {
            transactions.join(claim, producer, answer);
        }
    }

    private boolean isFull() {
        return partition.intents().open().size() >= Admission.MAX_OPEN_INTENTS
                || partition.heap().isFullFor(HeapAccount.Use.TRANSACTIONS);
    }

    /**
     * Appends a batch, also on a full disk: consumers must go on while producers wait.
     *
     * @param number of the joined transaction, if the batch is transactional
     * @return the new end; {@link #REFUSED} if the log is closed or the transaction has ended
     */
    public long append(ByteBuffer bytes, long number) {
        BatchInfo batch = ProducerState.info(BatchView.of(bytes, 0));
        if (!mayAppend()
                || (batch.transactional()
                        && !transactions.isJoined(
                                new ProducerEpoch(batch.producerId(), batch.producerEpoch()),
                                number))) {
            return REFUSED;
        }
        long base = partition.log().append(new HeapPayload(bytes), batch.count(), () -> {});
        end = base + batch.count();
        if (batch.transactional()) {
            partition
                    .participant()
                    .appended(new Intent(batch.producerId(), base, end, batch.producerEpoch()));
        }
        uncommitted.add(new Uncommitted(end, batch.sizeBytes()));
        uncommittedBytes += batch.sizeBytes();
        return end;
    }

    /**
     * Appends the marker that the owner was asked for. Returns the new end, or {@link #REFUSED}.
     */
    public long appendMarker(long producerId) {
        boolean mixed = transactions.commitDropsLeftovers(producerId);
        if (!mayAppend() || transactions.appendMarker(producerId) < 0) {
            return REFUSED;
        }
        if (mixed) {
            // The coordinator would commit the offsets of all epochs, so it must load again.
            close();
            return REFUSED;
        }
        return ++end;
    }

    /**
     * Closing is also the back-pressure, since the next coordinator first waits for all commits.
     */
    private boolean mayAppend() {
        if (!partition.log().isServing()
                || partition.log().endOffset() != end
                || uncommittedBytes > MAX_UNCOMMITTED_BYTES) {
            close();
        }
        return !closed;
    }

    @Override
    public void advanced(long committedEnd, long firstOffset) {
        while (!uncommitted.isEmpty() && uncommitted.element().end() <= committedEnd) {
            uncommittedBytes -= uncommitted.remove().bytes();
        }
        owner.committed(Math.min(committedEnd, end));
    }

    @Override
    public void stopped() {
        close();
    }

    public void close() {
        if (!closed) {
            closed = true;
            partition.attach(null);
            transactions.writeMarkersThrough(null);
            owner.closed();
        }
    }
}
