package io.hadron.simulation;

import io.hadron.control.consumer.ConsumerController;
import io.hadron.core.consumer.ConsumerMachine;
import io.hadron.core.consumer.model.GroupStatus;
import io.hadron.core.machine.InvariantViolation;
import io.hadron.core.replication.ContradictionException;
import io.hadron.history.History;
import io.hadron.history.HistoryChecker;
import io.hadron.history.Observation;
import io.hadron.history.Rule;
import io.hadron.history.Tolerance;
import io.hadron.history.Violation;
import io.hadron.simulation.broker.Broker;
import io.hadron.simulation.client.SimMember;
import io.hadron.simulation.client.SimOperator;
import io.hadron.simulation.client.SimProducer;
import io.hadron.simulation.client.SimReader;
import io.hadron.simulation.client.Surroundings;
import io.hadron.simulation.cluster.Cluster;
import io.hadron.simulation.cluster.DormantRun;
import io.hadron.simulation.cluster.HealRun;
import io.hadron.simulation.cluster.Nemesis;
import io.hadron.simulation.cluster.RunPart;
import io.hadron.simulation.cluster.RunScene;
import io.hadron.simulation.cluster.Steward;
import io.hadron.simulation.cluster.TornWrites;
import io.hadron.simulation.controller.Load;
import io.hadron.simulation.controller.SchedulePlan;
import io.hadron.simulation.controller.SimController;
import io.hadron.simulation.controller.SimGroup;
import io.hadron.simulation.controller.TierPlan;
import io.hadron.simulation.ledger.DisasterRun;
import io.hadron.simulation.ledger.LedgerRun;
import io.hadron.simulation.ledger.LoopRun;
import io.hadron.simulation.mirror.MirrorRun;
import io.hadron.simulation.mirror.Scene;
import io.hadron.simulation.sabotage.PlantedBug;
import io.hadron.simulation.schedule.ScheduleRun;
import io.hadron.simulation.tier.TierRun;
import io.hadron.simulation.workflow.WorkflowRun;
import io.hadron.simulation.world.Dice;
import io.hadron.simulation.world.Faults;
import io.hadron.simulation.world.Mixture;
import io.hadron.simulation.world.Scheduler;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/**
 * One run: clients use a cluster whose processes, disks, clocks and links fail. When all faults
 * have healed, everything is read and checked.
 */
public final class Simulation {

    private static final int HEALING_MS = 60_000;
    private static final int LAST_REPLIES_MS = 2_000;
    private static final int DEEP_CHECK_EVERY = 256;

    /**
     * An instance needs many steps, and a tombstone several passes. With the usual density of
     * faults, most would end only after healing.
     */
    private static final int STRETCH = 3;

    private final SimulationOptions options;
    private final Scheduler scheduler = new Scheduler();
    private final History history = new History();
    private final List<SimProducer> producers = new ArrayList<>();
    private final List<SimMember> members = new ArrayList<>();
    private final List<SimOperator> operators = new ArrayList<>();
    private final List<String> problems = new ArrayList<>();
    private final Dice dice;
    private final Faults faults;
    private final Cluster cluster;
    private final Steward steward;
    private final Nemesis nemesis;
    private @Nullable TransactionRun transactions;
    private @Nullable OutTableRun table;
    private @Nullable PipelineRun pipeline;
    private @Nullable CompactionRun compaction;
    private @Nullable KafkaRun kafka;
    private @Nullable DormantRun dormant;
    private @Nullable RunScene torn;

    /** Replaces the plain load. */
    private @Nullable RunPart standalone;

    private long events;

