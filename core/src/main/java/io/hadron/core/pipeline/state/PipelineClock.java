package io.hadron.core.pipeline.state;

import io.hadron.core.machine.ByteReader;
import io.hadron.core.machine.ByteWriter;
import io.hadron.core.pipeline.model.ListCodec;
import io.hadron.core.pipeline.model.PipelineEntry.HoldChanged;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;

/**
 * Since when a pipeline has run in this cluster under the rules of feature level 20, its pauses
 * since then, and its {@linkplain HoldChanged hold}. A copy does not include it. Part of the stored
 * format.
 */
public final class PipelineClock {
    private static final int MOST_PAUSES = 64;
    private static final long LASTS = Long.MAX_VALUE;

    private long sinceMs;

    /** The wall time at which the hold has ended; 0 = there was none. */
    private long heldToMs;

    private long lossId;

    /** The end of each pause, by its begin. */
    private final NavigableMap<Long, Long> pauses = new TreeMap<>();

    /** Returns the time of the upgrade, the promotion or the restore; 0 if none has happened. */
    public long sinceMs() {
        return sinceMs;
    }

    /** Tells whether the pipeline waits for its first resume after a loss. */
    public boolean isHeld() {
        return heldToMs == LASTS;
    }

    /** Returns the id of the last forced recovery that has begun a hold; 0 if none has. */
    public long lossId() {
        return lossId;
    }

    /** Tells whether a wall time has passed before the end of the hold. */
    boolean hasMissed(long wallMs) {
        return heldToMs > 0 && wallMs <= heldToMs;
    }

    /** Tells whether a hold has ended at or after a time of the machine. */
    boolean wasHeldAfter(long atMs) {
        return heldToMs > 0 && atMs <= sinceMs;
    }

    /** Returns the time from which something ages. What has passed a hold ages from its end. */
    public long agesFrom(long atMs) {
        return heldToMs == 0 ? atMs : Math.max(atMs, sinceMs);
    }

    /** Returns the part of a period in which the pipeline has run. */
    public long runningMs(long fromMs, long toMs) {
        long beginMs = Math.max(fromMs, sinceMs);
        long runningMs = toMs - beginMs;
        for (Map.Entry<Long, Long> pause : pauses.entrySet()) {
            runningMs -=
                    Math.max(
                            0,
                            Math.min(pause.getValue(), toMs) - Math.max(pause.getKey(), beginMs));
        }
        return runningMs;
    }

    void hold(HoldChanged entry, long wallAheadMs) {
        heldToMs = entry.held() ? LASTS : Math.max(1, entry.atMs() + wallAheadMs);
        lossId = Math.max(lossId, entry.lossId());
        restart(entry.held(), entry.atMs());
    }

    void restart(boolean paused, long atMs) {
        sinceMs = atMs;
        pauses.clear();
        note(paused, atMs);
    }

    void note(boolean paused, long atMs) {
        boolean lasts = !pauses.isEmpty() && pauses.lastEntry().getValue() == LASTS;
        if (paused && !lasts) {
            pauses.put(atMs, LASTS);
        } else if (!paused && lasts) {
            pauses.put(pauses.lastKey(), atMs);
        }
        if (pauses.size() > MOST_PAUSES) {
            // The two oldest become one, so that a limit ends late rather than early.
            long beginMs = pauses.pollFirstEntry().getKey();
            pauses.put(beginMs, pauses.pollFirstEntry().getValue());
        }
    }

    void write(ByteWriter out) {
        out.writeNumber(heldToMs);
        if (heldToMs > 0) {
            out.writeNumber(lossId);
        }
        out.writeNumber(sinceMs);
        ListCodec.writePairs(out, pauses);
    }

    void read(ByteReader in) {
        heldToMs = in.readNumber();
        lossId = heldToMs > 0 ? in.readNumber() : 0;
        sinceMs = in.readNumber();
        pauses.putAll(ListCodec.readPairs(in));
    }
}
