package io.hadron.simulation;

import io.hadron.simulation.sabotage.PlantedBug;
import io.hadron.simulation.world.FaultKind;
import java.util.EnumSet;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * The options of one run.
 *
 * @param seed determines all random decisions
 * @param faultyMs duration of the faults, in simulated milliseconds
 * @param bug the planted bug
 * @param nodes number of nodes; 0 = random
 * @param clients maximum number of clients of each kind; 0 = random
 * @param without kinds of faults to leave out
 * @param transactions whether clients also move messages between streams in transactions
 */
public record SimulationOptions(
        long seed,
        long faultyMs,
        PlantedBug bug,
        int nodes,
        int clients,
        Set<FaultKind> without,
        boolean transactions) {

    public static final long DEFAULT_FAULTY_MS = 5_000;

    public SimulationOptions {
        without = Set.copyOf(without);
        if (faultyMs < 1 || nodes < 0 || nodes > 9 || clients < 0) {
            throw new IllegalArgumentException(
                    "millis must be positive, nodes 0 to 9, clients not negative");
        }
    }

    public static SimulationOptions seed(long seed) {
        return new SimulationOptions(
                seed, DEFAULT_FAULTY_MS, PlantedBug.NONE, 0, 0, Set.of(), false);
    }

    public SimulationOptions withSeed(long other) {
        return new SimulationOptions(other, faultyMs, bug, nodes, clients, without, transactions);
    }

    public SimulationOptions withBug(PlantedBug planted) {
        return new SimulationOptions(
                seed,
                faultyMs,
                planted,
                nodes,
                clients,
                without,
                transactions || planted.needsTransactions());
    }

    public SimulationOptions withTransactions() {
        return new SimulationOptions(seed, faultyMs, bug, nodes, clients, without, true);
    }

    public SimulationOptions withNodes(int number) {
        return new SimulationOptions(seed, faultyMs, bug, number, clients, without, transactions);
    }

    public SimulationOptions withClients(int number) {
        return new SimulationOptions(seed, faultyMs, bug, nodes, number, without, transactions);
    }

    public SimulationOptions lasting(long millis) {
        return new SimulationOptions(seed, millis, bug, nodes, clients, without, transactions);
    }

    public SimulationOptions without(FaultKind kind) {
        var more = EnumSet.of(kind);
        more.addAll(without);
        return new SimulationOptions(seed, faultyMs, bug, nodes, clients, more, transactions);
    }

    /** The command line that replays this run. */
    public String commandLine() {
        return "./hadron simulate --seeds 1 --from "
                + seed
                + (faultyMs == DEFAULT_FAULTY_MS ? "" : " --millis " + faultyMs)
                + (bug == PlantedBug.NONE ? "" : " --bug " + bug)
                + (transactions ? " --transactions" : "")
                + (nodes == 0 ? "" : " --nodes " + nodes)
                + (clients == 0 ? "" : " --clients " + clients)
                + (without.isEmpty() ? "" : " --without " + names());
    }

    private String names() {
        return without.stream().sorted().map(Enum::name).collect(Collectors.joining(","));
    }
}
