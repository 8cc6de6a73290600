package io.hadron.simulation;

import io.hadron.control.consumer.ConsumerController;
import io.hadron.control.log.ReplicaLog;
import io.hadron.control.stream.IdState;
import io.hadron.control.stream.StreamController;
import io.hadron.core.model.NodeId;
import io.hadron.history.History;
import io.hadron.history.Observation;
import io.hadron.proto.batch.BatchView;
import io.hadron.simulation.broker.Broker;
import io.hadron.simulation.broker.SimRecords;
import io.hadron.simulation.broker.SimRow;
import io.hadron.simulation.client.SimFollower;
import io.hadron.simulation.client.SimKeyWorker;
import io.hadron.simulation.client.SimRelay;
import io.hadron.simulation.client.Surroundings;
import io.hadron.simulation.cluster.Cluster;
import io.hadron.simulation.controller.TableSetup;
import io.hadron.simulation.world.Dice;
import io.hadron.simulation.world.Scheduler;
import io.hadron.storage.memory.DiskView;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * The part of a run that concerns an OutTable stream and its group: the clients, the retention, and
 * the final state.
 */
final class OutTableRun {
    private final Cluster cluster;
    private final Scheduler scheduler;
    private final History history;
    private final Surroundings around;
    private final Dice dice;
    private final long skewMs;
    private final TableSetup setup;
    private final List<SimRow> table = new ArrayList<>();
    private final List<SimRelay> relays = new ArrayList<>();
    private final List<SimKeyWorker> workers = new ArrayList<>();

    /**
     * The visible records by offset: those that retention has deleted, and those of the final read.
     */
    private final SortedMap<Long, SimRow> stored = new TreeMap<>();

    private final SimRecords records = new SimRecords();
    private @Nullable SimFollower reader;
    private long leadMs;
    private boolean healed;

    OutTableRun(
            Cluster cluster,
            Scheduler scheduler,
            History history,
            Surroundings around,
            Dice dice,
            long skewMs) {
        this.skewMs = skewMs;
        this.cluster = cluster;
        this.scheduler = scheduler;
        this.history = history;
        this.around = around;
        this.dice = dice;
        this.setup = Objects.requireNonNull(cluster.port().controller().table());
        long controller =
                Objects.requireNonNull(cluster.port().controller().transactions()).controller();
        for (int i = dice.between(2, 3); i > 0; i--) {
            relays.add(new SimRelay(around.forClient(), setup.partition(), controller, table));
        }
        for (int i = dice.between(1, 3); i > 0; i--) {
            workers.add(
                    new SimKeyWorker(around.forClient(), setup, () -> leadMs + scheduler.now()));
        }
        scheduler.after(1, this::work);
    }

    private void work() {
        scheduler.after(dice.between(10, 80), this::work);
        // The clocks advance with the simulated time, so only their largest lead is kept.
        for (NodeId node : cluster.nodes()) {
            Broker process = cluster.process(node);
            if (process != null) {
                leadMs = Math.max(leadMs, process.life().clockMs() - scheduler.now());
            }
        }
        if (healed) {
            return;
        }
        // A delay must end within the run even on the slowest clock.
        long slowestMs = leadMs - 2 * skewMs + scheduler.now();
        table.add(
                new SimRow(
                        table.size(),
                        leadMs > 0 && dice.chance(0.15) ? slowestMs + dice.between(1, 2_000) : 0));
        Broker leader = cluster.leader(setup.partition());
        if (leader != null && dice.chance(0.05)) {
            leader.inTurn(() -> {
                // After a pause, the turn may come when another node leads.
                if (leader.equals(cluster.leader(setup.partition()))) {
                    trim(cluster.written(leader.node()));
                }
            });
        }
    }

    private @Nullable ConsumerController consumers() {
        Broker leader = cluster.leader(setup.partition());
        ConsumerController consumers =
                leader == null ? null : leader.partitions().consumersOf(setup.partition());
        return consumers != null
                        && consumers.isLeading()
                        && consumers.machine().status(setup.group()) != null
                ? consumers
                : null;
    }

