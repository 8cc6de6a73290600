package io.hadron.bench.compare;

/** Sleeps without checked exceptions. */
public final class Pause {
    private Pause() {}

    public static void ms(long millis) {
        try {
            Thread.sleep(millis);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException("interrupted", e);
        }
    }
}
