package io.hadron.simulation;

import io.hadron.history.Observation;
import io.hadron.simulation.world.CrashPoint;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Runs many seeds on several threads. Each run uses only one thread, so that it can be replayed
 * exactly.
 */
final class SeedBatch {
    private static final Duration PROGRESS_EVERY = Duration.ofSeconds(10);

    private final SimulationOptions first;
    private final long end;
    private final AtomicLong next;
    private final LongAdder played = new LongAdder();
    private final LongAdder events = new LongAdder();
    private final LongAdder lives = new LongAdder();
    private final LongAdder terms = new LongAdder();
    private final LongAdder records = new LongAdder();
    private final LongAdder joined = new LongAdder();
    private final LongAdder left = new LongAdder();
    private final Set<CrashPoint> crashed = new TreeSet<>();
    private final Set<String> reached = new TreeSet<>();
    private final long began = System.nanoTime();
    private final TreeMap<Long, SimulationResult> bad = new TreeMap<>();
    private final boolean keepsGoing;
    private @Nullable Throwable failure;
    private double seconds;

    private SeedBatch(SimulationOptions first, long seeds, boolean keepsGoing) {
        this.first = first;
        this.keepsGoing = keepsGoing;
        this.next = new AtomicLong(first.seed());
        this.end = first.seed() + seeds;
    }

    /**
     * Runs {@code seeds} seeds, starting with the seed of {@code first}. Stops at the first bad
     * one.
     */
    static SeedBatch run(SimulationOptions first, long seeds, int threads) {
        return run(first, seeds, threads, false, batch -> {});
    }

    /**
     * Like {@link #run(SimulationOptions, long, int)}, but can continue after bad seeds.
     *
     * @param keepsGoing whether to continue after a bad seed
     * @param progress called every few seconds
     */
    static SeedBatch run(
            SimulationOptions first,
            long seeds,
            int threads,
            boolean keepsGoing,
            Consumer<SeedBatch> progress) {
        var batch = new SeedBatch(first, seeds, keepsGoing);
        var workers = new ArrayList<Thread>();
        for (int i = 0; i < threads; i++) {
            workers.add(Thread.ofPlatform().name("seeds-" + i).start(batch::work));
        }
        try {
            for (Thread worker : workers) {
                while (!worker.join(PROGRESS_EVERY)) {
                    progress.accept(batch);
                }
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException("interrupted", e);
        }
        if (batch.failure != null) {
            throw new IllegalStateException("the simulation itself failed", batch.failure);
        }
        batch.seconds = (System.nanoTime() - batch.began) / 1e9;
        return batch;
    }

    private void work() {
        try {
            for (long seed = next.getAndIncrement();
                    seed < end && (keepsGoing || firstBad() == null);
                    seed = next.getAndIncrement()) {
                take(Simulation.run(first.withSeed(seed)));
            }
        } catch (RuntimeException | Error e) {
            fail(e);
        }
    }

    private synchronized void fail(Throwable e) {
        failure = e;
        next.set(end);
    }

    private synchronized void take(SimulationResult result) {
        played.increment();
        events.add(result.figures().events());
        lives.add(result.figures().lives());
        terms.add(result.figures().terms());
        records.add(result.figures().records());
        joined.add(result.figures().joined());
        left.add(result.figures().left());
        crashed.addAll(result.crashed());
        for (Observation observation : result.history()) {
            if (observation instanceof Observation.Reached rare) {
                reached.add(rare.path());
            }
        }
        if (!result.isGood()) {
            bad.put(result.options().seed(), result);
        }
    }

    /** The lowest bad seed found so far, or null. */
    synchronized @Nullable SimulationResult firstBad() {
        return bad.isEmpty() ? null : bad.firstEntry().getValue();
    }

    /** All bad seeds found so far, in ascending order. */
    synchronized List<SimulationResult> allBad() {
        return List.copyOf(bad.values());
    }

    /** The number of completed runs. Lower than requested if a bad seed stopped the batch. */
    long played() {
        return played.sum();
    }

    double perMinute() {
        return played() * 60 / seconds;
    }

    long events() {
        return events.sum();
    }

    long lives() {
        return lives.sum();
    }

    long terms() {
        return terms.sum();
    }

    /** Total number of records in the final reads. */
    long records() {
        return records.sum();
    }

    /** Number of nodes that joined an existing cluster. */
    long joined() {
        return joined.sum();
    }

    /** Number of nodes that left their cluster for good. */
    long left() {
        return left.sum();
    }

    /** The crash points at which a process died. */
    Set<CrashPoint> crashed() {
        return crashed;
    }

    /** The rare paths that any run has reached. */
    Set<String> reached() {
        return reached;
    }

    double seconds() {
        return seconds;
    }
}
