package io.hadron.kafka.group.coordinator;

import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.apache.kafka.common.utils.Time;

/** A clock that never jumps, so that a wrong system clock expires no offsets. */
final class SteadyTime implements Time {
    private final long startMs;
    private final long startNanos = System.nanoTime();

    /**
     * @param startMs the cluster's time, since the next coordinator reads this one's timestamps
     */
    SteadyTime(long startMs) {
        this.startMs = startMs;
    }

    @Override
    public long milliseconds() {
        return startMs + TimeUnit.NANOSECONDS.toMillis(nanoseconds() - startNanos);
    }

    @Override
    public long nanoseconds() {
        return System.nanoTime();
    }

    @Override
    public void sleep(long ms) {
        SYSTEM.sleep(ms);
    }

    @Override
    public void waitObject(Object monitor, Supplier<Boolean> condition, long deadlineMs)
            throws InterruptedException {
        SYSTEM.waitObject(monitor, condition, deadlineMs - milliseconds() + SYSTEM.milliseconds());
    }
}
