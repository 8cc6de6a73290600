package io.hadron.bench.cost;

import io.hadron.bench.compare.Directories;
import io.hadron.bench.cost.count.Count;
import io.hadron.bench.cost.count.Instruments;
import io.hadron.bench.cost.work.Cluster;
import io.hadron.bench.cost.work.IdleClients;
import io.hadron.bench.cost.work.Protocol;
import io.hadron.bench.cost.work.Scene;
import io.hadron.bench.cost.work.Unit;
import io.hadron.bench.cost.work.Work;
import io.hadron.bench.load.IdleConnections;
import io.hadron.launch.FileTrees;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;

/** Starts nodes, and measures rows on them. */
public final class CostRun implements AutoCloseable {
    private static final int ATTEMPTS = 3;
    private static final int CONNECTIONS = 1_000;

    /** A resting native connection gets a frame at this interval, and answers one in each cycle. */
    private static final Duration BEAT = Duration.ofMillis(12_500);

    private static final int BEATS_IN_CYCLE = 5;
    private static final Duration TIMER_PERIOD = Duration.ofSeconds(5);

    private final Plan plan;
    private final Path dir;
    private final Instruments instruments;
    private final Cluster cluster;
    private final Thread cleanUp = new Thread(this::discard, "cost-clean-up");

    private CostRun(Plan plan, Path dir) throws IOException {
        this.plan = plan;
        this.dir = dir;
        instruments = new Instruments(dir, !plan.brief());
        cluster = new Cluster(dir, instruments);
        Runtime.getRuntime().addShutdownHook(cleanUp);
    }

    static CostRun start(Plan plan) throws IOException, InterruptedException {
        Path dir = Files.createTempDirectory(plan.parent(), "hadron-cost").toRealPath();
        CostRun run = null;
        try {
            run = new CostRun(plan, dir);
            run.cluster.start(plan.nodes(), plan.jvmFlags(run.instruments));
            if (plan.waitsForRest()) {
                run.cluster.nodes().getFirst().awaitRest();
            }
            return run;
        } catch (IOException | InterruptedException | RuntimeException e) {
            if (run != null) {
                run.close();
            }
            Directories.delete(dir);
            throw e;
        }
    }

    /**
     * Returns the counts of a unit on three nodes, on the native path. Prints the reason for each
     * missing count.
     *
     * @param script the launcher {@code hadron} of a clone
     */
    public static Map<Count, Double> counts(Path script, Path dir, Unit unit) {
        try (CostRun run = start(new Plan(script.resolveSibling("."), dir, 3, 7, false))) {
            Map<Count, Double> counts = new EnumMap<>(Count.class);
            run.measure(new Case(unit, Protocol.NATIVE, false))
                    .counts()
                    .forEach((count, figure) -> {
                        if (figure.value() == null) {
                            System.err.println("  no " + count.title() + ": " + figure.missing());
                        } else {
                            counts.put(count, figure.value());
                        }
                    });
            return counts;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException("interrupted", e);
        }
    }

    CostRow measure(Case subject) {
        if (subject.absence() != null) {
            return new CostRow(subject.name(), 0, 0, Map.of(), subject.absence());
        }
        try {
            return subject.unit() == Unit.IDLE ? idle(subject) : busy(subject);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException("interrupted", e);
        } catch (Exception e) {
            throw new IllegalStateException(subject.name() + " has failed: " + e, e);
        }
    }

    private CostRow busy(Case subject) throws Exception {
        for (int attempt = 0; attempt < ATTEMPTS; attempt++) {
            Scene scene = new Scene(cluster);
            try (AutoCloseable _ = scene::close) {
                Work work = scene.open(subject.unit(), subject.protocol(), subject.tls());
                for (int i = 0; i < plan.warmUnits(); i++) {
                    work.next();
                    work.finish();
                }
                Meter meter = new Meter(cluster.nodes(), plan.brief());
                List<Slice> load =
                        meter.paced(work, subject.rate(), plan.seconds(), subject.unitsOfSlice());
                List<Slice> rest = meter.watch(plan.restSlices(), plan.restSlice(), 0);
                if (!scene.hasMoved()) {
                    return row(subject, load, rest, meter.lateShare());
                }
            }
        }
        throw new IllegalStateException(
                "the leader has changed in each of " + ATTEMPTS + " attempts");
    }

    private CostRow idle(Case subject) throws Exception {
        Meter meter = new Meter(cluster.nodes(), false);
        List<Slice> load;
        try (IdleConnections connections =
                IdleClients.open(cluster, subject.protocol(), subject.tls(), CONNECTIONS)) {
            Thread.sleep(BEAT);
            load = watchIdle(meter, subject, CONNECTIONS);
            connections.check();
        }
        return row(subject, load, watchIdle(meter, subject, 0), 0);
    }

    /** The node at rest is watched in the same way, so that its rare work cancels out. */
    private static List<Slice> watchIdle(Meter meter, Case subject, int connections)
            throws Exception {
        // The other paths have no cycle, and a node closes idle HTTP connections after 90 s.
        return subject.protocol() == Protocol.NATIVE
                ? meter.watch(1, BEAT.multipliedBy(BEATS_IN_CYCLE), connections)
                : meter.watch(5, TIMER_PERIOD, connections);
    }

    private CostRow row(Case subject, List<Slice> load, List<Slice> rest, double late) {
        Map<Count, Double> floors = Floor.of(subject, plan.nodes());
        Map<Count, Figure> figures = new EnumMap<>(Count.class);
        for (Count count : Count.values()) {
            int divisor = count.isCopies() ? subject.unit().payloadBytes() : 1;
            String missing =
                    divisor == 0
                            ? "an idle connection has no payload"
                            : instruments.missing().get(count);
            Double floor = floors.get(count);
            if (missing != null) {
                figures.put(count, Figure.lacking(missing, floor));
            } else if (count == Count.ALLOCATED && !plan.brief() && subject.unit() != Unit.IDLE) {
                // Rare work can allocate as much as dozens of units. The baseline keeps the median,
                // since the check compares single seconds with it.
                figures.put(count, Figure.lowest(count, load, rest, floor));
            } else {
                figures.put(count, Figure.of(count, load, rest, divisor, floor));
            }
        }
        return new CostRow(subject.name(), subject.rate(), late, figures, null);
    }

    private void discard() {
        try {
            cluster.close();
            FileTrees.delete(dir);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Override
    public void close() {
        Runtime.getRuntime().removeShutdownHook(cleanUp);
        discard();
    }
}
