package io.hadron.simulation;

import io.hadron.control.consumer.ConsumerController;
import io.hadron.core.consumer.ConsumerMachine;
import io.hadron.core.model.ObjectId;
import io.hadron.core.partition.IntentTable;
import io.hadron.history.Rule;
import io.hadron.proto.batch.BatchView;
import io.hadron.simulation.broker.Broker;
import io.hadron.simulation.broker.PublishedLog;
import io.hadron.simulation.broker.SimRecords;
import io.hadron.simulation.broker.SimUpdate;
import io.hadron.simulation.client.CompactionChecker;
import io.hadron.simulation.client.SimKeyMember;
import io.hadron.simulation.client.SimKeyReader;
import io.hadron.simulation.client.SimKeyWriter;
import io.hadron.simulation.client.Surroundings;
import io.hadron.simulation.cluster.Cluster;
import io.hadron.simulation.controller.CompactedSetup;
import io.hadron.simulation.world.CompactionSituation;
import io.hadron.simulation.world.Dice;
import io.hadron.storage.memory.DiskView;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** The part of a run that concerns the compacted stream: its clients, and its final state. */
public final class CompactionRun {
    private final Cluster cluster;
    private final CompactedSetup setup;
    private final CompactionChecker checker;
    private final List<SimKeyWriter> writers = new ArrayList<>();
    private final SimRecords records = new SimRecords();

    public CompactionRun(Cluster cluster, Surroundings around, Dice dice) {
        this.cluster = cluster;
        this.setup = Objects.requireNonNull(cluster.port().controller().compacted());
        this.checker = new CompactionChecker(cluster.audit().published());
        for (int i = dice.between(1, 2); i > 0; i--) {
            writers.add(new SimKeyWriter(around.forClient(), setup, checker));
        }
        new SimKeyReader(around.forClient(), setup.partition(), checker);
        for (ObjectId group : setup.groups().keySet()) {
            new SimKeyMember(around.forClient(), setup.partition(), group, checker);
        }
    }

    private @Nullable ConsumerMachine machine() {
        Broker leader = cluster.leader(setup.partition());
        ConsumerController consumers =
                leader == null ? null : leader.partitions().consumersOf(setup.partition());
        return consumers != null && consumers.isLeading() ? consumers.machine() : null;
    }

    /** Returns the rules that were broken so far. */
    List<String> problems() {
        ConsumerMachine machine = machine();
        if (machine != null) {
            machine.checkInvariants();
        }
        return checker.problems();
    }

    public void heal() {
        writers.forEach(SimKeyWriter::finish);
    }

    private List<Cluster.Replica> replicas() {
        return cluster.replicas().stream()
                .filter(replica -> replica.log().group() == setup.partition())
                .toList();
    }

    private boolean isMember(Cluster.Replica replica) {
        return !replica.hasGivenUp()
                && cluster.port()
                        .controller()
                        .group(setup.partition())
                        .replicas()
                        .contains(replica.node());
    }

    /**
     * Names the work that is left. An idle log must come down to one value for each key, and its
     * last record.
     */
    public List<String> unfinished() {
        ConsumerMachine machine = machine();
        if (machine == null || cluster.audit().published().hasIntents()) {
            return List.of("the compacted stream has no leader, or an open transaction");
        }
        List<String> left = new ArrayList<>();
        for (ObjectId group : setup.groups().keySet()) {
            if (!Simulation.isDone(machine.status(group))) {
                left.add("unfinished: " + machine.status(group));
            }
        }
        // A stopped replica may come back, so tombstones wait for it.
        boolean purges = replicas().stream().noneMatch(Cluster.Replica::hasGivenUp);
        for (Cluster.Replica replica : replicas()) {
            Set<String> keys = new HashSet<>();
            if (isMember(replica)) {
                List<SimRecords.Fetched> kept = read(replica);
                kept.stream()
                        .filter(record ->
                                !keys.add(SimUpdate.of(record).key())
                                        || (purges
                                                && SimUpdate.of(record).deletes()
                                                && !record.equals(kept.getLast())))
                        .findFirst()
                        .ifPresent(record ->
                                left.add(
                                        "node "
                                                + replica.node()
                                                + " has not cleaned up to "
                                                + record));
            }
        }
        return left;
    }

    /** Returns the records that the replica would show as the leader. */
    private List<SimRecords.Fetched> read(Cluster.Replica replica) {
        IntentTable intents =
                Objects.requireNonNull(replica.process().partitions().partition(setup.partition()))
                        .intents();
        DiskView disk = cluster.written(replica.node());
        List<SimRecords.Fetched> found = new ArrayList<>();
        long at = 0;
        for (ByteBuffer batch;
                (batch = disk.batch(setup.partition(), at)) != null;
                at = BatchView.of(batch, 0).nextOffset()) {
            if (!intents.isDropped(at)) {
                found.addAll(records.decode(batch));
            }
        }
        return found;
    }

    /** Returns the situations that a finished run has met. */
    Set<CompactionSituation> situations() {
        PublishedLog published = cluster.audit().published();
        Set<CompactionSituation> met = EnumSet.noneOf(CompactionSituation.class);
        int cleaned = 0;
        for (Cluster.Replica replica : replicas().stream().filter(this::isMember).toList()) {
            Set<SimRecords.Fetched> removed = new HashSet<>(published.visible().values());
            read(replica).forEach(removed::remove);
            for (SimRecords.Fetched record : removed) {
                if (!SimUpdate.of(record).deletes()) {
                    met.add(CompactionSituation.VALUE_REMOVED);
                } else if (!published.isReplaced(record)) {
                    met.add(CompactionSituation.TOMBSTONE_PURGED);
                }
            }
            cleaned += removed.isEmpty() ? 0 : 1;
        }
        if (cleaned > 1) {
            met.add(CompactionSituation.SEVERAL_REPLICAS_CLEANED);
        }
        return met;
    }

    /** Checks the final state, and returns all broken rules. */
    public List<String> finish() {
        for (Cluster.Replica replica : replicas()) {
            if (isMember(replica)) {
                checker.fold(
                        Rule.L2_REPLICAS_AGREE,
                        "node " + replica.node(),
                        read(replica),
                        Long.MAX_VALUE);
            }
        }
        checker.finish(setup);
        return checker.problems();
    }
}
