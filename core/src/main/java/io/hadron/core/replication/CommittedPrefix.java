package io.hadron.core.replication;

import io.hadron.core.tier.TierRow;
import org.jspecify.annotations.Nullable;

/**
 * A committed part of a log that is also kept outside the replicas, and so outlives them.
 *
 * @param lastTerm the term of the entry before the end; 0 = unknown
 * @param witnessTerm a term in which the prefix was committed
 */
public record CommittedPrefix(long end, long lastTerm, long witnessTerm) {
    public static final CommittedPrefix NONE = new CommittedPrefix(0, 0, 0);

    /** Returns the part of the log that the packs prove to be committed. */
    public static CommittedPrefix of(@Nullable TierRow row) {
        return row == null || row.newest() == null
                ? NONE
                : new CommittedPrefix(row.tierEnd(), row.lastTerm(), row.newest().name().term());
    }

    /**
     * Returns true if the log has a deposed leader's entry at the last offset of this prefix. An
     * entry of a term after the witness is the padding of an earlier recovery.
     */
    boolean contradicts(ReplicaLog log) {
        if (lastTerm == 0 || end <= log.committedEnd() || end > log.endOffset()) {
            return false;
        }
        long own = log.termBefore(end);
        return own != lastTerm && own <= witnessTerm;
    }
}
