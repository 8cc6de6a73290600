package io.hadron.bench.page;

import io.hadron.bench.compare.Child;
import io.hadron.bench.compare.HadronLauncher;
import io.hadron.bench.compare.Launcher;
import io.hadron.bench.compare.ProcessStat;
import io.hadron.bench.sustain.Slice;
import io.hadron.bench.workflow.HadronStarter;
import io.hadron.bench.workflow.WorkflowOrder;
import io.hadron.launch.LocalPorts;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Lets the workflow engines of a part take turns. Servers and workers stay for all its loads. */
final class WorkflowTurns implements Campaign.Runner, AutoCloseable {
    private static final Duration SLACK = Duration.ofMinutes(5);
    private static final double LEAD_IN_SECONDS = 0.3;

    /** The numbers of open workflows that count as full load. A side gets its fastest one. */
    private static final List<Integer> OPEN = List.of(32, 256, 1024);

    /**
     * @param worker null = the starter's process also runs the steps
     */
    private record Seat(Lane lane, @Nullable Child worker) {
        double workerSeconds() {
            return worker == null
                    ? 0
                    : ProcessStat.of(worker.pid()).map(ProcessStat::cpuSeconds).orElse(0.0);
        }

        Slice run(int open, double seconds) {
            return Objects.requireNonNull(
                    lane.ask(new WorkflowOrder(open, seconds), seconds).slice());
        }
    }

    private final Path home;
    private final Workspace workspace;
    private final Plan plan;
    private final Part part;
    private final Path dir;
    private final Testbed testbed;
    private final Map<Contender, Seat> seats = new EnumMap<>(Contender.class);
    private final Map<Contender, Integer> open = new EnumMap<>(Contender.class);
    private int pipelines;

    WorkflowTurns(Path home, Workspace workspace, Plan plan, Part part) {
        this.home = home;
        this.workspace = workspace;
        this.plan = plan;
        this.part = part;
        dir = workspace.directory("workflows");
        testbed = new Testbed(home, dir, plan, part);
    }

    @Override
    public void prepare(Load load, Contender side) {
        guarded(side, () -> warm(load, side));
    }

    @Override
    public Sample run(Load load, Contender side) {
        return guarded(side, () -> turn(load, side));
    }

    @Override
    public void finish(Load load, Contender side) {
        Seat seat = seats.get(side);
        if (seat != null) {
            guarded(side, () -> seat.lane.ask(WorkflowOrder.VERIFY, 0));
        }
    }

    private <T> T guarded(Contender side, Supplier<T> work) {
        try {
            return workspace.step(
                    dir, SLACK.plusSeconds((long) plan.warmUp() + plan.slice()), work);
        } catch (RuntimeException e) {
            Seat failed = seats.remove(side);
            if (failed != null) {
                failed.lane.client().kill();
                if (failed.worker != null) {
                    failed.worker.kill();
                }
            }
            throw e;
        }
    }

    private Seat warm(Load load, Contender side) {
        Seat seat = seats.get(side);
        if (seat == null) {
            seat = connect(side);
            seats.put(side, seat);
            warmUp(seat, side);
        }
        if (load.isAlone()) {
            Seat warm = seat;
            WarmUp.untilCompiled(
                    seat.lane, side, plan.loadWarmSeconds(), seconds -> warm.run(1, seconds));
        }
        return seat;
    }

    /** Mixes single workflows in, so that the compilers discard no code when those are measured. */
    private void warmUp(Seat seat, Contender side) {
        double limit = plan.warmUp() / 3.0;
        // Only a JVM shows its compilers, and Node.js has some too.
        seat.run(OPEN.get(1), limit / 8);
        WarmUp.untilCompiled(
                seat.lane,
                side,
                limit,
                seconds -> {
                    seat.run(1, seconds / 3);
                    seat.run(OPEN.get(1), seconds * 2 / 3);
                });
        double best = 0;
        for (int count : OPEN) {
            Slice slice = seat.run(count, Math.min(1.5, limit / 8));
            double rate = slice.records() / slice.seconds();
            System.err.printf(
                    "  %s with %d open: %s%n", side.title, count, Detail.WORKFLOWS.text(rate));
            if (rate > best) {
                best = rate;
                open.put(side, count);
            }
        }
    }

