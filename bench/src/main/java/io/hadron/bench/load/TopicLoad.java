package io.hadron.bench.load;

import java.time.Duration;
import java.util.SplittableRandom;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;
import org.HdrHistogram.Histogram;

/** Measures requests and published messages of 100 bytes, with the same code for every broker. */
public final class TopicLoad {
    private static final int SIZE = 100;

    /** The publisher checks the clock and the window after this many messages. */
    private static final int BURST = 500;

    private static final long PAUSE_NANOS = TimeUnit.MICROSECONDS.toNanos(100);

    /** Messages count as dropped after this much time without an arrival. */
    private static final long SILENCE_NANOS = TimeUnit.SECONDS.toNanos(3);

    private final TopicDriver driver;
    private final String requests = "bench." + UUID.randomUUID().toString().substring(0, 8);
    private final String messages = requests + ".m";
    private final byte[] value = new byte[SIZE];
    private final AtomicLong received = new AtomicLong();

    /** The messages received each second, and the number of those that never arrived. */
    public record Flow(double perSecond, long dropped) {}

    /** Starts the responder and the subscriber. */
    public TopicLoad(TopicDriver driver) {
        this.driver = driver;
        new SplittableRandom(1).nextBytes(value);
        driver.echo(requests);
        driver.subscribe(
                messages,
                size -> {
                    if (size == SIZE) {
                        received.setRelease(received.getPlain() + 1);
                    }
                });
    }

    /** Sends one request at a time, and returns the round trips in nanoseconds. */
    public Histogram request(Duration time) {
        Histogram nanos = new Histogram(3);
        long start = System.nanoTime();
        long now = start;
        do {
            long sent = now;
            if (driver.request(requests, value) != SIZE) {
                throw new IllegalStateException("a reply has the wrong size");
            }
            now = System.nanoTime();
            nanos.recordValue(now - sent);
        } while (now - start < time.toNanos());
        return nanos;
    }

    /**
     * Publishes as fast as the subscriber receives. The clock stops at the last arrival.
     *
     * @param window the number of messages by which the publisher may be ahead
     */
    public Flow publish(Duration time, int window) {
        int burst = Math.min(BURST, window);
        long before = received.get();
        long sent = 0;
        long start = System.nanoTime();
        boolean flowing;
        do {
            for (int i = 0; i < burst; i++) {
                driver.publish(messages, value);
            }
            sent += burst;
            flowing = await(before + sent + burst - window);
        } while (flowing && System.nanoTime() - start < time.toNanos());
        boolean complete = flowing && await(before + sent);
        long nanos = System.nanoTime() - start - (complete ? 0 : SILENCE_NANOS);
        long arrived = received.get() - before;
        return new Flow(arrived * 1e9 / nanos, sent - arrived);
    }

    /** Waits for this total of arrivals. Returns false if the arrivals stop before. */
    private boolean await(long total) {
        long seen = received.get();
        long seenAt = System.nanoTime();
        while (seen < total) {
            LockSupport.parkNanos(PAUSE_NANOS);
            long now = received.get();
            if (now > seen) {
                seen = now;
                seenAt = System.nanoTime();
            } else if (System.nanoTime() - seenAt > SILENCE_NANOS) {
                return false;
            }
        }
        return true;
    }
}
