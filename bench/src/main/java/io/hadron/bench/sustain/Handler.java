package io.hadron.bench.sustain;

import io.hadron.bench.load.Arrival;
import io.hadron.bench.load.Payload;
import io.hadron.bench.load.Receiver;
import io.hadron.bench.load.SequenceCheck;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;

/** A consumer on its own thread. It times each record from when the record was due. */
final class Handler implements AutoCloseable {
    private static final Duration POLL = Duration.ofMillis(250);
    private static final long LOOK_NANOS = TimeUnit.MILLISECONDS.toNanos(2);

    private final Meter meter;
    private final AtomicLong sent;
    private final SequenceCheck check = new SequenceCheck(Integer.MAX_VALUE);

    private final CompletableFuture<?> ended;
    private volatile boolean closing;

    Handler(Receiver receiver, Meter meter, AtomicLong sent) {
        this.meter = meter;
        this.sent = sent;
        ended =
                CompletableFuture.runAsync(
                                () -> receive(receiver),
                                Thread.ofPlatform().name("bench-handler").daemon()::start)
                        .whenComplete((_, error) -> meter.fail(error));
    }

    private void receive(Receiver receiver) {
        try (receiver) {
            while (!closing) {
                receiver.poll(this::accept, POLL);
            }
            receiver.settle();
        }
    }

    private synchronized void accept(int partition, long offset, ByteBuffer value) {
        long taken = System.nanoTime() - Payload.sendNanos(value);
        long sequence = Payload.sequence(value);
        if (sequence < 0 || sequence >= sent.get()) {
            throw new IllegalStateException("record " + sequence + " was never sent");
        }
        check.accept(partition, offset, value);
        meter.addTimed(taken);
    }

    /** Waits until this many records have arrived. */
    void await(long records, Duration patience) throws InterruptedException {
        long start = System.nanoTime();
        while (meter.records() < records) {
            if (System.nanoTime() - start > patience.toNanos()) {
                throw new IllegalStateException(
                        "records are missing: only "
                                + meter.records()
                                + " of "
                                + sent
                                + " have arrived");
            }
            meter.await(System.nanoTime() + LOOK_NANOS);
        }
    }

    /** Throws unless each sent record has arrived once. */
    synchronized void verify(boolean ordered) {
        Arrival seen = check.arrival();
        Arrival arrival =
                new Arrival(
                        sent.get(),
                        sent.get() - check.distinct(),
                        seen.duplicates(),
                        ordered ? seen.outOfOrder() : 0,
                        seen.foreign());
        if (!arrival.exact()) {
            throw new IllegalStateException(arrival.toString());
        }
    }

    @Override
    public void close() {
        closing = true;
        ended.join();
    }
}
