package io.hadron.core.machine;

/**
 * The time of the machine: the driver's clock, shifted so that it is never behind the last time in
 * the log. It never goes back. The driver's clock does not jump either, so it differs from the wall
 * clock once that has been set.
 */
public final class MachineClock {

    private final long shiftMs;
    private final long beganMs;
    private long nowMs;
    private long wallAheadMs;

    public MachineClock(long lastLoggedMs, long driverMs) {
        shiftMs = Math.max(0, lastLoggedMs - driverMs);
        nowMs = driverMs + shiftMs;
        beganMs = nowMs;
    }

    /** Sets how far the wall clock is ahead of the driver's clock; negative if behind. */
    public void wallAhead(long aheadMs) {
        wallAheadMs = aheadMs;
    }

    /** Converts a time of the driver's clock to the wall clock. */
    public long driverToWall(long driverMs) {
        return driverMs + wallAheadMs;
    }

    /** Converts a time of the wall clock to the driver's clock. */
    public long wallToDriver(long wallMs) {
        // The times of publishers may be close to the largest number.
        return wallMs > Long.MAX_VALUE / 2 ? wallMs : wallMs - wallAheadMs;
    }

    /** Converts a time of the machine for reports. Times of earlier leaders stay as they are. */
    public long toWall(long machineMs) {
        return machineMs < beganMs ? machineMs : driverToWall(toDriver(machineMs));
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
