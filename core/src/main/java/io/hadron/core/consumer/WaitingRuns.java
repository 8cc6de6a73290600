package io.hadron.core.consumer;

import io.hadron.core.consumer.model.OffsetRanges;
import io.hadron.core.machine.Invariant;
import java.util.ArrayList;
import java.util.List;
import java.util.function.LongPredicate;

/**
 * The offsets of a group that wait for redelivery, with their attempts and redelivery times.
 * Adjacent offsets with the same state form a run.
 *
 * <p>Runs are stored in sorted chunks of {@link RunChunk#CAPACITY}, at 24 bytes per run. A million
 * scattered offsets therefore take 24 to 48 MB, and an operation costs a binary search and a move
 * within one chunk.
 */
final class WaitingRuns {
    /** The time of a record whose transaction is open: it is never due. */
    static final long PARKED = Long.MAX_VALUE;

    /** The time of a message that waits for an earlier one of its key: it is never due either. */
    static final long BEHIND = Long.MAX_VALUE - 1;

    /** The time of a record that the head has passed, and that was never handed out. It is due. */
    static final long UNPARKED = 1;

    private static final int FIRST_ROOM = 4;

    private final ChunkIndex chunks = new ChunkIndex();
    private long count;
    private long parked;
    private long behind;

    /** Returns the number of waiting offsets. */
    long count() {
        return count;
    }

    boolean isEmpty() {
        return count == 0;
    }

    long parkedCount() {
        return parked;
    }

    long behindCount() {
        return behind;
    }

    /** Returns the waiting offsets within the ranges whose time passes the test. */
    OffsetRanges select(OffsetRanges ranges, LongPredicate time) {
        OffsetRanges.Builder found = OffsetRanges.builder();
        for (int i = 0; i < ranges.size(); i++) {
            visit(
                    ranges.from(i),
                    ranges.to(i),
                    (from, to, attempts, notBeforeMs) -> {
                        if (time.test(notBeforeMs)) {
                            found.add(from, to);
                        }
                    });
        }
        return found.build();
    }

    OffsetRanges parkedIn(OffsetRanges ranges) {
        return parked == 0 ? OffsetRanges.empty() : select(ranges, time -> time == PARKED);
    }

    void park(OffsetRanges ranges) {
        retime(ranges, PARKED, PARKED);
    }

    void holdBehind(OffsetRanges ranges) {
        retime(ranges, BEHIND, BEHIND);
    }

    /** Makes offsets due that were parked or behind their key. */
    void release(OffsetRanges ranges) {
        retime(ranges, UNPARKED, 0);
    }

    /** Changes the time of waiting offsets, depending on whether they have had an attempt. */
    private void retime(OffsetRanges ranges, long untriedMs, long triedMs) {
        record Tried(long from, long to, int attempts) {}
        List<Tried> runs = new ArrayList<>();
        for (int i = 0; i < ranges.size(); i++) {
            visit(
                    ranges.from(i),
                    ranges.to(i),
                    (from, to, attempts, time) -> runs.add(new Tried(from, to, attempts)));
            remove(ranges.from(i), ranges.to(i));
        }
        runs.forEach(run ->
                add(
                        run.from(),
                        run.to(),
                        run.attempts(),
                        run.attempts() == 0 ? untriedMs : triedMs));
    }

    /** Returns the lowest waiting offset. There must be one. */
    long first() {
        Invariant.check(chunks.size() > 0, "no offset waits");
        return chunks.firstOffset(0);
    }

    /** Whether the lowest waiting offset is due. There must be one. */
    boolean firstIsDue(long nowMs) {
        return chunks.get(0).notBefore(0) <= nowMs;
    }

    /** Adds the offsets {@code [from, to)}, none of which may be waiting already. */
    void add(long from, long to, int attempts, long notBeforeMs) {
        Invariant.check(
                from < to && to - from <= Integer.MAX_VALUE, "invalid run from %d to %d", from, to);
        count += to - from;
        parked += notBeforeMs == PARKED ? to - from : 0;
        behind += notBeforeMs == BEHIND ? to - from : 0;
        if (chunks.size() == 0) {
            chunks.add(0, new RunChunk(FIRST_ROOM));
            chunks.get(0).insert(0, from, to, attempts, notBeforeMs);
            chunks.touched(0);
            return;
        }
        int c = chunks.indexFor(from);
        int at = chunks.get(c).above(from);
        checkFree(c, at, from, to);
        if (!joined(c, at, from, to, attempts, notBeforeMs)) {
            insert(c, at, from, to, attempts, notBeforeMs);
        } else {
            chunks.touched(c);
        }
    }

    /** Removes the offsets {@code [from, to)}, all of which must be waiting. */
    void remove(long from, long to) {
        long at = from;
        while (at < to) {
            Invariant.check(
                    chunks.size() > 0, "offsets from %d to %d are not all waiting", from, to);
            int c = chunks.indexFor(at);
            int run = chunks.get(c).above(at) - 1;
            Invariant.check(
                    run >= 0 && chunks.get(c).to(run) > at,
                    "offsets from %d to %d are not all waiting",
                    from,
                    to);
            long stop = Math.min(to, chunks.get(c).to(run));
            parked -= chunks.get(c).notBefore(run) == PARKED ? stop - at : 0;
            behind -= chunks.get(c).notBefore(run) == BEHIND ? stop - at : 0;
            cut(c, run, at, stop);
            count -= stop - at;
            at = stop;
        }
    }

