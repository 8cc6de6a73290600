package io.hadron.operations.page;

/** The offsets of a partition from {@code from} up to {@code to}, which is excluded. */
record Range(int partition, long from, long to) {
    /** The end of a range that includes all future records. */
    static final long OPEN = Long.MAX_VALUE;

    long size() {
        return Math.max(0, to - from);
    }

    boolean isEmpty() {
        return from >= to;
    }

    Range within(long low, long high) {
        return new Range(partition, Math.max(from, low), Math.min(to, high));
    }

    Range startingAt(long offset) {
        return within(offset, OPEN);
    }

    Range endingAt(long offset) {
        return within(0, offset);
    }
}
