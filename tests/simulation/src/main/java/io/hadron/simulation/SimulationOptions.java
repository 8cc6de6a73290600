package io.hadron.simulation;

import io.hadron.core.model.OffsetKind;
import io.hadron.simulation.controller.Load;
import io.hadron.simulation.sabotage.PlantedBug;
import io.hadron.simulation.world.Dice;
import io.hadron.simulation.world.FaultKind;
import io.hadron.simulation.world.Mixture;
import java.util.EnumSet;
import java.util.Locale;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * The options of one run.
 *
 * @param seed determines all random decisions
 * @param faultyMs duration of the faults, in simulated milliseconds
 * @param bug the planted bug
 * @param nodes number of nodes; 0 = random
 * @param clients maximum number of clients of each kind; 0 = random
 * @param without kinds of faults to leave out
 * @param load the clients of the run
 * @param offsets the kind of all streams; null = the seed draws it
 */
public record SimulationOptions(
        long seed,
        long faultyMs,
        PlantedBug bug,
        int nodes,
        int clients,
        Set<FaultKind> without,
        Load load,
        @Nullable OffsetKind offsets) {

    public static final long DEFAULT_FAULTY_MS = 5_000;

    /** Waits follow the wall clock. With an error of days they would outlast the run. */
    private static final long WORKFLOW_SKEW_MS = 400;

    public SimulationOptions {
        without = Set.copyOf(without);
        if (faultyMs < 1 || nodes < 0 || nodes > 9 || clients < 0) {
            throw new IllegalArgumentException(
                    "millis must be positive, nodes 0 to 9, clients not negative");
        }
    }

    /** A run on spaced streams, for which the seeds that tests name were chosen. */
    public static SimulationOptions seed(long seed) {
        return new SimulationOptions(
                seed,
                DEFAULT_FAULTY_MS,
                PlantedBug.NONE,
                0,
                0,
                Set.of(),
                Load.PLAIN,
                OffsetKind.SPACED);
    }

    public SimulationOptions withOffsets(@Nullable OffsetKind kind) {
        return new SimulationOptions(seed, faultyMs, bug, nodes, clients, without, load, kind);
    }

    private SimulationOptions with(Load other) {
        return new SimulationOptions(seed, faultyMs, bug, nodes, clients, without, other, offsets);
    }

    public SimulationOptions withSeed(long other) {
        return new SimulationOptions(other, faultyMs, bug, nodes, clients, without, load, offsets);
    }

    public SimulationOptions withBug(PlantedBug planted) {
        return new SimulationOptions(
                seed,
                faultyMs,
                planted,
                nodes,
                clients,
                without,
                load.atLeast(loadFor(planted)),
                offsets);
    }

    private static Load loadFor(PlantedBug bug) {
        if (bug == PlantedBug.TORN_WRITE_UNREPORTED) {
            return Load.TORN;
        }
        if (bug == PlantedBug.RESERVATION_NOT_LOGGED) {
            return Load.BULK;
        }
        if (bug.needsTier()) {
            return Load.TIER;
        }
        if (bug.needsDisasters()) {
            return Load.DISASTERS;
        }
        if (bug.needsDormancy()) {
            return Load.DORMANT;
        }
        if (bug.needsHealing()) {
            return Load.HEAL;
        }
        if (bug.needsLoops()) {
            return Load.LOOPS;
        }
        if (bug.needsLedger()) {
            return Load.LEDGER;
        }
        if (bug.needsSchedules()) {
            return Load.SCHEDULES;
        }
        if (bug.needsWorkflows()) {
            return Load.WORKFLOWS;
        }
        if (bug.needsMirror()) {
            return Load.MIRROR;
        }
        if (bug.needsKafka()) {
            return Load.KAFKA;
        }
        if (bug.needsCompaction()) {
            return Load.COMPACTION;
        }
        if (bug.needsPipelines()) {
            return Load.PIPELINES;
        }
        return bug.needsOutTable()
                ? Load.OUT_TABLE
                : bug.needsTransactions() ? Load.TRANSACTIONS : Load.PLAIN;
    }

    public SimulationOptions withTransactions() {
        return with(load.atLeast(Load.TRANSACTIONS));
    }

    public SimulationOptions withOutTable() {
        return with(Load.OUT_TABLE);
    }

    public SimulationOptions withPipelines() {
        return with(Load.PIPELINES);
    }

    public SimulationOptions withCompaction() {
        return with(load.atLeast(Load.COMPACTION));
    }

    public SimulationOptions withKafka() {
        return with(load.atLeast(Load.KAFKA));
    }

    public SimulationOptions withMirror() {
        return with(Load.MIRROR);
    }

    public SimulationOptions withWorkflows() {
        return with(Load.WORKFLOWS);
    }

    public SimulationOptions withSchedules() {
        return with(Load.SCHEDULES);
    }

    public SimulationOptions withDisasters() {
        return with(Load.DISASTERS);
    }

    public SimulationOptions withLoops() {
        return with(Load.LOOPS);
    }

    public SimulationOptions withLedger() {
        return with(Load.LEDGER);
    }

    public SimulationOptions withHealing() {
        return with(Load.HEAL);
    }

    public SimulationOptions withTier() {
        return with(Load.TIER);
    }

    public SimulationOptions withTornWrites() {
        return with(Load.TORN);
    }

    public SimulationOptions withBulk() {
        return with(Load.BULK);
    }

    public SimulationOptions withDormancy() {
        return with(Load.DORMANT);
    }

    /** Draws the faults of the run, and its kind of offsets. */
    Mixture mixture(Dice dice) {
        Mixture faults = faults(dice);
        return isDense() ? faults.withDenseOffsets() : faults;
    }

    /** Uses dice of its own, so that a seed has the same faults with both kinds. */
    private boolean isDense() {
        if (load == Load.WORKFLOWS
                || bug == PlantedBug.LEDGER_RULES_OF_LEVEL_12
                || bug == PlantedBug.LEDGER_RULES_OF_LEVEL_18
                || bug == PlantedBug.LEDGER_DEFAULTS_OF_LEVEL_19) {
            return false; // a run with dense streams is founded at the newest level
        }
        return bug.needsDenseOffsets()
                || offsets == OffsetKind.DENSE
                || (offsets == null && bug == PlantedBug.NONE && new Dice(~seed).chance(0.5));
    }

    private Mixture faults(Dice dice) {
        if (load == Load.HEAL) {
            // No operator removes nodes here.
            return Mixture.draw(
                            dice.split(),
                            without(FaultKind.TURNOVER).without(),
                            nodes == 0 ? dice.between(4, 7) : nodes)
                    .thinned(dice.split());
        }
        if (load == Load.TORN) {
            // A recovery rightly waits for an operator if its witness is gone for good, or has
            // stopped.
            Set<FaultKind> lasting =
                    without(FaultKind.TURNOVER).without(FaultKind.STOPPED_REPLICAS).without();
            return Mixture.draw(dice.split(), lasting, nodes).withSyncs().thinned(dice.split());
        }
        // One node gets through more of a graph, in a fraction of the time.
        boolean graphs =
                load == Load.WORKFLOWS
                        || load == Load.LEDGER
                        || load == Load.DISASTERS
                        || load == Load.LOOPS;
        boolean alone = graphs && dice.chance(0.65) && nodes == 0;
        Mixture drawn = Mixture.draw(dice.split(), without, alone ? 1 : nodes);
        if (graphs || load == Load.SCHEDULES || load == Load.TIER) {
            drawn = drawn.withSkewOfAtMost(WORKFLOW_SKEW_MS);
        }
        return (load.hasPlain() && load != Load.DORMANT && load != Load.BULK)
                ? drawn
                : drawn.thinned(dice.split());
    }

    /**
     * Two of three shops have no safety options. The third has them, as had the seeds that have
     * found bugs.
     */
    boolean hasDefaultDocuments() {
        return bug == PlantedBug.NONE
                ? seed % 3 != (load == Load.DISASTERS ? 1 : 2)
                : bug.needsDefaults();
    }

    public boolean transactions() {
        return load.hasMovers();
    }

    public SimulationOptions withNodes(int number) {
        return new SimulationOptions(seed, faultyMs, bug, number, clients, without, load, offsets);
    }

    public SimulationOptions withClients(int number) {
        return new SimulationOptions(seed, faultyMs, bug, nodes, number, without, load, offsets);
    }

    public SimulationOptions lasting(long millis) {
        return new SimulationOptions(seed, millis, bug, nodes, clients, without, load, offsets);
    }

    public SimulationOptions without(FaultKind kind) {
        var more = EnumSet.of(kind);
        more.addAll(without);
        return new SimulationOptions(seed, faultyMs, bug, nodes, clients, more, load, offsets);
    }

    /** The command line that replays this run. */
    public String commandLine() {
        return "./hadron simulate --seeds 1 --from "
                + seed
                + (faultyMs == DEFAULT_FAULTY_MS ? "" : " --millis " + faultyMs)
                + (bug == PlantedBug.NONE ? "" : " --bug " + bug)
                + switch (load) {
                    case PLAIN -> "";
                    case TRANSACTIONS -> " --transactions";
                    case OUT_TABLE -> " --outbox";
                    case COMPACTION -> " --compaction";
                    case KAFKA -> " --kafka";
                    case KAFKA_COMPACTION -> " --kafka --compaction";
                    case PIPELINES -> " --pipelines";
                    case WORKFLOWS -> " --workflows";
                    case SCHEDULES -> " --schedules";
                    case DISASTERS -> " --disasters";
                    case LEDGER -> " --ledger";
                    case LOOPS -> " --loops";
                    case DORMANT -> " --dormant";
                    case TIER -> " --tier";
                    case TORN -> " --torn";
                    case BULK -> " --bulk";
                    case HEAL -> " --heal";
                    case MIRROR -> " --mirror";
                }
                + (offsets == null ? "" : " --offsets " + offsets.name().toLowerCase(Locale.ROOT))
                + (nodes == 0 ? "" : " --nodes " + nodes)
                + (clients == 0 ? "" : " --clients " + clients)
                + (without.isEmpty() ? "" : " --without " + names());
    }

    private String names() {
        return without.stream().sorted().map(Enum::name).collect(Collectors.joining(","));
    }
}
