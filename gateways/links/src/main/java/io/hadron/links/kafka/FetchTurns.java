package io.hadron.links.kafka;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SequencedMap;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.common.TopicPartition;
import org.jspecify.annotations.Nullable;

/**
 * Chooses the partitions of each request to one broker, and bounds the bytes that wait for their
 * commit. Thread-safe.
 */
final class FetchTurns {
    /** Quiet partitions are asked this often, so that they do not burden the busy ones' fetches. */
    private static final int SWEEP_MS = 400;

    private static final int FULL_MS = 1_500;
    private static final int BRIEF_MS = 10;
    private static final int LARGEST_FETCH = 8 << 20;

    enum Kind {
        CHECK,
        FETCH,
        /** The window is full, and the status still needs the source's ends. */
        ENDS
    }

    /** The partitions of one request, in their order. */
    record Turn(Kind kind, List<KafkaCursor> cursors, int bytes, int waitMs) {}

    /** The uncommitted bytes of each cursor. The one that has waited longest comes first. */
    private final SequencedMap<KafkaCursor, Long> held = new LinkedHashMap<>();

    private long heldBytes;
    private int windowBytes;
    private long sweptMs = nowMs();
    private boolean served;

    static long nowMs() {
        return TimeUnit.NANOSECONDS.toMillis(System.nanoTime());
    }

    /** Returns true if the caller must start a thread that takes the turns. */
    synchronized boolean add(KafkaCursor cursor, int window) {
        held.put(cursor, 0L);
        windowBytes = window;
        notifyAll();
        boolean idle = !served;
        served = true;
        return idle;
    }

    /** Frees the cursor's bytes. Returns true if it was the last one. */
    synchronized boolean remove(KafkaCursor cursor) {
        Long bytes = held.remove(cursor);
        heldBytes -= bytes == null ? 0 : bytes;
        notifyAll();
        return bytes != null && held.isEmpty();
    }

    synchronized List<KafkaCursor> all() {
        return List.copyOf(held.keySet());
    }

    /** Counts bytes, and sends the cursor to the back. The result returns the bytes. */
    synchronized Runnable hold(KafkaCursor cursor, int bytes) {
        Long before = held.get(cursor);
        if (before == null || bytes == 0) {
            return () -> {};
        }
        held.putLast(cursor, before + bytes);
        heldBytes += bytes;
        return () -> release(cursor, bytes);
    }

    private synchronized void release(KafkaCursor cursor, int bytes) {
        if (held.computeIfPresent(cursor, (_, before) -> before - bytes) != null) {
            heldBytes -= bytes;
            notifyAll();
        }
    }

    /** Waits for room. Returns null when no cursor is left: the thread must end then. */
    synchronized @Nullable Turn next() throws InterruptedException {
        long begunMs = nowMs();
        while (!held.isEmpty()) {
            // An answer and its converted batches are in memory together.
            int bytes = Math.min(LARGEST_FETCH, windowBytes / 4);
            Turn turn = heldBytes + 2L * bytes <= windowBytes ? choose(bytes) : null;
            if (turn != null) {
                return turn;
            }
            if (nowMs() - begunMs >= FULL_MS) {
                return new Turn(Kind.ENDS, all(), 0, 0);
            }
            wait(SWEEP_MS);
        }
        served = false;
        return null;
    }

    private @Nullable Turn choose(int bytes) {
        long now = nowMs();
        boolean checks = held.keySet().stream().anyMatch(cursor -> !cursor.isChecked());
        boolean sweeps =
                now - sweptMs >= SWEEP_MS
                        || held.keySet().stream().allMatch(cursor -> cursor.isQuiet(now));
        Map<TopicPartition, KafkaCursor> chosen = new LinkedHashMap<>();
        List<KafkaCursor> twins = new ArrayList<>();
        boolean othersWait = false;
        for (Map.Entry<KafkaCursor, Long> each : held.entrySet()) {
            KafkaCursor cursor = each.getKey();
            if (checks ? cursor.isChecked() : !sweeps && cursor.isQuiet(now)) {
                continue;
            }
            // A partition that cannot commit leaves room for the others.
            if (!checks && each.getValue() >= bytes) {
                othersWait = true;
            } else if (chosen.putIfAbsent(cursor.partition.key(), cursor) != null) {
                twins.add(cursor);
            }
        }
        // A request names a partition once, so two mirrors of one topic alternate.
        twins.reversed()
                .forEach(twin -> held.putFirst(twin, Objects.requireNonNull(held.get(twin))));
        if (sweeps && !checks && twins.isEmpty()) {
            sweptMs = now;
        }
        othersWait |= twins.stream().anyMatch(twin -> !twin.isQuiet(now));
        long restMs = twins.isEmpty() ? sweptMs + SWEEP_MS - now : SWEEP_MS / 2;
        int waitMs = othersWait ? BRIEF_MS : Math.clamp(restMs, BRIEF_MS, SWEEP_MS);
        return chosen.isEmpty()
                ? null
                : new Turn(
                        checks ? Kind.CHECK : Kind.FETCH,
                        List.copyOf(chosen.values()),
                        bytes,
                        waitMs);
    }
}
