package io.hadron.bench.page;

import io.hadron.bench.compare.Rest;
import io.hadron.bench.disk.BareWriters;
import io.hadron.bench.disk.PageCache;
import io.hadron.bench.sustain.Order;
import io.hadron.bench.sustain.Shape;
import io.hadron.bench.sustain.Turn;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.EnumMap;
import java.util.Map;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Lets the sides of a part take short turns on clusters that are started and warmed once. */
final class Turns implements Campaign.Runner, AutoCloseable {
    private static final Duration SLACK = Duration.ofMinutes(10);

    private static final int BACKLOG_RECORDS = 1 << 20;
    private static final int SMALL_BACKLOG_RECORDS = 1 << 22;
    private static final int LONGEST_READ_SECONDS = 120;

    /** Wakes the partitions and connections that have rested during other turns. */
    private static final double LEAD_IN_SECONDS = 0.3;

    /** The streams of a side in the current load. */
    private record Seat(Lane lane, @Nullable Lane backlog, Instant opened) {}

    private final Workspace workspace;
    private final Plan plan;
    private final Path dir;
    private final Testbed testbed;
    private final BareWriters writers;
    private final Map<Contender, Seat> seats = new EnumMap<>(Contender.class);

    Turns(Path home, Workspace workspace, Plan plan, Part part) {
        this.workspace = workspace;
        this.plan = plan;
        dir = workspace.directory("turns");
        testbed = new Testbed(home, dir, plan, part);
        writers = new BareWriters(dir, plan.size(256 << 20));
    }

    @Override
    public void prepare(Load load, Contender side) {
        if (side == Contender.BARE) {
            writers.prepare();
        } else {
            guarded(load, side, () -> seat(load, side));
        }
    }

    @Override
    public Sample run(Load load, Contender side) {
        return guarded(load, side, () -> side == Contender.BARE ? bare(load) : turn(load, side));
    }

    @Override
    public void finish(Load load, Contender side) {
        Seat seat = seats.remove(side);
        if (seat != null) {
            guarded(
                    load,
                    side,
                    () -> {
                        seat.lane.finish();
                        if (seat.backlog != null) {
                            seat.backlog.finish();
                        }
                        return seat;
                    });
        }
    }

    private <T> T guarded(Load load, Contender side, Supplier<T> work) {
        try {
            return workspace.step(
                    dir, SLACK.plusSeconds(plan.warmUp() + (long) plan.seconds(load)), work);
        } catch (RuntimeException e) {
            seats.remove(side);
            throw e;
        }
    }

    private Seat seat(Load load, Contender side) {
        return seats.computeIfAbsent(side, _ -> open(load, side));
    }

    private Seat open(Load load, Contender side) {
        if (testbed.start(side.host())) {
            WarmUp.run(testbed, load.part, side.host(), plan.warmSeconds(load.part, side.host()));
        }
        // The clock of files is coarse.
        Instant opened = Instant.now().minusSeconds(1);
        Traffic traffic = Traffic.of(load);
        int retained =
                load == Load.FULL ? plan.size(traffic.retainedBytes()) : traffic.retainedBytes();
        Lane lane =
                testbed.open(
                        side, side == Contender.READER ? Shape.READ : traffic.shape(), retained);
        if (load.isBacklog()) {
            lane.run(
                    Turn.fill(
                            plan.size(
                                    load == Load.BACKLOG
                                            ? BACKLOG_RECORDS
                                            : SMALL_BACKLOG_RECORDS)));
            WarmUp.untilCompiled(
                    lane,
                    side,
                    plan.loadWarmSeconds(),
                    seconds -> lane.ask(new Order.Consume(lane.stream(), seconds), seconds));
            Rest.ofDisk();
            return new Seat(lane, null, opened);
        }
        Lane backlog = null;
        if (load == Load.COLD) {
            backlog = testbed.open(side, Shape.BULK, 0);
            backlog.run(Turn.fill(plan.size(BACKLOG_RECORDS)));
        }
        // Retention must run from the first turn on, except where it only bounds the disk.
        long filled =
                load == Load.HEAVY
                        ? 0
                        : (long) Testbed.PARTITIONS * plan.size(traffic.retainedBytes());
        // The first record shows that the member has joined.
        lane.run(Turn.fill(1 + filled / Span.RECORD_BYTES));
        if (load == Load.KEYED) {
            // Each partition must have had a record.
            lane.warm(traffic.rate(), plan.seconds(load));
        }
        WarmUp.untilCompiled(
                lane, side, plan.loadWarmSeconds(), seconds -> lane.warm(traffic.rate(), seconds));
        Rest.ofDisk();
        return new Seat(lane, backlog, opened);
    }

    private Sample bare(Load load) {
        testbed.rest();
        return new Sample(
                Contender.BARE.title,
                Map.of(Detail.BYTES, writers.measure(Duration.ofSeconds(plan.seconds(load)))));
    }

    private Sample turn(Load load, Contender side) {
        Seat seat = seat(load, side);

        if (load == Load.COLD) {
            PageCache.evict(
                    seat.lane.cluster().broker().data(),
                    file -> file.lastModified() >= seat.opened.toEpochMilli());
        }
        testbed.rest();
        int seconds = load == Load.COLD ? LONGEST_READ_SECONDS : plan.seconds(load);
        Order order =
                load.isBacklog()
                        ? new Order.Consume(seat.lane.stream(), seconds)
                        : leadIn(load, seat, seconds);
        Map<Detail, Double> details = testbed.measure(seat.lane, order, seconds).details();
        if (load == Load.SMALL_BACKLOG) {
            details.keySet().removeAll(Detail.OF_PAYLOAD);
        }
        details.put(Detail.WARM_UP, plan.warmSeconds(load.part, side.host()));
        return new Sample(seat.lane.cluster().name(), details);
    }

    /** Wakes the side, and returns the order for its turn. */
    private static Order leadIn(Load load, Seat seat, int seconds) {
        if (load == Load.HANDLED || load == Load.MEDIUM || load == Load.HEAVY) {
            seat.lane.recyclePages();
        }
        double rate = Traffic.of(load).rate();
        seat.lane.warm(rate, LEAD_IN_SECONDS);
        Turn turn = Turn.of(Turn.Mode.COUNTED, rate, seconds);
        return seat.backlog == null
                ? new Order.Send(seat.lane.stream(), turn)
                : new Order.CatchUp(seat.lane.stream(), turn, seat.backlog.stream());
    }

    @Override
    public void close() {
        workspace.clean(dir);
    }
}
