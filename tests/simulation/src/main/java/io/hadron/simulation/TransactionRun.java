package io.hadron.simulation;

import io.hadron.control.consumer.ConsumerController;
import io.hadron.control.log.ReplicaLog;
import io.hadron.control.stream.StreamController;
import io.hadron.control.transaction.TransactionDesk;
import io.hadron.core.consumer.ConsumerMachine;
import io.hadron.history.History;
import io.hadron.history.Observation;
import io.hadron.history.Observation.FinalTransactions;
import io.hadron.history.Observation.Shown;
import io.hadron.history.Observation.Watching;
import io.hadron.history.Observation.Written;
import io.hadron.proto.TransactionIds;
import io.hadron.proto.batch.BatchView;
import io.hadron.simulation.broker.Broker;
import io.hadron.simulation.broker.SimRecords;
import io.hadron.simulation.client.SimFollower;
import io.hadron.simulation.client.SimMover;
import io.hadron.simulation.client.SimSubscription;
import io.hadron.simulation.client.Surroundings;
import io.hadron.simulation.cluster.Cluster;
import io.hadron.simulation.controller.TransactionSetup;
import io.hadron.simulation.sabotage.GroupIds;
import io.hadron.simulation.world.Dice;
import io.hadron.simulation.world.Scheduler;
import io.hadron.storage.memory.DiskView;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * The part of a run that concerns transactions: its clients, its retention, and its final state.
 */
final class TransactionRun {
    private static final int TRIM_EVERY_MS = 400;

    private final Cluster cluster;
    private final Scheduler scheduler;
    private final History history;
    private final Surroundings around;
    private final TransactionSetup setup;
    private final Dice dice;
    private final List<Long> outputs;
    private final List<SimMover> movers = new ArrayList<>();
    private final List<SimFollower> readers = new ArrayList<>();
    private final List<Written> finalRecords = new ArrayList<>();
    private final Set<String> trimmed = new TreeSet<>();
    private final SimRecords records = new SimRecords();
    private boolean healed;

    TransactionRun(
            Cluster cluster, Scheduler scheduler, History history, Surroundings around, Dice dice) {
        this.cluster = cluster;
        this.scheduler = scheduler;
        this.history = history;
        this.around = around;
        this.dice = dice;
        this.setup = Objects.requireNonNull(cluster.port().controller().transactions());
        GroupIds ids = cluster.port().controller().ids();
        this.outputs = List.of(setup.ledger(), ids.letters());
        for (int i = dice.between(1, 3); i > 0; i--) {
            movers.add(new SimMover(around.forClient(), ids, setup));
        }
        SimSubscription.watch(around.forClient(), setup.ledger(), setup.passing(), false);
        SimSubscription.watch(around.forClient(), setup.ledger(), setup.waiting(), true);
        for (long partition : outputs) {
            history.add(new Watching("reader", Long.toString(partition)));
            readers.add(
                    SimFollower.ofTransactions(
                            around.forClient(),
                            partition,
                            record -> history.add(new Shown("reader", record))));
        }
        if (dice.chance(0.4)) {
            trimNowAndThen();
        }
    }

    private @Nullable StreamController leading(long group) {
        Broker leader = cluster.leader(group);
        StreamController partition = leader == null ? null : leader.partitions().partition(group);
        return partition != null && partition.isServing() ? partition : null;
    }

    /** Trims as far as the partition allows, so that replicas need copies of the state. */
    private void trimNowAndThen() {
        if (healed) {
            return;
        }
        scheduler.after(dice.between(1, 2 * TRIM_EVERY_MS), this::trimNowAndThen);
        long group = dice.chance(0.3) ? setup.ledger() : setup.controller();
        Broker leader = cluster.leader(group);
        StreamController partition = leading(group);
        if (leader != null && partition != null) {
            leader.inTurn(() -> trim(partition, cluster.written(leader.node())));
        }
    }

