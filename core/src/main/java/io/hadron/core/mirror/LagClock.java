package io.hadron.core.mirror;

import java.util.ArrayList;
import java.util.List;

/** Finds the last moment of the source that the mirror holds completely. */
final class LagClock {
    private static final int MOST_MARKS = 64;

    private record Mark(long sourceEnd, long atMs) {}

    /** The source's ends that the mirror has not reached, oldest first. */
    private final List<Mark> marks = new ArrayList<>();

    private long heldAtMs;

    LagClock(long heldAtMs) {
        this.heldAtMs = heldAtMs;
    }

    long heldAtMs() {
        return heldAtMs;
    }

    void seen(long sourceEnd, long nowMs) {
        if (!marks.isEmpty() && marks.getLast().sourceEnd() == sourceEnd) {
            marks.removeLast();
        }
        marks.add(new Mark(sourceEnd, nowMs));
        if (marks.size() > MOST_MARKS) {
            dropDensest();
        }
    }

    void reached(long end) {
        while (!marks.isEmpty() && marks.getFirst().sourceEnd() <= end) {
            heldAtMs = Math.max(heldAtMs, marks.removeFirst().atMs());
        }
    }

    /** A missing mark can only overstate the lag. */
    private void dropDensest() {
        int densest = 1;
        for (int i = 2; i < marks.size() - 1; i++) {
            if (spanAround(i) < spanAround(densest)) {
                densest = i;
            }
        }
        marks.remove(densest);
    }

    private long spanAround(int index) {
        return marks.get(index + 1).atMs() - marks.get(index - 1).atMs();
    }
}
