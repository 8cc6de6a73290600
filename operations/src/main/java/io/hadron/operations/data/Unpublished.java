package io.hadron.operations.data;

import java.util.ArrayList;
import java.util.List;

/**
 * Collects the input positions that were not published, so that the user knows where to continue.
 */
final class Unpublished {
    private static final int SHOWN = 20;

    private final String unit;
    private final List<long[]> ranges = new ArrayList<>();
    private long more;

    /**
     * Creates an empty collection.
     *
     * @param unit the unit that positions count: line or value
     */
    Unpublished(String unit) {
        this.unit = unit;
    }

    /** Adds a position. Positions must be added in order. */
    void add(long position) {
        long[] last = ranges.isEmpty() ? null : ranges.getLast();
        if (last != null && last[1] == position - 1) {
            last[1] = position;
        } else if (ranges.size() < SHOWN) {
            ranges.add(new long[] {position, position});
        } else {
            more++;
        }
    }

    /**
     * Returns which part of the input to publish again.
     *
     * @param next first position that was not tried
     */
    String advice(long next) {
        long[] last = ranges.isEmpty() ? null : ranges.getLast();
        boolean joined = more == 0 && last != null && last[1] == next - 1;
        long rest = joined && last != null ? last[0] : next;
        StringBuilder text = new StringBuilder();
        int single = joined ? ranges.size() - 1 : ranges.size();
        for (int i = 0; i < single; i++) {
            long[] range = ranges.get(i);
            text.append(i == 0 ? "not published: " + unit + " " : ", ").append(range[0]);
            text.append(range[1] == range[0] ? "" : " to " + range[1]);
        }
        if (more > 0) {
            text.append(" and ").append(more).append(" more, see the receipts");
        }
        if (single > 0) {
            return text + ", and all from " + unit + " " + rest + " on";
        }
        return rest == 1
                ? "nothing was published"
                : "to publish the rest, continue from " + unit + " " + rest;
    }
}
