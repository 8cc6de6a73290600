package io.hadron.core.compaction;

import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/**
 * Follows a rising offset after a delay: never early, and up to an eighth of the delay late. Only
 * the node's running time counts, since a clock that was set ahead looks like a long stop.
 */
final class DelayedMark {
    private static final int STEPS = 8;
    private static final int MOST_SAMPLES = 2 * STEPS;

    /** The most time of a wait that a restart repeats. */
    private static final long MOST_UNSAVED_MS = 10 * 60_000;

    private record Sample(long offset, long sinceMs) {}

    private final List<Sample> waiting = new ArrayList<>(0);
    private long value;

    /** Until this time, new offsets join the last sample. */
    private long joinsUntilMs = Long.MIN_VALUE;

    /** The samples have waited until this time. It moves in steps, since each step is stored. */
    private long waitedUntilMs;

    /** True while the samples have times from the clock of an earlier process. */
    private boolean restored;

    long value() {
        return value;
    }

    /**
     * @param nowMs from a clock that never jumps
     */
    void follow(long offset, Duration delay, long nowMs) {
        if (restored) {
            resume(nowMs);
        }
        long delayMs = delay.toMillis();
        long stepMs = delayMs / STEPS;
        if (offset > (waiting.isEmpty() ? value : waiting.getLast().offset)) {
            joinsUntilMs = Math.min(joinsUntilMs, nowMs + stepMs);
            if (waiting.size() >= MOST_SAMPLES || (!waiting.isEmpty() && nowMs < joinsUntilMs)) {
                waiting.removeLast();
            } else {
                joinsUntilMs = nowMs + stepMs;
            }
            waiting.add(new Sample(offset, nowMs));
            waitedUntilMs = nowMs;
        } else if (nowMs - waitedUntilMs >= Math.min(stepMs, MOST_UNSAVED_MS)) {
            waitedUntilMs = nowMs;
        }
        while (!waiting.isEmpty() && waiting.getFirst().sinceMs <= nowMs - delayMs) {
            value = waiting.removeFirst().offset;
        }
    }

    private void resume(long nowMs) {
        long shiftMs = nowMs - waitedUntilMs;
        waiting.replaceAll(old -> new Sample(old.offset, old.sinceMs + shiftMs));
        waitedUntilMs = nowMs;
        restored = false;
    }

    /** A last sample that repeats its predecessor's offset holds {@link #waitedUntilMs}. */
    private List<Sample> stored() {
        if (waiting.isEmpty() || waiting.getLast().sinceMs == waitedUntilMs) {
            return waiting;
        }
        List<Sample> all = new ArrayList<>(waiting);
        all.add(new Sample(waiting.getLast().offset, waitedUntilMs));
        return all;
    }

    int bytes() {
        return Long.BYTES + 1 + 2 * Long.BYTES * stored().size();
    }

    void write(ByteBuffer out) {
        List<Sample> samples = stored();
        out.putLong(value).put((byte) samples.size());
        samples.forEach(sample -> out.putLong(sample.offset).putLong(sample.sinceMs));
    }

    void read(ByteBuffer in) {
        value = in.getLong();
        for (int left = in.get(); left > 0; left--) {
            Sample sample = new Sample(in.getLong(), in.getLong());
            if (waiting.isEmpty() || waiting.getLast().offset < sample.offset) {
                waiting.add(sample);
            }
            waitedUntilMs = sample.sinceMs;
        }
        restored = true;
    }
}
