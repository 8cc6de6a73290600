package io.hadron.operations.cluster;

import io.hadron.operations.Json;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * One of several partitions in a recovery.
 *
 * @param partition such as {@code shop/orders/0}
 * @param leader the node whose copy is kept
 * @param state the result, or the expected one if the loss was not accepted
 * @param term its new term; null unless it is recovered
 * @param problem why it is refused, undecided or failed; otherwise empty
 * @param lost the data that may be lost, for people
 */
public record RecoveryRow(
        String partition,
        String leader,
        State state,
        @Nullable Long term,
        String problem,
        List<String> lost) {
    /**
     * The result of a recovery. An undecided partition is recovered only if the caller names it.
     */
    public enum State {
        RECOVERABLE,
        REFUSED,
        UNDECIDED,
        RECOVERED,
        FAILED;

        @Override
        public String toString() {
            return Json.word(this);
        }
    }
}
