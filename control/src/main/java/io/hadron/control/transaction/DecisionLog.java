package io.hadron.control.transaction;

import io.hadron.control.stream.StreamClock;
import io.hadron.control.stream.StreamController;
import io.hadron.core.transaction.TransactionEntry;
import io.hadron.core.transaction.TransactionEntryCodec;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.function.Consumer;

/** Appends the entries of a turn as one batch, and reports their commit. It lasts for one term. */
final class DecisionLog {
    /**
     * No client waits for {@link TransactionEntry.Applied}, so it waits this long for another
     * entry.
     */
    private static final long HOLD_MS = 40;

    private static final int BATCH_BYTES = 1 << 20;

    /** Waits for the commit of the batch with this number. */
    private record Barrier(long batch, Runnable passed, Runnable lost) {}

    private final StreamController partition;
    private final StreamClock clock;
    private final Consumer<TransactionEntry> onCommitted;
    private final Deque<Barrier> barriers = new ArrayDeque<>();
    private List<TransactionEntry> entries = new ArrayList<>();
    private int bytes;
    private long batches;
    private boolean queued;
    private boolean timed;
    private boolean stopped;

    DecisionLog(
            StreamController partition, StreamClock clock, Consumer<TransactionEntry> onCommitted) {
        this.partition = partition;
        this.clock = clock;
        this.onCommitted = onCommitted;
    }

    void add(TransactionEntry entry) {
        if (bytes > BATCH_BYTES) {
            write();
        }
        entries.add(entry);
        bytes += TransactionEntryCodec.size(entry);
        if (!(entry instanceof TransactionEntry.Applied)) {
            queue();
        } else if (!timed) {
            timed = true;
            partition
                    .shard()
                    .schedule(
                            HOLD_MS,
                            () -> {
                                timed = false;
                                if (!entries.isEmpty()) {
                                    queue();
                                }
                            });
        }
    }

    /**
     * Waits until all entries so far are committed. This also proves that no later leader existed
     * at the time of the call.
     */
    void barrier(Runnable passed, Runnable lost) {
        barriers.add(new Barrier(batches, passed, lost));
        queue();
    }

    private void queue() {
        if (!queued) {
            queued = true;
            partition
                    .shard()
                    .atTurnEnd(() -> {
                        queued = false;
                        write();
                    });
        }
    }

    private void write() {
        if (stopped || !partition.log().isServing()) {
            return;
        }
        List<TransactionEntry> written = entries;
        long number = batches++;
        entries = new ArrayList<>();
        bytes = 0;
        partition.transactions().append(written, clock.wallMs(), () -> committed(number, written));
    }

    private void committed(long batch, List<TransactionEntry> written) {
        if (stopped) {
            return;
        }
        written.forEach(onCommitted);
        while (!barriers.isEmpty() && barriers.element().batch() <= batch) {
            barriers.remove().passed().run();
        }
    }

    void stop() {
        stopped = true;
        barriers.forEach(barrier -> barrier.lost().run());
        barriers.clear();
    }
}
