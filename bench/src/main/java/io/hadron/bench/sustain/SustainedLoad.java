package io.hadron.bench.sustain;

import io.hadron.bench.load.ConsumeLoad;
import io.hadron.bench.load.IdleConnections;
import io.hadron.bench.load.LoadDriver;
import io.hadron.bench.load.LoadResult;
import io.hadron.bench.load.LoadSpec;
import io.hadron.bench.load.ProduceLoad;
import io.hadron.bench.load.Stopwatch;
import java.time.Duration;
import java.util.function.Consumer;

/** One load on an empty broker. Each kind of load throws if a record fails or does not arrive. */
public final class SustainedLoad {
    private static final double NANOS = 1e9;

    private final LoadSpec spec;
    private final LoadDriver driver;
    private final long nanos;
    private final Runnable onBegin;
    private final Consumer<Slice> onSlice;
    private final Meter meter = new Meter();

    /**
     * Creates a load.
     *
     * @param onBegin called after the preparations; the time starts when the call returns
     */
    public SustainedLoad(
            LoadSpec spec,
            LoadDriver driver,
            Duration length,
            Runnable onBegin,
            Consumer<Slice> onSlice) {
        this.spec = spec;
        this.driver = driver;
        this.nanos = length.toNanos();
        this.onBegin = onBegin;
        this.onSlice = onSlice;
    }

    /**
     * Publishes at full speed, or one record at a time.
     *
     * @param retainedBytes retention of each partition; 0 = none
     */
    public void produce(int retainedBytes) throws InterruptedException {
        flow(spec.work().oneByOne() ? Shape.SINGLE : Shape.BULK, retainedBytes, 0);
    }

    /**
     * Publishes at a fixed rate to a member of a group. Latency counts from when a record was due.
     */
    public void handle() throws InterruptedException {
        flow(Shape.HANDLED, 0, spec.work().rate());
    }

    private void flow(Shape shape, int retainedBytes, double rate) throws InterruptedException {
        try (Flow flow = new Flow(spec, driver, shape, retainedBytes, Flow.PATIENCE)) {
            // The first record shows that the clients are ready.
            flow.run(Turn.fill(1));
            onBegin.run();
            for (int slice = 0; slice < Slice.ALL; slice++) {
                onSlice.accept(
                        flow.run(Turn.of(Turn.Mode.COUNTED, rate, nanos / NANOS / Slice.ALL)));
            }
            flow.verify();
        }
    }

    /**
     * Fills the stream, and reads it with one new group after the other. A slice has whole passes,
     * without the time to join and leave.
     */
    public void consume() {
        Stopwatch watch = new Stopwatch(Stopwatch.Marks.none());
        requireSound(new ProduceLoad(spec, driver, false).run(watch));
        long start = begin();
        int passes = 0;
        for (int slice = 1; slice <= Slice.ALL; slice++) {
            double seconds = 0;
            do {
                String group = "pass-" + ++passes;
                LoadResult pass = new ConsumeLoad(withGroup(group), driver).run(watch);
                requireSound(pass);
                driver.dropGroup(group);
                meter.add(pass.count());
                seconds += pass.seconds();
            } while (System.nanoTime() - start < nanos * slice / Slice.ALL);
            onSlice.accept(meter.cut(seconds));
        }
    }

    private LoadSpec withGroup(String group) {
        LoadSpec.Consumption given = spec.consumption();
        return new LoadSpec(
                spec.target(),
                spec.work(),
                spec.batching(),
                new LoadSpec.Consumption(given.ack(), group, given.inFlight(), given.poll()));
    }

    private static void requireSound(LoadResult result) {
        if (!result.sound()) {
            throw new IllegalStateException("the load failed: " + result);
        }
    }

    /** Keeps connections open without work. */
    public void idle(int connections) throws InterruptedException {
        driver.createStream();
        try (IdleConnections idle = IdleConnections.open(driver.idleClient(), connections)) {
            watch(begin());

            idle.check();
        }
    }

    private long begin() {
        onBegin.run();
        return System.nanoTime();
    }

    private void watch(long start) throws InterruptedException {
        long before = start;
        for (int slice = 1; slice <= Slice.ALL; slice++) {
            meter.await(start + nanos * slice / Slice.ALL);
            long now = System.nanoTime();
            onSlice.accept(meter.cut((now - before) / NANOS));
            before = now;
        }
    }
}
