package io.hadron.core.mirror;

/**
 * The copy of one partition at one moment.
 *
 * @param end -1 = not known yet
 * @param sourceEnd -1 unless the state is {@code COPYING}
 * @param lagMs the time since the mirror last held all that the source had
 */
public record CopyStatus(
        CopyState state, long end, long sourceEnd, long lagMs, long lostOffsets, String problem) {}
