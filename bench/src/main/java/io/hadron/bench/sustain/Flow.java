package io.hadron.bench.sustain;

import io.hadron.bench.load.Completion;
import io.hadron.bench.load.Latency;
import io.hadron.bench.load.LoadDriver;
import io.hadron.bench.load.LoadSpec;
import io.hadron.bench.load.Pace;
import io.hadron.bench.load.Payload;
import io.hadron.bench.load.Receiver;
import io.hadron.bench.load.Sender;
import io.hadron.bench.load.SequenceCheck;
import io.hadron.bench.load.StoredAcks;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/**
 * A new stream with its clients, which stay connected between turns. Throws if a record fails or
 * does not arrive.
 */
final class Flow implements AutoCloseable {
    static final Duration PATIENCE = Duration.ofSeconds(60);

    private static final long SEED = 20_260_617;
    private static final int TIMED_AT_FULL_SPEED = 64;
    private static final int WARM_BACKLOG = 4_000;
    private static final double NANOS = 1e9;

    private final LoadSpec spec;
    private final LoadDriver driver;
    private final Shape shape;
    private final int retainedBytes;
    private final Duration patience;
    private final Payload payload;
    private final Meter meter = new Meter();
    private final AtomicLong sent = new AtomicLong();
    private final Offsets offsets;
    private final Sender sender;
    private final @Nullable Handler handler;
    private int groups;

    /**
     * Creates the stream, and connects.
     *
     * @param retainedBytes retention of each partition; 0 = none
     * @param patience the time after which a record counts as missing
     */
    Flow(LoadSpec spec, LoadDriver driver, Shape shape, int retainedBytes, Duration patience) {
        this.spec = spec;
        this.driver = driver;
        this.shape = shape;
        this.retainedBytes = retainedBytes;
        this.patience = patience;
        payload = new Payload(spec.work().payload(), spec.work().recordSize(), SEED);
        offsets = new Offsets(spec.target().partitions());
        if (retainedBytes > 0) {
            driver.createBoundedStream(retainedBytes);
        } else {
            driver.createStream();
        }
        sender = shape == Shape.KEYED ? driver.keyedSender() : driver.sender();
        handler =
                shape.hasHandler()
                        ? new Handler(
                                shape == Shape.READ
                                        ? driver.reader()
                                        : driver.handlerReceiver(spec.consumption().group()),
                                meter,
                                sent)
                        : null;
    }

    Slice run(Turn turn) throws InterruptedException {
        return run(turn, () -> false);
    }

    /** Runs a turn, which ends early when {@code over} says so. */
    Slice run(Turn turn, BooleanSupplier over) throws InterruptedException {
        long start = System.nanoTime();
        send(turn, start, over);
        sender.flush();
        if (handler != null) {
            handler.await(sent.get(), patience);
            // A share group promises no order.
            handler.verify(shape != Shape.SHARED);
        }
        long end = System.nanoTime();
        meter.await(end);
        double seconds = (end - start) / NANOS;
        return turn.mode() == Turn.Mode.WARM ? meter.skip(seconds) : meter.cut(seconds);
    }

    private void send(Turn turn, long start, BooleanSupplier over) throws InterruptedException {
        Pace pace = Pace.of(turn.rate(), start);
        boolean warm = turn.mode() == Turn.Mode.WARM;
        Completion untimed = handler == null ? new Ack(meter, offsets, 0) : meter::fail;
        for (long i = 0; i < turn.records() && !meter.hasFailed(); i++) {
            long due = pace.await(i);
            if (i > 0
                    && (over.getAsBoolean()
                            || (warm ? System.nanoTime() : due) - start
                                    > (long) (turn.seconds() * NANOS))) {
                return;
            }
            boolean timed =
                    shape == Shape.SINGLE || (shape.isBulk() && i % TIMED_AT_FULL_SPEED == 0);
            sender.send(
                    payload.value(sent.getAndIncrement(), due),
                    timed ? new Ack(meter, offsets, due) : untimed);
            if (shape == Shape.SINGLE) {
                sender.flush();
            } else if (warm && handler != null) {
                handler.await(sent.get() - WARM_BACKLOG, patience);
            }
        }
    }

    /**
     * Reads and checks the whole stream. Returns the records a second.
     *
     * @param atEnd runs before the reader closes, which can take half a second
     */
    double readAll(Runnable atEnd) {
        try (Receiver reader = driver.reader()) {
            long start = System.nanoTime();
            SequenceCheck check = new SequenceCheck(sent.get());
            long end = drain(reader, check, sent.get());
            atEnd.run();
            requireExact(check);
            return sent.get() * NANOS / (end - start);
        }
    }

    /**
     * Lets one new group after the other consume the whole stream, until that has taken this long.
     * A group is timed from the end of its first poll, since the time to join is not in question.
     */
    Slice consumeAll(double seconds) {
        long records = 0;
        long nanos = 0;
        do {
            String group = spec.consumption().group() + "-" + ++groups;
            SequenceCheck check = new SequenceCheck(sent.get());
            try (Receiver member = driver.handlerReceiver(group)) {
                long start = drain(member, check, 1);
                records += sent.get() - check.distinct();
                nanos += drain(member, check, sent.get()) - start;
                member.settle();
            }
            requireExact(check);
            requireAcks(group);
            driver.dropGroup(group);
        } while (nanos < (long) (seconds * NANOS));
        Latency untimed = new Latency(0, 0, 0, 0, 0);
        return new Slice(records, nanos / NANOS, untimed, untimed);
    }

    /** Polls until this many records have arrived, or no more come. Returns when the last came. */
    private long drain(Receiver receiver, SequenceCheck check, long records) {
        long progress = System.nanoTime();
        while (check.distinct() < records && System.nanoTime() - progress < patience.toNanos()) {
            if (receiver.poll(check, Duration.ofSeconds(1)) > 0) {
                progress = System.nanoTime();
            }
        }
        return progress;
    }

    private static void requireExact(SequenceCheck check) {
        if (!check.arrival().exact()) {
            throw new IllegalStateException("read back: " + check.arrival());
        }
    }

    private void requireAcks(String group) {
        StoredAcks.check(driver, group)
                .ifPresent(failure -> {
                    throw failure;
                });
    }

    /**
     * Checks what the broker has stored: the acks of the handler, or else the records. No turn may
     * follow.
     */
    void verify() {
        if (handler != null) {
            handler.close();
            handler.verify(shape != Shape.SHARED);
            if (shape != Shape.READ) {
                requireAcks(spec.consumption().group());
            }
        } else {
            // Half, since the size of a partition includes the headers of records and batches.
            long retained =
                    retainedBytes > 0
                            ? retainedBytes / 2 / spec.work().recordSize()
                            : Long.MAX_VALUE;
            new RetainedCheck(sent.get(), offsets, retained).run(driver::reader);
        }
    }

    @Override
    public void close() {
        try (sender) {
            if (handler != null) {
                handler.close();
            }
        }
    }
}
