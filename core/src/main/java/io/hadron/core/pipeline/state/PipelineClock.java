package io.hadron.core.pipeline.state;

import io.hadron.core.machine.ByteReader;
import io.hadron.core.machine.ByteWriter;
import io.hadron.core.pipeline.model.ListCodec;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;

/**
 * Since when a pipeline has run in this cluster under the rules of feature level 20, and its pauses
 * since then. A copy does not include it. Part of the stored format.
 */
public final class PipelineClock {
    private static final int MOST_PAUSES = 64;
    private static final long LASTS = Long.MAX_VALUE;

    private long sinceMs;

    /** The end of each pause, by its begin. */
    private final NavigableMap<Long, Long> pauses = new TreeMap<>();

    /** Returns the time of the upgrade, the promotion or the restore; 0 if none has happened. */
    public long sinceMs() {
        return sinceMs;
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
        out.writeNumber(sinceMs);
        ListCodec.writePairs(out, pauses);
    }

    void read(ByteReader in) {
        sinceMs = in.readNumber();
        pauses.putAll(ListCodec.readPairs(in));
    }
}
