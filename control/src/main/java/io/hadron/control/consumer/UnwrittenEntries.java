package io.hadron.control.consumer;

import io.hadron.control.journal.ConsumerJournal;
import io.hadron.control.log.ReplicaLog;
import io.hadron.control.shard.Shard;
import io.hadron.control.shard.ShardTimer;
import io.hadron.control.stream.StreamClock;
import io.hadron.core.consumer.model.ConsumerEntry;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Entries that a leader has decided and not appended yet. Entries that no effect waits for stay
 * here for some milliseconds, so that the hand-out of a message, its take and its ack are mostly
 * one write. Shard thread only.
 */
final class UnwrittenEntries {
    private static final int RECORD_BYTES = 4 << 20;

    /** How soon entries must be durable. */
    enum Urgency {
        /** Hand-outs and takes, which wait for their acks. */
        EARLY(50, true),
        /** Acks that no caller awaits. The replicas get them with the next message. */
        UNAWAITED(0, true),
        /** The end of a transaction, for which only its controller waits. */
        APPLIED(5, false),
        AWAITED(0, false);

        private final long holdMs;
        private final boolean patient;

        Urgency(long holdMs, boolean patient) {
            this.holdMs = holdMs;
            this.patient = patient;
        }
    }

    private final ConsumerJournal journal;
    private final StoredGroups stored;
    private final Shard shard;
    private final StreamClock clock;
    private final Runnable flush;
    private final List<ConsumerEntry> entries = new ArrayList<>();
    private long holdMs = Urgency.EARLY.holdMs;
    private boolean patient = true;
    private long oldestNanos;
    private @Nullable ShardTimer timer;
    private long timerNanos;

    /** A snapshot may take long, so a borrowed turn leaves it to the shard's own thread. */
    private boolean snapshotOwed;

    /**
     * @param flush asks for {@link #write} at the end of a turn
     */
    UnwrittenEntries(
            ConsumerJournal journal,
            StoredGroups stored,
            Shard shard,
            StreamClock clock,
            Runnable flush) {
        this.journal = journal;
        this.stored = stored;
        this.shard = shard;
        this.clock = clock;
        this.flush = flush;
    }

    void add(List<ConsumerEntry> decided) {
        if (entries.isEmpty() && !decided.isEmpty()) {
            oldestNanos = shard.nanoTime();
        }
        entries.addAll(decided);
    }

    /** Applies an urgency to all entries up to the next {@link #write}. */
    void need(Urgency urgency) {
        holdMs = Math.min(holdMs, urgency.holdMs);
        patient &= urgency.patient;
    }

    /**
     * Appends the entries, unless they can wait. False if some are left. Awaited entries never
     * wait: a single replica confirms the lock of a transaction at the end of this turn.
     */
    boolean write() {
        if (!snapshotOwed) {
            if (entries.isEmpty()) {
                hurryIfAwaited();
                clear();
                return true;
            }
            long leftMs = holdMs - TimeUnit.NANOSECONDS.toMillis(shard.nanoTime() - oldestNanos);
            if (leftMs > 0) {
                flushWithin(leftMs);
                return false;
            }
        }
        appendAll();
        hurryIfAwaited();
        clear();
        if (!shard.isBorrowed()) {
            journal.takeSnapshotIfDue();
        } else if (journal.isSnapshotDue()) {
            snapshotOwed = true;
            shard.execute(flush);
        } else {
            journal.countHeap();
        }
        return true;
    }

    /** An effect without entries of its own still waits for the earlier ones. */
    private void hurryIfAwaited() {
        if (!patient) {
            journal.log().hurry();
        }
    }

    /** The timer outlives its entries, because each new timer wakes the shard's thread. */
    private void flushWithin(long delayMs) {
        long dueNanos = oldestNanos + TimeUnit.MILLISECONDS.toNanos(holdMs);
        if (timer != null) {
            if (timerNanos - dueNanos <= 0) {
                return;
            }
            timer.cancel();
        }
        timerNanos = dueNanos;
        timer = shard.schedule(delayMs, this::heldLongEnough);
    }

    /** Appends the entries at once. Their effects are gated by the next {@link #write}. */
    void appendAll() {
        if (!entries.isEmpty()) {
            record(List.copyOf(entries));
            entries.clear();
        }
    }

    private void heldLongEnough() {
        timer = null;
        flush.run(); // also without entries: their effects still wait after appendAll
    }

    /** Appends entries as one record, or as several in the same write if one would be too large. */
    private void record(List<ConsumerEntry> part) {
        byte[] bytes = stored.machine().encode(part);
        if (bytes.length <= RECORD_BYTES || part.size() == 1) {
            journal.append(stored, bytes, patient ? ReplicaLog.PATIENT : clock.wallMs());
        } else {
            record(part.subList(0, part.size() / 2));
            record(part.subList(part.size() / 2, part.size()));
        }
    }

    void clear() {
        entries.clear();
        holdMs = Urgency.EARLY.holdMs;
        patient = true;
        snapshotOwed = false;
    }
}