    private void trim(StreamController partition, DiskView disk) {
        ReplicaLog log = partition.log();
        if (!partition.isServing() || disk.bounds(log.group()).end() < log.committedEnd()) {
            return;
        }
        long at = log.lowMark();
        partition.trim(Long.MAX_VALUE, _ -> {});
        while (at < log.lowMark()) {
            ByteBuffer batch = Objects.requireNonNull(disk.batch(log.group(), at));
            records.decode(batch).forEach(record -> trimmed.add(record.value()));
            at = BatchView.of(batch, 0).nextOffset();
        }
    }

    void heal() {
        healed = true;
        movers.forEach(SimMover::behave);
    }

    /** Returns the broken rules that the history cannot show. */
    List<String> problems() {
        List<String> problems = new ArrayList<>();
        for (long group : outputs) {
            StreamController partition = leading(group);
            if (partition != null
                    && !partition.intents().open().headMap(partition.log().lowMark()).isEmpty()) {
                problems.add("TA: retention has deleted an open intent of " + partition.place());
            }
        }
        ConsumerMachine machine = consumers(setup.ledger());
        if (machine != null) {
            machine.checkInvariants();
        }
        return problems;
    }

    private @Nullable ConsumerMachine consumers(long partition) {
        Broker leader = cluster.leader(partition);
        ConsumerController consumers =
                leader == null ? null : leader.partitions().consumersOf(partition);
        return consumers == null || !consumers.isLeading() ? null : consumers.machine();
    }

    /** Names the transactions that a controller or a participant still holds. */
    List<String> unfinished() {
        List<String> left = new ArrayList<>();
        for (long group : outputs) {
            StreamController partition = leading(group);
            if (partition != null) {
                partition
                        .intents()
                        .open()
                        .values()
                        .forEach(intent -> left.add(partition.place() + " holds " + intent));
            }
        }
        ConsumerMachine machine = consumers(cluster.port().controller().ids().stream());
        if (machine != null) {
            machine.lockers(setup.movers())
                    .forEach(id -> left.add("a lock of " + TransactionIds.text(id)));
        }
        Broker leader = cluster.leader(setup.controller());
        TransactionDesk desk = leader == null ? null : leader.desk(setup.controller());
        if (desk != null) {
            desk.list()
                    .getTransactionsList()
                    .forEach(info ->
                            left.add(
                                    TransactionIds.text(info.getId())
                                            + " waits for "
                                            + info.getWaitsFor()));
        }
        return left;
    }

    boolean isQuiet() {
        ConsumerMachine ledger = consumers(setup.ledger());
        return movers.stream().allMatch(SimMover::isIdle)
                && ledger != null
                && Simulation.isDone(ledger.status(setup.passing()))
                && Simulation.isDone(ledger.status(setup.waiting()))
                && readers.stream().allMatch(this::isAtEnd)
                && unfinished().isEmpty();
    }

    private boolean isAtEnd(SimFollower reader) {
        StreamController partition = leading(reader.partition());
        return partition != null && reader.position() >= partition.log().endOffset();
    }

    /** Starts new readers. The run is quiet again when they have read everything. */
    void readAgain() {
        outputs.forEach(partition ->
                readers.add(
                        SimFollower.ofTransactions(
                                around.forClient(), partition, finalRecords::add)));
    }

    /** Records the final state. The input's final partition must be in the history. */
    void finish() {
        Set<String> inputs = new TreeSet<>();
        for (Observation observation : history.observations()) {
            if (observation instanceof Observation.FinalPartition input) {
                input.records().forEach(record -> inputs.add(Long.toString(record.offset())));
            }
        }
        // A replica that missed a trim may lead now, and still have records that others were not
        // shown.
        history.add(
                new FinalTransactions(
                        finalRecords.stream()
                                .filter(record -> !trimmed.contains(record.value()))
                                .toList(),
                        trimmed,
                        inputs));
        finalRecords.forEach(record -> history.add(new Shown("final read", record)));
    }
}
