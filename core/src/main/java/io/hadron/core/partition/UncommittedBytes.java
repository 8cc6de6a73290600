package io.hadron.core.partition;

import io.hadron.core.machine.Invariant;

/** Sums the size of uncommitted batches. Uses a ring buffer that allocates only when it grows. */
final class UncommittedBytes {

    // Unused buffers share their arrays, because most partitions are idle.
    private static final long[] NO_ENDS = {};
    private static final int[] NO_SIZES = {};

    private long[] ends = NO_ENDS;
    private int[] sizes = NO_SIZES;
    private int head;
    private int count;
    private long total;

    void appended(long end, int sizeBytes) {
        if (count == ends.length) {
            grow();
        }
        int tail = (head + count) & (ends.length - 1);
        ends[tail] = end;
        sizes[tail] = sizeBytes;
        count++;
        total += sizeBytes;
    }

    void committed(long end) {
        while (count > 0 && ends[head] <= end) {
            total -= sizes[head];
            head = (head + 1) & (ends.length - 1);
            count--;
        }
        Invariant.check(
                total >= 0 && (count > 0 || total == 0),
                "%d uncommitted bytes in %d batches",
                total,
                count);
    }

    /** Removes batches that end after the given offset. */
    void cut(long newEnd) {
        while (count > 0) {
            int last = (head + count - 1) & (ends.length - 1);
            if (ends[last] <= newEnd) {
                break;
            }
            total -= sizes[last];
            count--;
        }
    }

    void clear() {
        head = 0;
        count = 0;
        total = 0;
    }

    long total() {
        return total;
    }

    private void grow() {
        int capacity = ends.length;
        long[] newEnds = new long[Math.max(2, capacity * 2)];
        int[] newSizes = new int[newEnds.length];
        for (int i = 0; i < count; i++) {
            newEnds[i] = ends[(head + i) & (capacity - 1)];
            newSizes[i] = sizes[(head + i) & (capacity - 1)];
        }
        ends = newEnds;
        sizes = newSizes;
        head = 0;
    }
}
