package io.hadron.core.replication;

/**
 * The end of a replica's log, for comparing logs.
 *
 * @param lastTerm the term of the last entry or mark, 0 for an empty log
 * @param endOffset the offset after the last entry
 */
public record LogSummary(long lastTerm, long endOffset) {

    public LogSummary {
        if (lastTerm < 0 || endOffset < 0) {
            throw new IllegalArgumentException(
                    "negative log summary: " + lastTerm + ", " + endOffset);
        }
    }

    /**
     * Whether a log with this summary contains all entries that may be committed in a log with the
     * other summary.
     */
    public boolean isUpToDateWith(LogSummary other) {
        return lastTerm > other.lastTerm
                || (lastTerm == other.lastTerm && endOffset >= other.endOffset);
    }
}
