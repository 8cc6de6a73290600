package io.hadron.core.consumer;

import io.hadron.core.consumer.model.OffsetRanges;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * The chunks of {@link WaitingRuns} in the order of their offsets. It finds a chunk by offset or by
 * time. The earliest redelivery time of each chunk is cached, so a search for due messages skips
 * the other chunks.
 */
final class ChunkIndex {
    private static final long UNKNOWN = -1;

    // Each group has several indexes on each partition, and most stay empty.
    private static final @Nullable RunChunk[] NO_CHUNKS = {};
    private static final long[] NONE = {};

    private @Nullable RunChunk[] chunks = NO_CHUNKS;

    /** The first offset of each chunk. */
    private long[] lows = NONE;

    /** The earliest redelivery time in each chunk, or {@link #UNKNOWN}. */
    private long[] earliest = NONE;

    /**
     * The earliest redelivery time in each chunk that was in the future at the last query, or
     * {@link #UNKNOWN}.
     */
    private long[] upcoming = NONE;

    private int used;

    /** The number of chunks at the front in which no message is due before {@link #idleUntilMs}. */
    private int idleChunks;

    private long idleUntilMs = Long.MAX_VALUE;
    private long nextUpcomingMs = UNKNOWN;

    int size() {
        return used;
    }

    long firstOffset(int c) {
        return lows[c];
    }

    RunChunk get(int c) {
        RunChunk chunk = chunks[c];
        if (chunk == null) {
            throw new IndexOutOfBoundsException(c);
        }
        return chunk;
    }

    /** Returns the chunk that contains an offset or to which it would be added. */
    int indexFor(long offset) {
        if (used > 0 && lows[used - 1] <= offset) {
            return used - 1;
        }
        int found = Arrays.binarySearch(lows, 0, used, offset);
        return found >= 0 ? found : Math.max(0, -found - 2);
    }

    void add(int c, RunChunk chunk) {
        if (used == lows.length) {
            int room = Math.max(2, used * 2);
            chunks = Arrays.copyOf(chunks, room);
            lows = Arrays.copyOf(lows, room);
            earliest = Arrays.copyOf(earliest, room);
            upcoming = Arrays.copyOf(upcoming, room);
        }
        move(c, c + 1, used - c);
        used++;
        chunks[c] = chunk;
        lows[c] = Long.MAX_VALUE;
    }

    void remove(int c) {
        move(c + 1, c, used - c - 1);
        used--;
        chunks[used] = null;
        forgetFrom(c);
    }

    /** Must follow each change of a chunk, and its addition. */
    void touched(int c) {
        lows[c] = get(c).from(0);
        earliest[c] = UNKNOWN;
        upcoming[c] = UNKNOWN;
        forgetFrom(c);
    }

    void clear() {
        Arrays.fill(chunks, null);
        used = 0;
        idleChunks = 0;
        idleUntilMs = Long.MAX_VALUE;
        nextUpcomingMs = UNKNOWN;
    }

    /** See {@link WaitingRuns#due}. */
    OffsetRanges due(long nowMs, long maxOffsets, int maxRanges) {
        OffsetRanges.Builder due = OffsetRanges.builder();
        if (nowMs >= idleUntilMs) {
            idleChunks = 0;
            idleUntilMs = Long.MAX_VALUE;
        }
        int c = idleChunks;
        for (; c < used && earliest(c) > nowMs; c++) {
            idleUntilMs = Math.min(idleUntilMs, earliest(c));
        }
        idleChunks = c;
        for (; c < used && due.count() < maxOffsets; c++) {
            if (earliest(c) <= nowMs && !collect(get(c), nowMs, maxOffsets, maxRanges, due)) {
                break;
            }
        }
        return due.build();
    }

    /** Returns the smallest time of a run above {@code nowMs}, or {@link Long#MAX_VALUE}. */
    long nextTimeAfter(long nowMs) {
        if (nextUpcomingMs == UNKNOWN || nextUpcomingMs <= nowMs) {
            nextUpcomingMs = Long.MAX_VALUE;
            for (int c = 0; c < used; c++) {
                if (upcoming[c] == UNKNOWN || upcoming[c] <= nowMs) {
                    upcoming[c] = get(c).smallestNotBeforeAbove(nowMs);
                }
                nextUpcomingMs = Math.min(nextUpcomingMs, upcoming[c]);
            }
        }
        return nextUpcomingMs;
    }

    private static boolean collect(
            RunChunk chunk, long nowMs, long maxOffsets, int maxRanges, OffsetRanges.Builder due) {
        for (int i = 0; i < chunk.size(); i++) {
            if (chunk.notBefore(i) <= nowMs) {
                if (due.size() >= maxRanges) {
                    return false;
                }
                long room = maxOffsets - due.count();
                long from = chunk.from(i);
                due.add(from, Math.min(chunk.to(i), from + room));
                if (due.count() >= maxOffsets) {
                    return false;
                }
            }
        }
        return true;
    }

    private long earliest(int c) {
        if (earliest[c] == UNKNOWN) {
            earliest[c] = get(c).smallestNotBeforeAbove(-1);
        }
        return earliest[c];
    }

    private void move(int source, int target, int length) {
        System.arraycopy(chunks, source, chunks, target, length);
        System.arraycopy(lows, source, lows, target, length);
        System.arraycopy(earliest, source, earliest, target, length);
        System.arraycopy(upcoming, source, upcoming, target, length);
    }

    private void forgetFrom(int c) {
        nextUpcomingMs = UNKNOWN;
        idleChunks = Math.min(idleChunks, c);
    }
}
