package io.hadron.worker.changes;

import io.hadron.operations.work.Task;
import io.hadron.plugin.Fatal;
import io.hadron.worker.turn.Turn;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * Parks input that the source could not judge. Only tasks may be parked, so each case is a task. It
 * can never succeed, so a retry dismisses it.
 */
final class Unread {
    static final String KIND = "unread";
    private static final int KEPT_BYTES = 64 << 10;

    private Unread() {}

    /** Keeps the start of the value, since retention may remove the record. */
    static void park(Turn turn, String id, String cause, byte @Nullable [] value) {
        byte[] kept =
                value == null
                        ? new byte[0]
                        : Arrays.copyOf(value, Math.min(value.length, KEPT_BYTES));
        turn.fail(
                Task.of(KIND, id, kept),
                new Fatal(cause + " hadron connector retry dismisses this entry."));
    }
}