    private Simulation(SimulationOptions options) {
        this.options = options;
        this.dice = new Dice(options.seed());
        Mixture mixture = options.mixture(dice);
        this.faults =
                new Faults(
                        dice.split(),
                        options.transactions()
                                        || options.load().hasKafka()
                                        || options.load() == Load.MIRROR
                                ? mixture.withTransactionPoint(dice.split())
                                : mixture);
        this.cluster =
                new Cluster(
                        scheduler, faults, dice.split(), history, options.bug(), options.load());
        // Runs with planted bugs use random replica changes, which are harder than those of the
        // balancer. The balancer is useless if the run has no replica changes. Nodes can leave only
        // with a balancer.
        boolean balances =
                ((dice.chance(0.4) && mixture.control().changes() > 0)
                                || mixture.size().turnover() > 0)
                        && options.bug() == PlantedBug.NONE;
        boolean heals = options.load() == Load.HEAL;
        this.steward =
                new Steward(cluster, scheduler, dice.split(), options.bug(), balances || heals);
        if (heals) {
            var scene = new RunScene(cluster, scheduler, history, options.bug(), dice.split());
            steward.heal(new HealRun(scene, faults));
        }
        this.nemesis = new Nemesis(cluster, steward, scheduler, faults, dice.split(), faultyMs());
    }

    /** Runs to the end, or to the first broken invariant. */
    public static SimulationResult run(SimulationOptions options) {
        return new Simulation(options).run();
    }

    private SimulationResult run() {
        try {
            openClients();
            runUntil(faultyMs());
            heal();
            finish();
        } catch (ContradictionException e) {
            // A real replica would stop the group. Here a contradiction is always a defect, because
            // no peer sends contradictory data.
            problems.add("P9: at " + scheduler.now() + ": " + e);
        } catch (InvariantViolation | IllegalStateException | IllegalArgumentException e) {
            problems.add("at " + scheduler.now() + ": " + e + " at " + e.getStackTrace()[0]);
        }
        problems.addAll(cluster.audit().problems());
        var observations = history.observations();
        int records = 0;
        for (Observation o : observations) {
            records += o instanceof Observation.FinalPartition p ? p.records().size() : 0;
        }
        SimController controller = cluster.port().controller();
        long terms = 0;
        for (long group : controller.groups()) {
            terms += controller.group(group).term();
        }
        int joined = controller.registered() - faults.mixture().size().nodes();
        int left = controller.registered() - controller.state().nodes().size();
        return new SimulationResult(
                options,
                faults.mixture(),
                List.copyOf(problems),
                new SimulationResult.Figures(events, cluster.lives(), terms, records, joined, left),
                faults.crashed(),
                observations);
    }

    private boolean isLong() {
        return options.load() == Load.PIPELINES
                || options.load() == Load.HEAL
                || options.load() == Load.DORMANT
                || options.load().hasKafka()
                || options.load().hasCompaction();
    }

    private long faultyMs() {
        return isLong() ? STRETCH * options.faultyMs() : options.faultyMs();
    }

    private int count(int most) {
        int drawn =
                isLong() || options.load() == Load.TORN || options.load() == Load.BULK
                        ? 1
                        : dice.between(1, most);
        return options.clients() == 0 ? drawn : Math.min(drawn, options.clients());
    }