    private Seat connect(Contender side) {
        testbed.start(side.host());
        Cluster cluster = testbed.cluster(side);
        String name = "p" + ++pipelines;
        Path workerLog = dir.resolve(name + "-worker.log");
        List<String> command = new HadronLauncher(HadronLauncher.script(), "", 1).loadCommand();
        command.remove(Launcher.LOAD_MAIN);
        if (side == Contender.RESTATE) {
            int port = LocalPorts.free();
            Child service = RestatePeer.resolve(home).serve(cluster, port, workerLog);
            return new Seat(
                    starter(cluster, RestatePeer.loadCommand(cluster, command, port), name),
                    service);
        }
        if (side == Contender.DBOS) {
            return new Seat(
                    starter(cluster, DbosPeer.resolve(home).loadCommand(cluster), name), null);
        }
        boolean java = side == Contender.HADRON;
        command.addAll(
                List.of(
                        HadronStarter.class.getName(),
                        cluster.broker().url(),
                        name,
                        Integer.toString(part.nodes()),
                        Boolean.toString(java)));
        Lane lane = starter(cluster, command, name);
        return new Seat(lane, java ? null : python(cluster, name, workerLog));
    }

    /** Starts a load process, and waits until it has declared its workflow. */
    private Lane starter(Cluster cluster, List<String> command, String name) {
        Lane lane =
                new Lane(
                        cluster,
                        Child.start(command, Map.of(), dir.resolve(name + "-starter.log")),
                        name);
        lane.ask(WorkflowOrder.VERIFY, 0);
        return lane;
    }

    private Child python(Cluster cluster, String pipeline, Path log) {
        List<String> command =
                new ArrayList<>(
                        List.of(
                                "python3",
                                home.resolve("bench/python-worker/worker.py").toString(),
                                pipeline));
        cluster.adminPorts().forEach(port -> command.add("http://127.0.0.1:" + port));
        return Child.logged(
                command,
                Map.of("PYTHONPATH", home.resolve("integrations/python/src").toString()),
                log);
    }

    private Sample turn(Load load, Contender side) {
        Seat seat =
                seats.containsKey(side)
                        ? Objects.requireNonNull(seats.get(side))
                        : warm(load, side);
        int count = load.isAlone() ? 1 : Objects.requireNonNull(open.get(side));
        int seconds = plan.seconds(load);
        testbed.rest();
        seat.run(count, LEAD_IN_SECONDS);
        double workerBefore = seat.workerSeconds();
        Testbed.Measured turn =
                testbed.measure(seat.lane, new WorkflowOrder(count, seconds), seconds);
        Map<Detail, Double> details = turn.details();
        details.merge(
                Detail.CLIENT_CPU,
                turn.span().percent(seat.workerSeconds() - workerBefore),
                Double::sum);
        details.put(Detail.WORKFLOWS, Objects.requireNonNull(details.remove(Detail.RATE)));
        details.put(Detail.WORKFLOW_CPU, Objects.requireNonNull(details.remove(Detail.RECORD_CPU)));
        details.put(Detail.OPEN, (double) count);
        details.keySet().removeAll(Detail.OF_PAYLOAD);
        if (side == Contender.DBOS) {
            // These cover only the first process of each server.
            details.keySet()
                    .removeAll(List.of(Detail.MEMORY, Detail.NODE_MEMORY, Detail.DISK_READS));
        }
        return new Sample(seat.lane.cluster().name(), details);
    }

    @Override
    public void close() {
        workspace.clean(dir);
    }
}
