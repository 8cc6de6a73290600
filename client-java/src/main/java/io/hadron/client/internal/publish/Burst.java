package io.hadron.client.internal.publish;

import io.hadron.client.Publisher;

/**
 * Lets Hadron's own modules announce several records. An idle publisher would send the first ones
 * at once, and each further batch costs each replica a sync.
 */
public final class Burst {
    private Burst() {}

    /**
     * Runs code that publishes without waiting, and then starts a flush. Meanwhile, partly filled
     * batches wait for the batch delay.
     */
    public static void run(Publisher publisher, Runnable publishing) {
        Publisher opened = publisher instanceof LazyPublisher lazy ? lazy.open() : publisher;
        ((StreamPublisher) opened).burst(publishing);
    }
}
