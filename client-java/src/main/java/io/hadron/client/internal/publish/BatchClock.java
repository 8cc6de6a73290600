package io.hadron.client.internal.publish;

/**
 * Decides when a partly filled batch is sent.
 *
 * <p>If no earlier batch is unacknowledged, the batch is sent as soon as {@link SendPace} allows.
 * Otherwise the new batch waits for that answer. No record waits longer than {@code delayNanos}.
 */
record BatchClock(long delayNanos) {
    /**
     * Returns the nanoseconds until the batch must be sent; zero or less = now.
     *
     * @param openedNanos time at which the batch got its first record
     * @param idle whether no earlier batch is unacknowledged
     * @param notBeforeNanos end of the gap after the last batch that was not full
     */
    long untilDue(long nowNanos, long openedNanos, boolean idle, long notBeforeNanos) {
        long byDelay = delayNanos - (nowNanos - openedNanos);
        return idle ? Math.min(byDelay, notBeforeNanos - nowNanos) : byDelay;
    }
}