    private void openClients() {
        var around = new Surroundings(scheduler, cluster.clients(), cluster, history, dice.split());
        if (options.load() == Load.MIRROR) {
            standalone =
                    new MirrorRun(
                            new Scene(cluster, scheduler, history, options.bug(), dice.split()),
                            around,
                            (int) faultyMs());
            return;
        }
        if (options.load() == Load.WORKFLOWS || options.load() == Load.LOOPS) {
            var scene = new RunScene(cluster, scheduler, history, options.bug(), dice.split());
            standalone =
                    options.load() == Load.LOOPS
                            ? new LoopRun(scene, around)
                            : new WorkflowRun(scene, around, faults.mixture());
            return;
        }
        if (options.load() == Load.LEDGER || options.load() == Load.DISASTERS) {
            var scene = new RunScene(cluster, scheduler, history, options.bug(), dice.split());
            boolean defaults = options.hasDefaultDocuments();
            standalone =
                    options.load() == Load.LEDGER
                            ? new LedgerRun(scene, around, faults.mixture(), defaults)
                            : new DisasterRun(scene, around, faults.mixture(), defaults);
            return;
        }
        if (cluster.port().controller().plan() instanceof SchedulePlan plan) {
            var scene = new RunScene(cluster, scheduler, history, options.bug(), dice.split());
            standalone = new ScheduleRun(scene, plan);
            return;
        }
        if (cluster.port().controller().plan() instanceof TierPlan plan) {
            var scene = new RunScene(cluster, scheduler, history, options.bug(), dice.split());
            standalone = new TierRun(scene, around, plan, faults, (int) faultyMs());
            return;
        }
        if (options.load() == Load.DORMANT) {
            var scene = new RunScene(cluster, scheduler, history, options.bug(), dice.split());
            dormant = new DormantRun(scene, faults);
            around.restWhile(dormant::clientsRest);
        }
        if (options.load() == Load.TORN) {
            torn = new RunScene(cluster, scheduler, history, options.bug(), dice.split());
            var _ = new TornWrites(torn);
        }
        var producerIds = new AtomicLong();
        for (int i = count(3); i > 0; i--) {
            producers.add(new SimProducer(around.forClient(), "producer" + i, producerIds));
        }
        if (options.load() == Load.BULK) {
            producers.forEach(SimProducer::burst);
        }
        new SimReader(around.forClient(), "reader");
        var ids = new AtomicLong();
        for (SimGroup group : cluster.port().controller().consumerGroups()) {
            boolean reports = dice.chance(0.7);
            if (reports) {
                history.add(new Observation.Reporting(group.id().toString()));
            }
            for (int i = count(3); i > 0; i--) {
                members.add(new SimMember(around.forClient(), group, ids, reports));
            }
            operators.add(new SimOperator(around.forClient(), group.id()));
        }
        if (options.transactions()) {
            transactions = new TransactionRun(cluster, scheduler, history, around, dice.split());
        }
        if (options.load() == Load.PIPELINES) {
            pipeline =
                    new PipelineRun(
                            cluster,
                            scheduler,
                            history,
                            around,
                            dice.split(),
                            options.bug(),
                            faults.mixture());
        }
        if (options.load().hasCompaction()) {
            compaction = new CompactionRun(cluster, around, dice.split());
        }
        if (options.load().hasKafka()) {
            kafka = new KafkaRun(cluster, scheduler, around, dice.split());
        }
        if (options.load() == Load.OUT_TABLE) {
            table =
                    new OutTableRun(
                            cluster,
                            scheduler,
                            history,
                            around,
                            dice.split(),
                            faults.mixture().control().skewMs());
        }
    }

    private boolean isSound() {
        return cluster.audit().problems().isEmpty() && problems.isEmpty();
    }

    private void runUntil(long time) {
        while (isSound() && scheduler.runNext(time)) {
            if (++events % DEEP_CHECK_EVERY == 0) {
                ConsumerMachine machine = machine();
                if (machine != null) {
                    machine.checkInvariants();
                }
                cluster.checkMemory();
                if (kafka != null) {
                    problems.addAll(kafka.problems());
                }
                if (compaction != null) {
                    problems.addAll(compaction.problems());
                }
                if (table != null) {
                    table.checkInvariants();
                }
                if (transactions != null) {
                    problems.addAll(transactions.problems());
                }
            }
        }
    }

    /** The consumer machine of the current leader, or null if none serves. */
    private @Nullable ConsumerMachine machine() {
        if (standalone != null) {
            return null;
        }
        Broker leader = cluster.leader(cluster.port().controller().ids().consumers());
        ConsumerController consumers = leader == null ? null : leader.consumers();
        return consumers == null || !consumers.isLeading() ? null : consumers.machine();
    }

    private void heal() {
        if (torn != null) {
            torn.heal();
        }
        faults.heal();
        cluster.heal();
        nemesis.finish();
        if (standalone != null) {
            standalone.heal();
            runUntil(() -> isQuiet() && cluster.leftovers().isEmpty());
            return;
        }
        if (dormant != null) {
            dormant.beginLastLull();
            runUntil(scheduler.now() + DormantRun.LAST_LULL_MS);
            if (isSound()) {
                dormant.endLastLull();
            }
        }
        producers.forEach(SimProducer::finish);
        members.forEach(SimMember::behave);
        operators.forEach(SimOperator::behave);
        if (kafka != null) {
            kafka.heal();
        }
        if (compaction != null) {
            compaction.heal();
        }
        if (transactions != null) {
            transactions.heal();
        }
        if (pipeline != null) {
            pipeline.heal();
            runUntil(pipeline::isAtRest);
            if (isSound() && !pipeline.isAtRest()) {
                problems.add(pipeline.unfinished());
            }
            pipeline.retryParked();
        }
        if (table != null) {
            table.heal();
            runUntil(table::isDoneButForTheFailingKey);
            table.recoverKey();
        }
        if (transactions != null) {
            runUntil(this::isQuiet);
            transactions.readAgain();
        }
        runUntil(this::isQuiet);
        runUntil(scheduler.now() + LAST_REPLIES_MS);
        // Retention and the balancer continue, so the last record may have to be replicated again.
        runUntil(() -> isQuiet() && cluster.leftovers().isEmpty());
    }

