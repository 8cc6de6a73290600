package io.hadron.simulation.tier;

import io.hadron.control.stream.PartitionTier;
import io.hadron.control.stream.StreamController;
import io.hadron.core.cluster.Dormancy;
import io.hadron.core.cluster.planner.TransactionStream;
import io.hadron.core.model.ControlGroup;
import io.hadron.core.tier.TierProblem;
import io.hadron.core.tier.TierStatus;
import io.hadron.simulation.broker.Broker;
import io.hadron.simulation.broker.MemoryCheck;
import io.hadron.simulation.client.Orders;
import io.hadron.simulation.client.SimOrderClient;
import io.hadron.simulation.client.Surroundings;
import io.hadron.simulation.cluster.RunPart;
import io.hadron.simulation.cluster.RunScene;
import io.hadron.simulation.controller.GroupView;
import io.hadron.simulation.controller.TierPlan;
import io.hadron.simulation.controller.TierPlan.Feature;
import io.hadron.simulation.world.Dice;
import io.hadron.simulation.world.Faults;
import io.hadron.simulation.world.SimBucket;
import io.hadron.simulation.world.TierSituation;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** A run whose stream moves its old records to a bucket that fails. */
public final class TierRun implements RunPart {
    private enum Phase {
        FAULTS,
        /** The partition takes records again. */
        WRITING,
        /** All records leave the leader's disk. No client wakes a dormant partition for that. */
        UPLOADING,
        /** A reader gets everything from the first offset on, and the groups finish. */
        READING,
        /** Records expire, and their packs vanish, again without clients. */
        SWEEPING,
        DONE
    }

    private static final int TICK_MS = 50;
    private static final int STUCK_MS = 59_990;
    private static final int CLOSING_MS = 50;
    private static final int CALM_AFTER_MS = 5_000;
    private static final int MANY_ORIGINS = 135;

    private final RunScene scene;
    private final TierPlan plan;
    private final SimBucket bucket;
    private final TierChecker checker;
    private final SimOrderClient writer;
    private final TierReader reader;
    private final TierOperator operator;
    private final @Nullable TierClone clone;
    private Phase phase = Phase.FAULTS;
    private boolean lull;
    private boolean closed;
    private int receipts;
    private long lastTermMs;
    private long calmFromMs = Long.MAX_VALUE;
    private @Nullable TierStatus status;

    public TierRun(
            RunScene scene, Surroundings around, TierPlan plan, Faults faults, int faultyMs) {
        this.scene = scene;
        this.plan = plan;
        this.bucket = scene.cluster.bucket();
        this.checker = new TierChecker(scene, plan, faults.mixture().control().skewMs());
        this.reader = new TierReader(scene, checker);
        this.operator = new TierOperator(scene, plan, checker, reader, faultyMs);
        this.clone =
                plan.has(Feature.CLONE)
                        ? new TierClone(scene, plan, checker.partition, faults)
                        : null;
        Long transactions =
                plan.has(Feature.TRANSACTIONS) ? scene.partition(TransactionStream.NAME) : null;
        this.writer =
                new SimOrderClient(
                        around.forClient(),
                        new Orders(),
                        new SimOrderClient.Targets(checker.partition, null, transactions));
        planFaults(scene.dice);
        scene.repeat(2 * TICK_MS, () -> !closed, this::tick);
    }

    private void planFaults(Dice dice) {
        bucket.degrade(dice.pick(List.of(0.0, 0.03, 0.1, 0.3)), dice.pick(List.of(2, 10, 60)));
        if (plan.has(Feature.OUTAGES)) {
            scene.repeat(
                    4_000,
                    scene::isFaulty,
                    () -> bucket.goAway(dice.between(50, dice.chance(0.3) ? 4_000 : 600)));
        }
        if (plan.has(Feature.DAMAGE)) {
            scene.repeat(800, scene::isFaulty, () -> bucket.damage(dice));
        }
        if (plan.has(Feature.DORMANCY)) {
            scene.repeat(2_000, scene::isFaulty, () -> lull = !lull);
        }
        scene.repeat(8_000, this::exists, () -> scene.isolateLeader(checker.partition));
        scene.repeat(
                1_200,
                scene::isFaulty,
                () -> reader.seek(dice.chance(0.5) ? 0 : dice.between(0, (int) reader.position())));
    }

    private boolean exists() {
        return checker.group() != null;
    }

    private void tick() {
        if (exists()) {
            operator.groups.forEach(TierGroup::check);
        }
        // By then a write has succeeded, and each node that died has started again.
        boolean calm = scene.scheduler.now() > calmFromMs && (phase != Phase.WRITING || !exists());
        boolean ownsTier = clone == null || clone.step(calm);
        if (phase == Phase.FAULTS && isBlindNodeHolding()) {
            scene.reached(TierSituation.BLIND_NODE_KEPT_RECORDS);
        }
        if (phase != Phase.FAULTS
                && phase != Phase.DONE
                && (ownsTier || phase == Phase.WRITING)
                && isPhaseOver()) {
            nextPhase();
        }
        if ((phase == Phase.FAULTS && !lull) || phase == Phase.READING) {
            reader.work();
            operator.groups.forEach(TierGroup::work);
        } else {
            reader.leave();
            operator.groups.forEach(TierGroup::leave);
        }
        if ((phase == Phase.FAULTS && !lull && scene.dice.chance(0.6)) || phase == Phase.WRITING) {
            writer.write();
        }
        if (phase == Phase.WRITING && exists() && lacksOrigins() && writer.receipts() > receipts) {
            receipts = writer.receipts();
            GroupView view = scene.controller().group(checker.partition);
            scene.controller().startTerm(checker.partition, view.term(), view.leader());
            lastTermMs = scene.scheduler.now();
        }
        if (phase == Phase.DONE) {
            scene.useAll();
        }
    }

