package io.hadron.operations.deadletter;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The letters to send back. All conditions must hold.
 *
 * @param target stream for all letters; null = the streams that they come from
 * @param count the most letters to send
 * @param letters empty = any
 * @param reason the exact reason; null = any
 * @param cursor that of the last part; empty = a new redrive
 * @param allGroups whether the other groups and pipelines of the stream get the letters too
 */
public record RedriveOrder(
        @Nullable String target,
        long count,
        List<Letter> letters,
        @Nullable String reason,
        String cursor,
        boolean allGroups) {

    public RedriveOrder {
        letters = List.copyOf(letters);
    }
}
