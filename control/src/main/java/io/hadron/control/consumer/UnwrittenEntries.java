package io.hadron.control.consumer;

import io.hadron.control.journal.ConsumerJournal;
import io.hadron.control.shard.Shard;
import io.hadron.control.shard.ShardTimer;
import io.hadron.control.stream.StreamClock;
import io.hadron.core.consumer.ConsumerEntry;
import io.hadron.core.consumer.ConsumerStep;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Entries that a leader has decided and not appended yet. Entries that no effect waits for stay
 * here for some milliseconds, so that the hand-out of a message, its take and its ack are mostly
 * one write. Shard thread only.
 */
final class UnwrittenEntries {
    private static final int RECORD_BYTES = 4 << 20;
    private static final long HOLD_MS = 5;

    private final ConsumerJournal journal;
    private final StoredGroups stored;
    private final Shard shard;
    private final StreamClock clock;
    private final Runnable flush;
    private final List<ConsumerEntry> entries = new ArrayList<>();
    private boolean awaited;
    private @Nullable ShardTimer timer;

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

    /**
     * Adds the entries of a step.
     *
     * @param effectsWait whether effects wait for the commit of the entries
     */
    void add(ConsumerStep step, boolean effectsWait) {
        entries.addAll(step.entries());
        boolean nothing = step.entries().isEmpty() && step.effects().isEmpty();
        awaited |= effectsWait || !(nothing || step.canWait());
    }

    /** Makes the next {@link #write} append all entries. */
    void hurry() {
        awaited = true;
    }

    /** Appends the entries, unless they can wait. False if some are left. */
    boolean write() {
        if (entries.isEmpty()) {
            awaited = false;
            return true;
        }
        if (!awaited) {
            if (timer == null) {
                timer = shard.schedule(HOLD_MS, this::heldLongEnough);
            }
            return false;
        }
        awaited = false;
        if (timer != null) {
            timer.cancel();
            timer = null;
        }
        appendAll();
        journal.takeSnapshotIfDue();
        return true;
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
        awaited = true;
        flush.run();
    }

    /** Appends entries as one record, or as several in the same write if one would be too large. */
    private void record(List<ConsumerEntry> part) {
        byte[] bytes = stored.machine().encode(part);
        if (bytes.length <= RECORD_BYTES || part.size() == 1) {
            journal.append(stored, bytes, clock.wallMs());
        } else {
            record(part.subList(0, part.size() / 2));
            record(part.subList(part.size() / 2, part.size()));
        }
    }

    void clear() {
        entries.clear();
        awaited = false;
    }
}
