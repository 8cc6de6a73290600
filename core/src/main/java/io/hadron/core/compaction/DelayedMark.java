package io.hadron.core.compaction;

import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/** Follows a rising offset after a delay: never early, and up to an eighth of the delay late. */
final class DelayedMark {
    private static final int STEPS = 8;
    private static final int MOST_SAMPLES = 2 * STEPS;

    private record Sample(long offset, long steadyMs, long wallMs) {}

    private final List<Sample> waiting = new ArrayList<>(0);
    private long value;

    /** Until this steady time, new offsets join the last sample. */
    private long joinsUntilMs = Long.MIN_VALUE;

    long value() {
        return value;
    }

    void follow(long offset, Duration delay, ClockReading now) {
        long wallMs = now.ago().applyAsLong(0);
        if (wallMs == Long.MIN_VALUE) {
            return;
        }
        // A time in the future came from a wrong clock, and could hold the mark for years.
        waiting.replaceAll(
                old -> old.wallMs <= wallMs ? old : new Sample(old.offset, old.steadyMs, wallMs));
        long delayMs = delay.toMillis();
        if (offset > (waiting.isEmpty() ? value : waiting.getLast().offset)) {
            joinsUntilMs = Math.min(joinsUntilMs, now.steadyMs() + delayMs / STEPS);
            if (waiting.size() >= MOST_SAMPLES
                    || (!waiting.isEmpty() && now.steadyMs() < joinsUntilMs)) {
                waiting.removeLast();
            } else {
                joinsUntilMs = now.steadyMs() + delayMs / STEPS;
            }
            waiting.add(new Sample(offset, now.steadyMs(), wallMs));
        }
        while (!waiting.isEmpty()
                && waiting.getFirst().steadyMs <= now.steadyMs() - delayMs
                && waiting.getFirst().wallMs <= now.ago().applyAsLong(delayMs)) {
            value = waiting.removeFirst().offset;
        }
    }

    int bytes() {
        return Long.BYTES + 1 + 2 * Long.BYTES * waiting.size();
    }

    void write(ByteBuffer out) {
        out.putLong(value).put((byte) waiting.size());
        waiting.forEach(sample -> out.putLong(sample.offset).putLong(sample.wallMs));
    }

    void read(ByteBuffer in) {
        value = in.getLong();
        for (int left = in.get(); left > 0; left--) {
            waiting.add(new Sample(in.getLong(), Long.MIN_VALUE, in.getLong()));
        }
    }
}
