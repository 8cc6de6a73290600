package io.hadron.proto;

import java.util.ArrayList;
import java.util.List;

/**
 * Converts a set of offsets between its bounds (from, to, from, to...) and its form on the wire,
 * where each bound is the distance from the previous one.
 */
public final class OffsetPairs {
    private OffsetPairs() {}

    /** Returns the distances between ascending bounds. */
    public static List<Long> encode(long[] bounds) {
        List<Long> distances = new ArrayList<>(bounds.length);
        for (int i = 0; i < bounds.length; i++) {
            distances.add(bounds[i] - (i == 0 ? 0 : bounds[i - 1]));
        }
        return distances;
    }

    /**
     * Returns the bounds.
     *
     * @throws IllegalArgumentException if a range is empty, incomplete or out of order
     */
    public static long[] decode(List<Long> distances) {
        if (distances.size() % 2 != 0) {
            throw new IllegalArgumentException("a range of offsets has no end");
        }
        long[] bounds = new long[distances.size()];
        long at = 0;
        for (int i = 0; i < bounds.length; i++) {
            long distance = distances.get(i);
            at += distance;
            if (distance < i % 2 || at < 0) {
                throw new IllegalArgumentException("a range of offsets is empty or out of order");
            }
            bounds[i] = at;
        }
        return bounds;
    }
}
