package io.hadron.operations.deadletter;

import java.util.List;

/**
 * Dead letters, counted by their reasons.
 *
 * @param letters the letters that this part has read
 * @param waiting those of them that are not known to be sent back
 * @param reasons the most frequent first
 * @param complete false if more letters follow after the cursor
 */
public record LetterReasons(long letters, long waiting, List<Count> reasons, boolean complete) {

    /**
     * The letters with one reason.
     *
     * @param reason cut after 1,000 characters
     * @param cause that of the first letter, such as EXHAUSTED or REJECTED
     * @param letters their number
     * @param waiting those that are not known to be sent back
     * @param firstMs the earliest timestamp, in milliseconds since 1970
     * @param lastMs the latest timestamp
     */
    public record Count(
            String reason, String cause, long letters, long waiting, long firstMs, long lastMs) {

        Count plus(Count other) {
            return new Count(
                    reason,
                    cause,
                    letters + other.letters,
                    waiting + other.waiting,
                    Math.min(firstMs, other.firstMs),
                    Math.max(lastMs, other.lastMs));
        }
    }
}
