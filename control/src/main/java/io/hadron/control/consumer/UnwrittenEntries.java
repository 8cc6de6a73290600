package io.hadron.control.consumer;

import io.hadron.control.journal.ConsumerJournal;
import io.hadron.control.log.ProgressPace;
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
 * here for a while, so that many hand-outs, takes and acks are one write. Shard thread only.
 */
final class UnwrittenEntries {
    private static final int RECORD_BYTES = 4 << 20;

    /** Bounds the memory of a partition whose members ack faster than it writes. */
    private static final int MOST_HELD = 4_096;

    /** How soon entries must be durable if an effect waits for them. */
    enum Urgency {
        /** The end of a transaction, for which only its controller waits. */
        APPLIED(5),
        AWAITED(0);

        private final long holdMs;

        Urgency(long holdMs) {
            this.holdMs = holdMs;
        }
    }

    private final ConsumerJournal journal;
    private final StoredGroups stored;
    private final Shard shard;
    private final StreamClock clock;
    private final ProgressPace pace;
    private final Runnable flush;
    private final List<ConsumerEntry> entries = new ArrayList<>();
    private boolean hasDue;
    private long dueNanos;
    private boolean patient = true;
    private boolean counted;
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
            ProgressPace pace,
            Runnable flush) {
        this.journal = journal;
        this.stored = stored;
        this.shard = shard;
        this.clock = clock;
        this.pace = pace;
        this.flush = flush;
    }

    void add(List<ConsumerEntry> decided) {
        entries.addAll(decided);
    }

    /** Applies an urgency to all entries up to the next {@link #write}. */
    void need(Urgency urgency) {
        holdAtMost(urgency.holdMs);
        patient = false;
    }

    /**
     * Limits the time from now until all entries so far are appended. The earliest limit counts.
     */
    void holdAtMost(long ms) {
        long nanos = shard.nanoTime() + TimeUnit.MILLISECONDS.toNanos(ms);
        if (!hasDue || nanos - dueNanos < 0) {
            hasDue = true;
            dueNanos = nanos;
        }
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
            long leftMs = Math.ceilDiv(dueNanos - shard.nanoTime(), 1_000_000);
            if (hasDue && leftMs > 0 && entries.size() < MOST_HELD) {
                count(true);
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

    private void count(boolean holds) {
        if (counted != holds) {
            counted = holds;
            pace.count(holds ? 1 : -1);
        }
    }

    /** An effect without entries of its own still waits for the earlier ones. */
    private void hurryIfAwaited() {
        if (!patient) {
            journal.log().hurry();
        }
    }

    /** The timer outlives its entries, because each new timer wakes the shard's thread. */
    private void flushWithin(long delayMs) {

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
        count(false);
        hasDue = false;
        patient = true;
        snapshotOwed = false;
    }
}
