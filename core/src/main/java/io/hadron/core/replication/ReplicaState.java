package io.hadron.core.replication;

/**
 * The state that a replica reads from its disk when its process starts.
 *
 * @param fence the highest term that the replica has seen, 0 for none
 * @param terms the offsets at which terms begin in the log
 * @param lowMark the first offset that the log still has
 * @param endOffset the end of the log, all of it durable
 * @param committedEnd the end of the entries known to be committed, at least the low mark; the log
 *     is never truncated below it
 */
public record ReplicaState(
        long fence, TermIndex terms, long lowMark, long endOffset, long committedEnd) {

    public static final ReplicaState NEW = new ReplicaState(0, TermIndex.EMPTY, 0, 0, 0);

    public ReplicaState {
        if (fence < terms.lastTerm()) {
            throw new IllegalArgumentException(
                    "fence " + fence + " below the log's last term " + terms.lastTerm());
        }
        if (lowMark < 0 || committedEnd < lowMark || committedEnd > endOffset) {
            throw new IllegalArgumentException(
                    "committed end "
                            + committedEnd
                            + " outside log "
                            + lowMark
                            + " to "
                            + endOffset);
        }
        if (!terms.starts().isEmpty() && terms.starts().getLast().end() > endOffset) {
            throw new IllegalArgumentException("last term starts beyond the log end " + endOffset);
        }
    }
}