    /** Deletes the records whose ack was sent, so that replicas need copies of the ids. */
    private void trim(DiskView disk) {
        ConsumerController consumers = consumers();
        ReplicaLog log = consumers == null ? null : consumers.partition().log();
        if (consumers == null
                || log == null
                || disk.bounds(log.group()).end() < log.committedEnd()
                || log.unsureFrom() != Long.MAX_VALUE) {
            return;
        }
        StreamController partition = (StreamController) consumers.partition();
        Set<Long> acked = ackedOffsets();
        long at = log.lowMark();
        long end =
                partition.intents().open().isEmpty()
                        ? log.committedEnd()
                        : Math.min(log.committedEnd(), partition.intents().open().firstKey());
        for (boolean done = true; done && at < end; ) {
            ByteBuffer batch = Objects.requireNonNull(disk.batch(log.group(), at));
            List<SimRecords.Fetched> visible =
                    partition.intents().isDropped(at) ? List.of() : records.decode(batch);
            visible.forEach(record -> stored.put(record.offset(), row(record.value())));
            done = visible.stream().allMatch(record -> acked.contains(record.offset()));
            at = done ? BatchView.of(batch, 0).nextOffset() : at;
        }
        partition.trim(at, _ -> {});
    }

    private Set<Long> ackedOffsets() {
        Set<Long> acked = new HashSet<>();
        history.observations()
                .forEach(seen -> {
                    if (seen instanceof Observation.KeyAcked ack) {
                        acked.add(ack.offset());
                    }
                });
        return acked;
    }

    private static SimRow row(String value) {
        return Objects.requireNonNull(SimRow.of(value));
    }

    void checkInvariants() {
        ConsumerController consumers = consumers();
        if (consumers != null) {
            consumers.machine().checkInvariants();
        }
    }

    void heal() {
        healed = true;
        relays.forEach(SimRelay::behave);
        workers.forEach(SimKeyWorker::behave);
        reader =
                SimFollower.ofTransactions(
                        around.forClient(),
                        setup.partition(),
                        record -> stored.put(record.offset(), row(record.value())));
    }

    /**
     * Returns whether all rows are published and read, and all keys but the failing one are
     * processed.
     */
    boolean isDoneButForTheFailingKey() {
        Set<Long> acked = ackedOffsets();
        return isWritten()
                && stored.entrySet().stream()
                        .allMatch(record ->
                                acked.contains(record.getKey())
                                        || record.getValue().key().equals(SimRow.FAILING_KEY));
    }

    private boolean isWritten() {
        ConsumerController consumers = consumers();
        return relays.stream().allMatch(SimRelay::isIdle)
                && consumers != null
                && reader != null
                && reader.position() >= consumers.partition().log().endOffset()
                && consumers.partition().intents().open().isEmpty();
    }

    void recoverKey() {
        history.add(new Observation.KeyRecovers(SimRow.FAILING_KEY));
        workers.forEach(SimKeyWorker::recover);
    }

    boolean isQuiet() {
        ConsumerController consumers = consumers();
        return isWritten()
                && consumers != null
                && Simulation.isDone(consumers.machine().status(setup.group()))
                && Objects.requireNonNull(consumers.machine().report(setup.group())).delayedCount()
                        == 0;
    }

    /** Describes the state of the stream and its group, for a run that does not end. */
    String unfinished() {
        ConsumerController consumers = consumers();
        if (consumers == null) {
            return "the out table has no leader";
        }
        return "out table: relays idle %b, read up to %d, open intents at %s, %s"
                .formatted(
                        relays.stream().allMatch(SimRelay::isIdle),
                        reader == null ? 0 : reader.position(),
                        consumers.partition().intents().open().keySet(),
                        consumers.machine().status(setup.group()));
    }

    /** Records the final state of the stream, and the index of each replica. */
    void finish() {
        List<Observation.Identified> found = new ArrayList<>();
        stored.forEach((offset, row) ->
                found.add(
                        new Observation.Identified(
                                Long.toString(row.id()), row.key(), offset, false)));
        Set<String> sent = new TreeSet<>();
        table.forEach(row -> sent.add(Long.toString(row.id())));
        history.add(new Observation.FinalIds(found, sent));
        for (Cluster.Replica replica : cluster.replicas()) {
            StreamController partition =
                    replica.process().partitions().partition(setup.partition());
            if (partition != null
                    && replica.log().group() == setup.partition()
                    && !replica.hasGivenUp()) {
                IdState ids = Objects.requireNonNull(partition.ids());
                Map<String, Long> offsets = new TreeMap<>();
                sent.forEach(id -> offsets.put(id, ids.offsetOf(id)));
                history.add(new Observation.Indexed("node " + replica.node(), offsets));
            }
        }
    }
}
