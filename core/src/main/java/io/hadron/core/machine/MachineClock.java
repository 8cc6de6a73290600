package io.hadron.core.machine;

/**
 * The time of the machine: the driver's clock, shifted so that it is never behind the last time in
 * the log. It never goes back.
 */
public final class MachineClock {

    private final long shiftMs;
    private long nowMs;

    public MachineClock(long lastLoggedMs, long driverMs) {
        shiftMs = Math.max(0, lastLoggedMs - driverMs);
        nowMs = driverMs + shiftMs;
    }

    /**
     * Updates the time from the driver's clock.
     *
     * @return the machine's time
     */
    public long advance(long driverMs) {
        nowMs = Math.max(nowMs, driverMs + shiftMs);
        return nowMs;
    }

    public long nowMs() {
        return nowMs;
    }

    /** Converts a time of the machine to the driver's clock. */
    public long toDriver(long machineMs) {
        return machineMs == Long.MAX_VALUE ? Long.MAX_VALUE : machineMs - shiftMs;
    }
}
