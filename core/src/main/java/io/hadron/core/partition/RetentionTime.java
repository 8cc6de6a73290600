package io.hadron.core.partition;

import io.hadron.core.model.NodeId;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Decides how old a record is for retention, although the clock of this node may be wrong. A clock
 * that runs ahead must not delete records too early:
 *
 * <ul>
 *   <li>While the clocks of other nodes are known, a time has come only when at least half of all
 *       clocks have reached it. When a clock jumps, the known clocks are discarded and queried
 *       again, because others may have been corrected too.
 *   <li>A node without other clocks does not count time that its clock has skipped. Either the node
 *       was off or its clock was set; the node cannot tell which.
 * </ul>
 *
 * <p>Times are in milliseconds, since 1970 or on a steady clock that never jumps.
 */
public final class RetentionTime {
    /** The shortest jump that counts. Shorter ones are restarts or small clock adjustments. */
    static final long LEAST_GAP_MS = 10 * 60_000;

    private static final int MAX_GAPS = 1_000;

    /** A period that the clock of this node has skipped. */
    public record Gap(long fromMs, long toMs) {
        public Gap {
            if (fromMs < 0 || toMs <= fromMs) {
                throw new IllegalArgumentException("invalid gap from " + fromMs + " to " + toMs);
            }
        }

        long lengthMs() {
            return toMs - fromMs;
        }
    }

    /** Oldest first, without overlaps. */
    private final List<Gap> gaps;

    /** For each other node, how far its clock is ahead of this node's steady clock. */
    private final SortedMap<NodeId, Long> others = new TreeMap<>();

    private long nowMs;
    private long steadyMs;

    /**
     * The steady time until which this node waits for the other clocks after its own clock jumped.
     */
    private long unsureUntilMs = Long.MIN_VALUE;

    /**
     * Continues with the state that an earlier process saved.
     *
     * @param lastMs the last wall-clock time of that process
     */
    public RetentionTime(long lastMs, List<Gap> gaps, long steadyMs) {
        this.nowMs = lastMs;
        this.gaps = new ArrayList<>(gaps);
        this.steadyMs = steadyMs;
    }

    /**
     * Reads this node's clocks. Must be called before each query and at least every few minutes.
     *
     * @return how far the clock jumped ahead, or 0 if it did not jump by at least {@link
     *     #LEAST_GAP_MS}
     */
    public long sees(long wallMs, long steadyNowMs) {
        long expected = nowMs + steadyNowMs - steadyMs;
        nowMs = wallMs;
        steadyMs = steadyNowMs;
        putBack(wallMs);
        long skipped = wallMs - expected;
        if (Math.abs(skipped) >= LEAST_GAP_MS && !others.isEmpty()) {
            others.clear();
            unsureUntilMs = steadyNowMs + LEAST_GAP_MS;
        }
        if (skipped < LEAST_GAP_MS) {
            return 0;
        }
        gaps.add(new Gap(expected, wallMs));
        if (gaps.size() > MAX_GAPS) {
            gaps.removeFirst();
        }
        return skipped;
    }

    /** Removes gaps that end in the future: the clock was wrong then and has now been set back. */
    private void putBack(long wallMs) {
        while (!gaps.isEmpty() && gaps.getLast().toMs() > wallMs) {
            Gap last = gaps.removeLast();
            if (wallMs - last.fromMs() >= LEAST_GAP_MS) {
                gaps.add(new Gap(last.fromMs(), wallMs));
            }
        }
    }

    /** Reports the current clock of another node. */
    public void heard(NodeId node, long wallMs, long steadyNowMs) {
        long ahead = wallMs - steadyNowMs;
        Long before = others.get(node);
        if (before != null && Math.abs(ahead - before) >= LEAST_GAP_MS) {
            others.clear();
        }
        others.put(node, ahead);
    }

    /**
     * Returns the time from which on records are kept; retention may delete older ones. Returns
     * {@link Long#MIN_VALUE} while the other clocks are being queried.
     */
    public long keptFrom(long retentionMs) {
        if (!others.isEmpty()) {
            return clocks()[others.size() / 2] - retentionMs;
        }
        if (isUnsure()) {
            return Long.MIN_VALUE;
        }
        long from = nowMs - retentionMs;
        for (int i = gaps.size() - 1; i >= 0 && gaps.get(i).toMs() > from; i--) {
            from -= gaps.get(i).lengthMs();
        }
        return from;
    }

    /** Whether no clock of another node is known at the moment. */
    public boolean isAlone() {
        return others.isEmpty();
    }

    /**
     * Returns how far this node's clock is ahead of at least half of all clocks, or 0 if no other
     * clock is known.
     */
    public long aheadMs() {
        return others.isEmpty() ? 0 : nowMs - clocks()[others.size() / 2];
    }

    /** Returns the distance between the two middle clocks, or 0 if the number of clocks is odd. */
    public long tieMs() {
        long[] clocks = clocks();
        return clocks[clocks.length / 2] - clocks[others.size() / 2];
    }

    /** Tells whether this clock has jumped, and the other clocks are being queried. */
    private boolean isUnsure() {
        return others.isEmpty() && steadyMs < unsureUntilMs;
    }

    /**
     * Returns the latest time that is plausible: at least half of the clocks have not passed it,
     * unless this node's own clock is later still. Returns {@link Long#MAX_VALUE} while the other
     * clocks are being queried.
     */
    public long latestMs() {
        return isUnsure() ? Long.MAX_VALUE : Math.max(nowMs, clocks()[(others.size() + 1) / 2]);
    }

    /** Returns the current time of all clocks, this node's included, in ascending order. */
    private long[] clocks() {
        long[] clocks = new long[others.size() + 1];
        int at = 0;
        for (long ahead : others.values()) {
            clocks[at++] = steadyMs + ahead;
        }
        clocks[at] = nowMs;
        Arrays.sort(clocks);
        return clocks;
    }

    /** Returns the gaps, which the next process needs besides the time. */
    public List<Gap> gaps() {
        return List.copyOf(gaps);
    }
}
