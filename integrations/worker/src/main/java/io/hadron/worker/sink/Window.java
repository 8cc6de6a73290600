package io.hadron.worker.sink;

import io.hadron.core.model.WorkSpec;
import io.hadron.plugin.Batching;
import io.hadron.worker.context.Scope;
import java.util.Objects;

/**
 * The messages that a sink holds on one worker.
 *
 * @param input the credit on the input, which its partitions share
 */
record Window(int input, int partitions, int maxRecordSize) {
    /** Hides the round trip of the acks from a fast sink. */
    private static final int AHEAD_OF_WRITER = 16;

    private static final int MOST = 100_000;
    private static final int RETRIED_SHARE = 4;

    /** Credit counts messages, so the window is sized for the largest that the input allows. */
    static Window of(Scope scope, Batching batching) {
        WorkSpec spec = scope.document().spec();
        String input = Objects.requireNonNull(spec.input());
        int partitions = scope.stream(input).partitions().size();
        int largest = scope.maxRecordSize(input);
        long wanted =
                spec.parallel()
                        * Math.max(Math.max(AHEAD_OF_WRITER, partitions), 2L * batching.records());
        return new Window(scope.window((int) Math.min(wanted, MOST), largest), partitions, largest);
    }

    int credit(int lane) {
        return Math.max(1, input / (lane == Held.RETRIED ? RETRIED_SHARE : partitions));
    }
}
