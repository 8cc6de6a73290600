package io.hadron.core.replication;

import io.hadron.core.machine.Invariant;
import io.hadron.core.model.NodeId;
import java.util.Arrays;

/**
 * Tracks how much of the log each replica of the set holds durably in one term, and derives the
 * committed end.
 *
 * <p>The committed end advances only once a majority holds the start of the term. Entries of older
 * terms are committed together with that batch or mark, never on their own. Replicas that do not
 * count do not reduce the majority, which is always that of the whole set.
 */
public final class CommitIndex {

    private static final long NO_START = -1;

    private final ReplicaSet set;
    private final long termStart;
    private final boolean marked;

    /** The end that each member holds; {@link #NO_START} while it lacks the start of the term. */
    private final long[] ends;

    private final boolean[] counted;

    /**
     * @param set the replica set of the term
     * @param termStart the offset at which the term starts
     * @param marked whether the term starts with a mark instead of a batch
     */
    public CommitIndex(ReplicaSet set, long termStart, boolean marked) {
        Invariant.check(!set.isEmpty() && termStart >= 0, "term start %d with %s", termStart, set);
        this.set = set;
        this.termStart = termStart;
        this.ends = new long[set.size()];
        this.counted = new boolean[set.size()];
        this.marked = marked;
        Arrays.fill(ends, NO_START);
        Arrays.fill(counted, true);
    }

    /**
     * Registers that a replica durably holds all entries below {@code end}, verified against this
     * leader's log. Ignores an end that is not higher than the last one or the start of the term,
     * and replicas outside the set.
     *
     * @return whether the end of this replica has advanced
     */
    public boolean persisted(NodeId replica, long end) {
        return end > termStart && raise(replica, end);
    }

    /** As {@link #persisted}, for the mark of the term and all entries before it. */
    public boolean markPersisted(NodeId replica) {
        Invariant.check(marked, "a mark is acknowledged in a term with a start batch");
        return raise(replica, termStart);
    }

    private boolean raise(NodeId replica, long end) {
        int member = set.indexOf(replica);
        if (member < 0 || end <= ends[member]) {
            return false;
        }
        ends[member] = end;
        return true;
    }

    /** Sets whether a replica counts for a majority. Initially every replica counts. */
    public void count(NodeId replica, boolean counts) {
        int member = set.indexOf(replica);
        if (member >= 0) {
            counted[member] = counts;
        }
    }

    /**
     * Resets the end of a replica that has lost data. The replica must acknowledge all entries
     * again.
     */
    public void forget(NodeId replica) {
        int member = set.indexOf(replica);
        if (member >= 0) {
            ends[member] = NO_START;
        }
    }

    /**
     * Returns the end of the entries that a majority holds, or -1 as long as the majority lacks the
     * start of the term.
     */
    public long majorityEnd() {
        return QuorumMath.majorityEnd(ends, counted);
    }

    /**
     * Returns the end of the entries that every replica of the set holds, whether it counts or not,
     * or -1 as long as one of them lacks the start of the term.
     */
    public long commonEnd() {
        return QuorumMath.commonEnd(ends);
    }

    public long termStart() {
        return termStart;
    }

    @Override
    public String toString() {
        return set.members() + "=" + Arrays.toString(ends) + " from " + termStart;
    }
}
