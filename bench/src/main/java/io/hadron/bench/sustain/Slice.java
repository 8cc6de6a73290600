package io.hadron.bench.sustain;

import io.hadron.bench.load.Latency;

/**
 * The work in one turn, or in one fifth of a load.
 *
 * @param records acknowledged or received records
 * @param seconds the time that these records took
 * @param counted the latency in all counted slices so far
 */
public record Slice(long records, double seconds, Latency latency, Latency counted) {
    /** Slices of a load. */
    public static final int ALL = 5;

    /** The first slices, which do not count. */
    public static final int WARM_UP = 3;
}
