package io.hadron.client.internal.admin;

import java.util.List;

/**
 * The state of one partition of a mirror.
 *
 * @param source the stream's name at the source
 * @param end -1 if the mirror's leader does not answer
 * @param sourceEnd includes open transactions; -1 unless the state is {@code copying}
 * @param problem empty = none
 * @param unprovenAt the last offset at which the source could not check the copy; 0 = none
 * @param warnings about the groups of the mirror; only after a probe that copies their progress
 */
public record MirrorRow(
        String stream,
        int partition,
        String link,
        String source,
        String state,
        long end,
        long sourceEnd,
        long lagMs,
        long lostOffsets,
        String problem,
        long unprovenAt,
        List<String> warnings,
        List<FollowerRow> pipelines) {

    /** Returns -1 if one of the ends is unknown. */
    public long lagRecords() {
        return end < 0 || sourceEnd < 0 ? -1 : Math.max(0, sourceEnd - end);
    }

    /** Holds for the present only after a probe that asks the source. */
    public boolean isCaughtUp() {
        return lagRecords() == 0 && problem.isEmpty();
    }
}
