package io.hadron.bench.compare;

import io.hadron.bench.load.HadronDriver;
import io.hadron.bench.load.Pace;
import io.hadron.bench.load.Payload;
import io.hadron.bench.load.PayloadKind;
import io.hadron.bench.load.Sender;
import java.util.concurrent.atomic.LongAdder;

/** A producer in this process that sends until it is closed. */
final class SteadyLoad implements AutoCloseable {
    private static final long SEED = 7;

    private final HadronDriver driver;
    private final Payload payload;
    private final double rate;
    private final LongAdder confirmed = new LongAdder();
    private final Thread thread = Thread.ofPlatform().name("steady-load").unstarted(this::run);
    private volatile boolean closed;

    /** Sends as fast as possible. */
    SteadyLoad(HadronDriver driver, int recordBytes) {
        this(driver, recordBytes, 0);
    }

    /** Offers this many records a second. */
    SteadyLoad(HadronDriver driver, int recordBytes, double rate) {
        this.rate = rate;
        this.driver = driver;
        this.payload = new Payload(PayloadKind.RANDOM, recordBytes, SEED);
    }

    void start() {
        driver.createStream();
        thread.start();
    }

    /** Returns the number of acknowledged records. */
    long confirmed() {
        return confirmed.sum();
    }

    private void run() {
        try (Sender sender = driver.sender()) {
            Pace pace = Pace.of(rate, System.nanoTime());
            for (long i = 0; !closed; i++) {
                pace.await(i);
                sender.send(
                        payload.value(i, 0),
                        failure -> {
                            if (failure == null) {
                                confirmed.increment();
                            }
                        });
            }
        }
    }

    @Override
    public void close() {
        closed = true;
        try {
            thread.join();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