    private void runUntil(BooleanSupplier goal) {
        long start = scheduler.now();
        while (isSound()
                && scheduler.now()
                        < HEALING_MS
                                + Math.max(start, standalone == null ? 0 : standalone.lastFaultMs())
                && !goal.getAsBoolean()) {
            runUntil(scheduler.now() + 100);
        }
    }

    private boolean isQuiet() {
        if (standalone != null) {
            return cluster.isSettled()
                    && new FinalRead(cluster, history).isWritten()
                    && standalone.unfinished().isEmpty()
                    && steward.isIdle()
                    && nemesis.isIdle();
        }
        ConsumerMachine machine = machine();
        return machine != null
                && producers.stream().allMatch(SimProducer::isIdle)
                && steward.isIdle()
                && nemesis.isIdle()
                && cluster.isSettled()
                && (transactions == null || transactions.isQuiet())
                && (table == null || table.isQuiet())
                && (kafka == null || kafka.unfinished().isEmpty())
                && (compaction == null || compaction.unfinished().isEmpty())
                && (pipeline == null || pipeline.isQuiet())
                && machine.groups().stream().allMatch(group -> isDone(machine.status(group)));
    }

    static boolean isDone(@Nullable GroupStatus status) {
        return status != null
                && status.progress().lag() == 0
                && status.progress().outstanding() == 0;
    }

    private void reached(Enum<?> situation) {
        history.add(new Observation.Reached(situation.name()));
    }

    private void finish() {
        if (!isSound()) {
            return;
        }
        if (!isQuiet()) {
            if (kafka != null) {
                problems.addAll(kafka.unfinished());
            }
            if (transactions != null) {
                transactions
                        .unfinished()
                        .forEach(left ->
                                problems.add(new Violation(Rule.TD_CONVERGENCE, left).toString()));
            }
            problems.add(
                    String.format(
                            "V1: %d ms after all faults have healed, work is left: producers idle %b,"
                                    + " changes done %b, departures done %b, settled %b",
                            HEALING_MS,
                            producers.stream().allMatch(SimProducer::isIdle),
                            steward.isIdle(),
                            nemesis.isIdle(),
                            cluster.isSettled()));
            if (standalone != null) {
                problems.addAll(standalone.unfinished());
            }
            if (table != null) {
                problems.add(table.unfinished());
            }
            if (compaction != null) {
                problems.addAll(compaction.unfinished());
            }
            if (pipeline != null && !pipeline.isQuiet()) {
                problems.add(pipeline.unfinished());
            }
            ConsumerMachine machine = machine();
            problems.add(
                    "groups: "
                            + (machine == null
                                    ? "none"
                                    : machine.groups().stream().map(machine::status).toList()));
            problems.addAll(Standstill.describe(cluster));
            return;
        }
        cluster.leftovers().forEach(left -> problems.add("V3: all work is done, but for " + left));
        if (standalone != null) {
            new FinalRead(cluster, history).compareReplicas();
            standalone.finish();
            return;
        }
        problems.addAll(new FinalRead(cluster, history).read());
        if (transactions != null) {
            transactions.finish();
        }
        if (table != null) {
            table.finish();
        }
        if (pipeline != null) {
            pipeline.finish();
        }
        if (compaction != null) {
            problems.addAll(compaction.finish());
            compaction.situations().forEach(this::reached);
        }
        if (kafka != null) {
            problems.addAll(kafka.finish());
            kafka.situations().forEach(this::reached);
        }
        long skew = 2 * faults.mixture().control().skewMs();
        new HistoryChecker(new Tolerance(0, 0, skew))
                .check(history)
                .forEach(violation -> problems.add(violation.toString()));
    }
}
