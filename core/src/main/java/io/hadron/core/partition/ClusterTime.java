package io.hadron.core.partition;

import io.hadron.core.model.NodeId;
import java.util.Arrays;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.LongStream;

/**
 * Decides what time it is, although the clock of any one node may be wrong. The time runs on with
 * this node's steady clock, and moves only when the clocks of a majority are all earlier, or all
 * later. So a jump of one clock changes nothing, even if only two clocks are known.
 *
 * <p>A node that starts has no time to run on with. It takes the time of a running node, or one on
 * which two clocks agree. A member that hears nobody goes by its own clock only until it hears
 * another, and passes that guess on to nobody. A node without others follows its own clock.
 *
 * <p>All times are kept as their distance from the steady clock, in milliseconds.
 */
public final class ClusterTime {
    /** Smaller differences between two clocks may be delays of their messages. */
    public static final long TOLERANCE_MS = 2_000;

    /**
     * No vote is taken for this time after a jump. The other readings may be outdated, and a
     * reading that has waited for a paused process looks like a jump.
     */
    private static final long DOUBT_MS = 3_000;

    private final SortedMap<NodeId, Long> others = new TreeMap<>();
    private final long savedMs;
    private long ownMs;
    private long aheadMs;
    private long voteFromMs = Long.MIN_VALUE;
    private boolean settled;
    private boolean guessed;

    /**
     * @param lastMs the last time that an earlier process has known, or 0
     */
    public ClusterTime(long lastMs, long clockMs, long steadyMs) {
        savedMs = lastMs - steadyMs;
        ownMs = clockMs - steadyMs;
        aheadMs = Math.max(ownMs, savedMs);
    }

    /**
     * Takes the reading of another node. It counts from the next call of {@link #sees}.
     *
     * @param agreedMs the cluster's time on that node; 0 if it has none yet
     */
    public void heard(NodeId node, long clockMs, long agreedMs, long steadyMs) {
        Long before = others.put(node, clockMs - steadyMs);
        if (before != null && differ(before, clockMs - steadyMs)) {
            voteFromMs = steadyMs + DOUBT_MS;
        }
        if (!isConfirmed() && agreedMs != 0) {
            settleAt(agreedMs - steadyMs);
        } else if (guessed) {
            settleAt(earliestMs());
        }
    }

    /** Forgets the clock of a node that is no longer connected. */
    public void lost(NodeId node) {
        others.remove(node);
    }

    /**
     * Reads this node's clocks, and decides the time.
     *
     * @param members the number of nodes in the cluster
     */
    public void sees(long clockMs, long steadyMs, int members) {
        // Two limits, so that a clock on the edge does not win and lose in turns.
        long trustedMs = errorMs() == 0 ? TOLERANCE_MS : TOLERANCE_MS / 2;
        boolean jumped = differ(ownMs, clockMs - steadyMs);
        ownMs = clockMs - steadyMs;
        voteFromMs = jumped ? steadyMs + DOUBT_MS : voteFromMs;
        long[] clocks = clocks();
        int count = clocks.length;
        if (!settled) {
            if (count == 1 || differ(clocks[(count - 1) / 2], clocks[count / 2])) {
                aheadMs = Math.max(ownMs, savedMs);
                return;
            }
            settleAt(clocks[count / 2]);
        }
        int majority = Math.max(members, count) / 2 + 1;
        long wantedMs = aheadMs;
        if (majority == 1) {
            wantedMs = jumped ? ownMs : aheadMs;
        } else if (count >= majority && steadyMs >= voteFromMs) {
            wantedMs = Math.clamp(aheadMs, clocks[count - majority], clocks[majority - 1]);
        }
        if (Math.abs(ownMs - wantedMs) < trustedMs) {
            aheadMs = ownMs;
        } else if (differ(aheadMs, wantedMs)) {
            aheadMs = wantedMs;
        }
    }

    /** Ends the wait for other nodes. */
    public void settle(int members) {
        if (!settled) {
            settleAt(members == 1 ? ownMs : earliestMs());
            guessed = members > 1 && others.isEmpty();
        }
    }

    /**
     * Of clocks that disagree the earliest counts, since it ends no wait early. But a clock that is
     * behind the last process is wrong.
     */
    private long earliestMs() {
        return Arrays.stream(clocks())
                .filter(clock -> clock > savedMs - TOLERANCE_MS)
                .findFirst()
                .orElse(savedMs);
    }

    private void settleAt(long chosenMs) {
        aheadMs = differ(ownMs, chosenMs) ? chosenMs : ownMs;
        settled = true;
        guessed = false;
    }

    /** Returns false while the node waits for other clocks. No timer may rely on the time yet. */
    public boolean isSettled() {
        return settled;
    }

    /** Tells whether other nodes may take this time. */
    public boolean isConfirmed() {
        return settled && !guessed;
    }

    /** Returns how far the cluster's time is ahead of the steady clock. */
    public long aheadMs() {
        return aheadMs;
    }

    /**
     * Returns how far this node's clock is ahead of the cluster's time; 0 unless it is outvoted.
     */
    public long errorMs() {
        return ownMs - aheadMs;
    }

    private long[] clocks() {
        return LongStream.concat(
                        LongStream.of(ownMs), others.values().stream().mapToLong(Long::longValue))
                .sorted()
                .toArray();
    }

    private static boolean differ(long oneMs, long otherMs) {
        return Math.abs(oneMs - otherMs) >= TOLERANCE_MS;
    }
}
