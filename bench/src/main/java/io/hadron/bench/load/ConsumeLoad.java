package io.hadron.bench.load;

import java.nio.ByteBuffer;
import java.time.Duration;

/**
 * Consumes an existing stream with a consumer group. Measures the time from the first record to the
 * last durable acknowledgement, without the time to join the group.
 */
public final class ConsumeLoad {
    private static final Duration POLL = Duration.ofMillis(200);

    private final LoadSpec spec;
    private final LoadDriver driver;

    public ConsumeLoad(LoadSpec spec, LoadDriver driver) {
        this.spec = spec;
        this.driver = driver;
    }

    /** Runs the load. The warm-up uses another consumer group. */
    public LoadResult run(Stopwatch watch) {
        String group = spec.consumption().group();
        if (spec.work().warmup() > 0) {
            Intake warm = new Intake(0, spec.work().warmup());
            String warmGroup = group + "-warm-up";
            consume(warmGroup, warm, new Stopwatch(Stopwatch.Marks.none()));
            driver.dropGroup(warmGroup);
        }
        Intake intake = new Intake(spec.work().records(), 0);
        Stopwatch.Span span = consume(group, intake, watch);
        Failures failures = new Failures();
        StoredAcks.check(driver, group).ifPresent(failures::add);
        LoadResult result =
                LoadResult.of(
                        span,
                        intake.count,
                        spec.work().recordSize(),
                        new Latency(0, 0, 0, 0, 0),
                        failures);
        return result.with(intake.check.arrival());
    }

    private Stopwatch.Span consume(String group, Intake intake, Stopwatch watch) {
        try (Receiver receiver = driver.groupReceiver(group)) {
            awaitFirst(receiver, intake, watch);
            long end = intake.firstNanos + spec.work().limit().toNanos();
            while (!intake.complete() && System.nanoTime() - end < 0) {
                receiver.poll(intake, POLL);
            }
            receiver.settle();
            return watch.end(System.nanoTime(), intake.firstNanos);
        }
    }

    private void awaitFirst(Receiver receiver, Intake intake, Stopwatch watch) {
        long start = watch.begin();
        long end = start + spec.work().limit().toNanos();
        while (intake.count == 0 && System.nanoTime() - end < 0) {
            receiver.poll(intake, POLL);
        }
        if (intake.count == 0) {
            intake.firstNanos = start;
        }
    }

    private static final class Intake implements RecordSink {
        private final SequenceCheck check;
        private final long atLeast;
        private long count;
        private long firstNanos;

        /** Waits for all expected records, and for at least this many in total. */
        Intake(long expected, long atLeast) {
            check = new SequenceCheck(expected);
            this.atLeast = atLeast;
        }

        boolean complete() {
            return count >= atLeast && check.complete();
        }

        @Override
        public void accept(int partition, long offset, ByteBuffer value) {
            if (count == 0) {
                firstNanos = System.nanoTime();
            }
            count++;
            check.accept(partition, offset, value);
        }
    }
}