    /** Removes the waiting offsets in {@code [from, to)}, and returns their number. */
    long removeAny(long from, long to) {
        OffsetRanges.Builder waits = OffsetRanges.builder();
        visit(from, to, (a, b, attempts, notBeforeMs) -> waits.add(a, b));
        OffsetRanges found = waits.build();
        for (int i = 0; i < found.size(); i++) {
            remove(found.from(i), found.to(i));
        }
        return found.count();
    }

    void clear() {
        chunks.clear();
        count = 0;
        parked = 0;
        behind = 0;
    }

    /** Visits the waiting offsets in {@code [from, to)}. */
    void visit(long from, long to, RunVisitor visitor) {
        if (chunks.size() == 0 || from >= to) {
            return;
        }
        int run = Math.max(0, chunks.get(chunks.indexFor(from)).above(from) - 1);
        for (int c = chunks.indexFor(from);
                c < chunks.size() && chunks.firstOffset(c) < to;
                c++, run = 0) {
            RunChunk chunk = chunks.get(c);
            for (int i = run; i < chunk.size() && chunk.from(i) < to; i++) {
                if (chunk.to(i) > from) {
                    visitor.run(
                            Math.max(from, chunk.from(i)),
                            Math.min(to, chunk.to(i)),
                            chunk.attempts(i),
                            chunk.notBefore(i));
                }
            }
        }
    }

    void visit(RunVisitor visitor) {
        visit(0, Long.MAX_VALUE, visitor);
    }

    /**
     * Returns the lowest offsets that are due, limited to {@code maxOffsets} offsets and {@code
     * maxRanges} ranges.
     */
    OffsetRanges due(long nowMs, long maxOffsets, int maxRanges) {
        return chunks.due(nowMs, maxOffsets, maxRanges);
    }

    /**
     * Returns the next time after {@code nowMs} at which an offset becomes due, or {@link
     * Long#MAX_VALUE}.
     */
    long nextDueAfter(long nowMs) {
        long nextMs = chunks.nextTimeAfter(nowMs);
        return nextMs == BEHIND ? Long.MAX_VALUE : nextMs;
    }

    /** For tests of memory use: returns the number of chunks. */
    int chunkCount() {
        return chunks.size();
    }

    private void checkFree(int c, int at, long from, long to) {
        RunChunk chunk = chunks.get(c);
        boolean afterPrevious = at == 0 || chunk.to(at - 1) <= from;
        long next =
                at < chunk.size()
                        ? chunk.from(at)
                        : c + 1 < chunks.size() ? chunks.firstOffset(c + 1) : Long.MAX_VALUE;
        Invariant.check(
                afterPrevious && to <= next, "offsets from %d to %d are already waiting", from, to);
    }

    private boolean joined(int c, int at, long from, long to, int attempts, long notBeforeMs) {
        RunChunk chunk = chunks.get(c);
        boolean left =
                at > 0
                        && chunk.to(at - 1) == from
                        && chunk.sameState(at - 1, attempts, notBeforeMs);
        boolean right =
                at < chunk.size()
                        && chunk.from(at) == to
                        && chunk.sameState(at, attempts, notBeforeMs);
        if (left && right) {
            chunk.bounds(at - 1, chunk.from(at - 1), chunk.to(at));
            chunk.delete(at);
        } else if (left) {
            chunk.bounds(at - 1, chunk.from(at - 1), to);
        } else if (right) {
            chunk.bounds(at, from, chunk.to(at));
        }
        return left || right;
    }

    private void insert(int c, int at, long from, long to, int attempts, long notBeforeMs) {
        if (!chunks.get(c).isFull()) {
            chunks.get(c).insert(at, from, to, attempts, notBeforeMs);
            chunks.touched(c);
        } else if (c == chunks.size() - 1 && at == RunChunk.CAPACITY) {
            // Starting a new chunk keeps the previous one full. After a restart, many scattered
            // offsets are added in order and need full chunks.
            chunks.add(chunks.size(), new RunChunk(FIRST_ROOM));
            insert(chunks.size() - 1, 0, from, to, attempts, notBeforeMs);
        } else {
            chunks.add(c + 1, chunks.get(c).split());
            chunks.touched(c);
            chunks.touched(c + 1);
            int half = chunks.get(c).size();
            insert(
                    at > half ? c + 1 : c,
                    at > half ? at - half : at,
                    from,
                    to,
                    attempts,
                    notBeforeMs);
        }
    }

    private void cut(int c, int run, long from, long to) {
        RunChunk chunk = chunks.get(c);
        long runFrom = chunk.from(run);
        long runTo = chunk.to(run);
        if (runFrom == from && runTo == to) {
            chunk.delete(run);
        } else if (runFrom == from) {
            chunk.bounds(run, to, runTo);
        } else {
            chunk.bounds(run, runFrom, from);
            if (to < runTo) {
                insert(c, run + 1, to, runTo, chunk.attempts(run), chunk.notBefore(run));
            }
        }
        if (chunk.size() == 0) {
            chunks.remove(c);
        } else {
            chunks.touched(c);
        }
    }

    /** Estimates the heap, with a snapshot. The first chunk counts as a fixed cost of the group. */
    long heapBytes() {
        return Math.max(0, chunks.size() - 1) * 36L * RunChunk.CAPACITY;
    }
}
