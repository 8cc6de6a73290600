package io.hadron.core.pipeline.state;

import io.hadron.core.rows.RowKey;
import java.util.Map;
import java.util.stream.LongStream;

/**
 * Walks over the resident instances and the rows of a pipeline: all, or those with a parked stage.
 */
public record InstanceOffsets(InstanceTable table, boolean parkedOnly) {
    private static final int PAGE = 32;

    /** Returns the lowest offset from one offset up to, but without, another; or -1. */
    public long ceiling(long from, long to) {
        Map.Entry<Long, PipelineInstance> entry = table.resident.ceilingEntry(from);
        PipelineInstance resident =
                entry == null
                        ? null
                        : parkedOnly ? table.parked.ceiling(entry.getValue()) : entry.getValue();
        RowKey row =
                (parkedOnly ? table.rows.parked : table.rows.all)
                        .ceiling(RowKey.of(Math.max(0, from)), RowKey.of(to));
        long next =
                Math.min(resident == null ? to : resident.offset, row == null ? to : row.offset());
        return next < to ? next : -1;
    }

    public LongStream up(long from, long to) {
        return LongStream.iterate(
                ceiling(from, to), offset -> offset >= 0, offset -> ceiling(offset + 1, to));
    }

    public LongStream down(long from) {
        Descent descent = new Descent(this, Math.min(from, table.end() - 1) + 1);
        return LongStream.iterate(descent.next(), offset -> offset >= 0, _ -> descent.next());
    }

    /** The store reads only upwards, so this reads ranges whose width follows the density. */
    private static final class Descent {
        private final InstanceOffsets offsets;
        private long end;
        private long width = PAGE;
        private long[] page = {};
        private int left;

        Descent(InstanceOffsets offsets, long end) {
            this.offsets = offsets;
            this.end = end;
        }

        long next() {
            while (left == 0 && end > 0) {
                width = Math.min(width, end);
                page = offsets.up(end - width, end).limit(PAGE + 1).toArray();
                if (page.length > PAGE) {
                    width /= 2;
                } else {
                    left = page.length;
                    end -= width;
                    width += left < PAGE / 2 ? Math.min(width, end) : 0;
                }
            }
            return left == 0 ? -1 : page[--left];
        }
    }
}