    private boolean isBlindNodeHolding() {
        return processes()
                .anyMatch(broker ->
                        plan.blinds(broker.node())
                                && Objects.requireNonNull(broker.partitions().tier()).unseen()
                                        != null);
    }

    private boolean lacksOrigins() {
        return plan.has(Feature.MANY_TERMS) && checker.log.origins() < MANY_ORIGINS;
    }

    private void nextPhase() {
        phase =
                switch (phase) {
                    case FAULTS -> Phase.WRITING;
                    case WRITING -> Phase.UPLOADING;
                    case UPLOADING -> Phase.READING;
                    case READING -> Phase.SWEEPING;
                    case SWEEPING, DONE -> Phase.DONE;
                };
        scene.trace("run", phase::name);
        reader.seek(0);
    }

    private boolean isPhaseOver() {
        if (!exists()) {
            return bucket.isIdle()
                    && checker.garbage().isEmpty()
                    && scene.controller().state().tombstones().isEmpty();
        }
        long end = checker.log.end();
        StreamController partition = contact();
        return partition != null
                && switch (phase) {
                    case FAULTS, DONE -> false;
                    case WRITING -> writer.receipts() > receipts && !lacksOrigins();
                    case UPLOADING ->
                            partition.intents().open().isEmpty()
                                    && (!operator.isTiered() || partition.log().lowMark() >= end);
                    case READING ->
                            reader.position() >= end
                                    && operator.groups.stream().allMatch(TierGroup::isDone);
                    case SWEEPING ->
                            (plan.totalMs() == 0 || partition.firstOffset() >= end)
                                    && bucket.isIdle()
                                    && (checker.garbage().isEmpty() || reportsTrueConflict());
                };
    }

    /** Rule TS6 forbids deletions then, but the operator must be told. */
    private boolean reportsTrueConflict() {
        if (!checker.hasPackBeyondLog()) {
            return false;
        }
        askStatus();
        TierProblem problem = status == null ? null : status.problem();
        return problem != null && problem.kind() == TierProblem.Kind.CONFLICT;
    }

    /** Returns the leader or its stand-in, without waking it. */
    private @Nullable StreamController contact() {
        ControlGroup group = checker.group();
        Broker broker =
                group == null
                        ? null
                        : scene.cluster.process(
                                Dormancy.contact(scene.controller().state(), group));
        return broker == null ? null : broker.partitions().peek(checker.partition);
    }

    @Override
    public void heal() {
        scene.heal();
        bucket.heal();
        calmFromMs = scene.scheduler.now() + CALM_AFTER_MS;
        writer.behave();
        scene.scheduler.after(STUCK_MS, this::askStatus);
        receipts = writer.receipts();
        nextPhase();
    }

    /**
     * The terms that the run begins for more origins are faults too, and each needs a receipt
     * first.
     */
    @Override
    public long lastFaultMs() {
        return lastTermMs;
    }

    @Override
    public List<String> unfinished() {
        if (phase == Phase.DONE) {
            return processes().anyMatch(broker -> broker.life().isPaused() || !broker.isWritten())
                    ? List.of("a node is busy")
                    : List.of();
        }
        return List.of(
                "the run is still %s: the records end at %d, the reader is at %d, the tier has %d to %d"
                        .formatted(
                                phase,
                                checker.log.end(),
                                reader.position(),
                                checker.first(),
                                checker.tierEnd()),
                plan.toString(),
                status + " " + operator.groups.stream().map(TierGroup::progress).toList(),
                "garbage: "
                        + checker.garbage()
                        + ", "
                        + List.copyOf(scene.controller().state().tombstones()));
    }

    /** Asks only when the run is stuck, since the question may start a check. */
    private void askStatus() {
        StreamController partition = contact();
        PartitionTier tier = partition == null ? null : partition.tier();
        if (partition != null && tier != null) {
            partition.shard().execute(() -> status = tier.status());
        }
    }

    @Override
    public void finish() {
        if (exists()) {
            checker.log.finish();
        }
        if (exists()
                && operator.isTiered()
                && checker.first() == 0
                && plan.has(Feature.MANY_TERMS)) {
            scene.reached(TierSituation.MANY_ORIGINS_IN_TIER);
        }
        closed = true;
        runFor(CLOSING_MS);
        processes().forEach(broker -> MemoryCheck.closeAndCheck(broker, CLOSING_MS));
        runFor(CLOSING_MS);
    }

    private void runFor(int durationMs) {
        long until = scene.scheduler.now() + durationMs;
        while (scene.scheduler.runNext(until)) {
            // Each call runs one event.
        }
    }

    private Stream<Broker> processes() {
        return scene.cluster.nodes().stream().map(scene.cluster::process).filter(Objects::nonNull);
    }
}
