package io.hadron.history;

/**
 * The time from the start of an operation until its client knew the outcome. All spans of a history
 * use the same clock.
 */
public record Span(long start, long end) {

    public Span {
        if (end < start) {
            throw new IllegalArgumentException(
                    "a span ends before it starts: " + start + " to " + end);
        }
    }
}
