package io.hadron.core.compaction;

/**
 * The marks that a leader offers, or the part of an offer that a replica confirms. Each is an
 * exclusive end.
 *
 * @param clean the end of the last finished pass
 * @param common the lowest clean mark of all replicas
 * @param due the common mark of one {@code tombstoneTime} ago
 * @param purge the due mark that all replicas have confirmed, as far as the consumers have
 *     finished; tombstones and markers below it may go
 */
public record Marks(long clean, long common, long due, long purge) {
    public static final Marks NONE = new Marks(0, 0, 0, 0);

    public Marks {
        if (clean < 0 || common < 0 || due < 0 || purge < 0) {
            throw new IllegalArgumentException("a mark of compaction is negative");
        }
    }

    /** Returns the lower value of each mark. */
    public Marks min(Marks other) {
        return new Marks(
                Math.min(clean, other.clean),
                Math.min(common, other.common),
                Math.min(due, other.due),
                Math.min(purge, other.purge));
    }
}
