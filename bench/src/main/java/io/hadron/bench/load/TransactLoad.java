package io.hadron.bench.load;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.HdrHistogram.ConcurrentHistogram;
import org.HdrHistogram.Histogram;

/**
 * Several clients, each with one transaction or request at a time. The latency is that of a whole
 * unit of work.
 */
public record TransactLoad(
        LoadSpec spec, LoadDriver driver, Unit unit, int clients, int recordsEach) {
    /** The units of work; see {@link Transactor}. */
    public enum Unit {
        MOVE,
        COMMIT,
        PLAIN
    }

    private static final int DIGITS = 3;

    public LoadResult run(Stopwatch watch) throws InterruptedException {
        driver.createStream();
        LoadSpec.Work work = spec.work();
        byte[] value = new Payload(work.payload(), work.recordSize(), 1).value(0, 0);
        Supplier<byte[]> values = () -> value;
        List<Transactor> all = new ArrayList<>();
        try {
            for (int i = 0; i < clients; i++) {
                all.add(driver.transactor(i, clients));
                if (unit == Unit.MOVE) {
                    all.getLast()
                            .prepareMoves(share(work.warmup()) + share(work.records()), values);
                }
            }
            Failures failures = new Failures();
            phase(all, share(work.warmup()), values, failures);
            watch.begin();
            Histogram micros = phase(all, share(work.records()), values, failures);
            return LoadResult.of(
                    watch.end(),
                    micros.getTotalCount() * recordsEach,
                    work.recordSize(),
                    Latency.of(micros),
                    failures);
        } finally {
            all.parallelStream().forEach(Transactor::close);
        }
    }

    private long share(long records) {
        return Math.ceilDiv(records, (long) clients * recordsEach);
    }

    private Histogram phase(
            List<Transactor> all, long units, Supplier<byte[]> values, Failures failures)
            throws InterruptedException {
        Histogram micros = new ConcurrentHistogram(DIGITS);
        List<Thread> threads = new ArrayList<>();
        for (Transactor client : all) {
            threads.add(
                    Thread.ofPlatform()
                            .name("client-" + threads.size())
                            .uncaughtExceptionHandler((_, failure) -> failures.add(failure))
                            .start(() -> work(client, units, values, micros)));
        }
        for (Thread thread : threads) {
            thread.join();
        }
        return micros;
    }

    private void work(Transactor client, long units, Supplier<byte[]> values, Histogram micros) {
        long start = System.nanoTime();
        long deadline = start + spec.work().limit().toNanos();
        for (long done = 0; done < units && start - deadline < 0; done++) {
            switch (unit) {
                case MOVE -> client.move();
                case COMMIT -> client.commit(recordsEach, values);
                case PLAIN -> client.publish(recordsEach, values);
            }
            long end = System.nanoTime();
            micros.recordValue(TimeUnit.NANOSECONDS.toMicros(end - start));
            start = end;
        }
    }
}
