package io.hadron.operations.deadletter;

import com.fasterxml.jackson.annotation.JsonUnwrapped;
import io.hadron.operations.Absent;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The result of one part of a redrive.
 *
 * @param from the dead-letter stream
 * @param redriven the letters that this part has sent
 * @param kept the letters that it could not send
 * @param sentBefore named letters that an earlier redrive had sent
 * @param more whether the request must be repeated with the cursor
 * @param sentLetters partition/offset of the first 1,000 sent letters
 * @param keptLetters the first 1,000 kept letters
 * @param cursor continues the redrive; only with more
 */
public record RedriveResult(
        @JsonUnwrapped LetterOwnerName owner,
        String from,
        long redriven,
        long kept,
        long sentBefore,
        boolean more,
        List<String> sentLetters,
        List<Kept> keptLetters,
        @Absent @Nullable String cursor) {

    /**
     * A letter that could not be sent.
     *
     * @param letter partition/offset in the dead-letter stream
     * @param reason why it was kept
     */
    public record Kept(String letter, String reason) {}
}
