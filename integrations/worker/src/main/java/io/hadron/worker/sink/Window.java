package io.hadron.worker.sink;

import io.hadron.core.model.WorkSpec;
import io.hadron.plugin.Batching;
import io.hadron.worker.context.Scope;
import java.util.Objects;

/**
 * The messages that a sink holds on one worker.
 *
 * @param input the credit on the input, which its partitions share
 * @param bytes the memory for a {@link PulledInput}, which replaces the credit; 0 = none
 */
record Window(int input, int partitions, int maxRecordSize, long bytes) {
    /** Hides the round trip of the acks from a fast sink. */
    private static final int AHEAD_OF_WRITER = 16;

    private static final int MOST = 100_000;
    private static final int RETRIED_SHARE = 4;
    private static final int MOST_PULLED_BYTES = 32 << 20;

    /** Room for the headers that Hadron adds to a record. */
    private static final int HEADER_ROOM = 64 << 10;

    /** Credit counts messages, so the window is sized for the largest that may come. */
    static Window of(Scope scope, Batching batching, InflatedRecords inflated) {
        WorkSpec spec = scope.document().spec();
        String input = Objects.requireNonNull(spec.input());
        int partitions = scope.stream(input).partitions().size();
        int largest = Math.max(scope.maxRecordSize(input), inflated.largest());
        long wanted =
                spec.parallel()
                        * Math.max(Math.max(AHEAD_OF_WRITER, partitions), 2L * batching.records());
        int credit = scope.window((int) Math.min(wanted, MOST), largest);
        // Pulls are slower and join no transaction, so they serve only sinks that wait for large
        // batches.
        boolean pulls =
                batching.linger().isPositive()
                        && credit / partitions < batching.records()
                        && spec.output() == null;
        return new Window(
                credit, partitions, largest, pulls ? scope.window(MOST_PULLED_BYTES, 1) : 0);
    }

    boolean fits(long recordBytes) {
        return recordBytes - HEADER_ROOM <= maxRecordSize;
    }

    boolean pulls() {
        return bytes > 0;
    }

    int credit(int lane) {
        return Math.max(1, input / (lane == Held.RETRIED ? RETRIED_SHARE : partitions));
    }
}
