package io.hadron.simulation;

import io.hadron.control.stream.StreamController;
import io.hadron.control.transaction.TransactionDesk;
import io.hadron.core.partition.IntentTable;
import io.hadron.history.Rule;
import io.hadron.history.Violation;
import io.hadron.proto.batch.BatchView;
import io.hadron.simulation.broker.Broker;
import io.hadron.simulation.broker.Retention;
import io.hadron.simulation.broker.SimRecords;
import io.hadron.simulation.client.KafkaChecker;
import io.hadron.simulation.client.SimFollower;
import io.hadron.simulation.client.SimKafkaProducer;
import io.hadron.simulation.client.Surroundings;
import io.hadron.simulation.cluster.Cluster;
import io.hadron.simulation.controller.CompactedSetup;
import io.hadron.simulation.controller.KafkaSetup;
import io.hadron.simulation.world.Dice;
import io.hadron.simulation.world.KafkaSituation;
import io.hadron.simulation.world.Scheduler;
import io.hadron.storage.memory.DiskView;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * The part of a run that concerns Kafka's transactions: producers, readers, trims, and the final
 * state.
 */
final class KafkaRun {
    private final Cluster cluster;
    private final Scheduler scheduler;
    private final Surroundings around;
    private final Dice dice;
    private final KafkaSetup setup;
    private final KafkaSetup targets;
    private final KafkaChecker checker = new KafkaChecker();
    private final SimRecords records = new SimRecords();
    private final List<SimKafkaProducer> instances = new ArrayList<>();
    private final Map<String, SimKafkaProducer> newest = new TreeMap<>();
    private final Map<Long, SimFollower> readers = new TreeMap<>();
    private final Map<Long, NavigableSet<Long>> shown = new TreeMap<>();
    private final boolean trims;
    private boolean healed;

    KafkaRun(Cluster cluster, Scheduler scheduler, Surroundings around, Dice dice) {
        this.cluster = cluster;
        this.scheduler = scheduler;
        this.around = around;
        this.dice = dice;
        this.setup = Objects.requireNonNull(cluster.port().controller().kafka());
        this.trims = dice.chance(0.5);
        List<Long> written = new ArrayList<>(setup.partitions());
        CompactedSetup compacted = cluster.port().controller().compacted();
        if (compacted != null) {
            written.add(compacted.partition());
        }
        this.targets = new KafkaSetup(setup.controller(), written);
        setup.partitions().forEach(this::read);
        for (int i = dice.between(1, 3); i > 0; i--) {
            start("sink-" + i);
        }
        scheduler.after(1, this::meddle);
    }

    private void read(long partition) {
        NavigableSet<Long> offsets = new TreeSet<>();
        shown.put(partition, offsets);
        readers.put(
                partition,
                new SimFollower(
                        around.forClient(),
                        partition,
                        record -> {
                            offsets.add(record.offset());
                            checker.shown(record);
                        }));
    }

    private void start(String id) {
        SimKafkaProducer instance = new SimKafkaProducer(around.forClient(), targets, checker, id);
        if (healed) {
            instance.behave();
        }
        instances.add(instance);
        newest.put(id, instance);
    }

    /** Replaces stopped producers, makes zombies of running ones, and trims. */
    private void meddle() {
        scheduler.after(dice.between(50, 400), this::meddle);
        new TreeMap<>(newest)
                .forEach((id, instance) -> {
                    if (healed
                            ? instance.isStopped() && !instance.hasCommitted()
                            : dice.chance(instance.isStopped() ? 0.5 : 0.05)) {
                        start(id);
                    }
                });
        if (trims && !healed) {
            SimFollower reader = readers.get(dice.pick(targets.partitions()));
            if (reader != null && dice.chance(0.5)) {
                trim(reader.partition(), reader.position());
            } else {
                trim(setup.controller(), Long.MAX_VALUE);
            }
        }
    }

    /** Replicas that are behind need copies of the state afterwards. */
    private void trim(long group, long before) {
        Broker leader = cluster.leader(group);
        StreamController partition = leading(group);
        if (leader != null && partition != null) {
            leader.inTurn(() -> {
                if (partition.isServing()) {
                    Retention.delete(partition, before);
                }
            });
        }
    }

    private @Nullable StreamController leading(long group) {
        Broker leader = cluster.leader(group);
        StreamController partition = leader == null ? null : leader.partitions().partition(group);
        return partition != null && partition.isServing() ? partition : null;
    }

    /**
     * Some ids must commit again. The others never return, so only timeouts end their transactions.
     */
    void heal() {
        healed = true;
        instances.forEach(SimKafkaProducer::kill);
        newest.keySet().removeIf(_ -> dice.chance(0.6));
        List.copyOf(newest.keySet()).forEach(this::start);
    }

    /** Returns the rules that were broken so far. */
    List<String> problems() {
        return checker.problems();
    }

    /** Names the work that is left. */
    List<String> unfinished() {
        List<String> left = new ArrayList<>();
        newest.forEach((id, instance) -> {
            if (!instance.hasCommitted()) {
                left.add(id + " cannot commit");
            }
        });
        for (long group : targets.partitions()) {
            StreamController partition = leading(group);
            SimFollower reader = readers.get(group);
            if (partition != null && !partition.intents().open().isEmpty()) {
                left.add(
                        hanging(
                                partition.place()
                                        + " holds "
                                        + partition.intents().open().values()));
            } else if (partition == null
                    || (reader != null && reader.position() < partition.log().endOffset())) {
                left.add("group " + group + " is not read to its end");
            }
        }
        Broker leader = cluster.leader(setup.controller());
        TransactionDesk desk = leader == null ? null : leader.desk(setup.controller());
        if (desk != null) {
            desk.list()
                    .getTransactionsList()
                    .forEach(info ->
                            left.add(
                                    hanging(
                                            info.getClient()
                                                    + " waits for "
                                                    + info.getWaitsFor())));
        }
        return left;
    }

    private static String hanging(String text) {
        return new Violation(Rule.TD_CONVERGENCE, text).toString();
    }

    /** Checks the final state, and returns all broken rules. */
    List<String> finish() {
        // The rules of key compaction hold the readers of the compacted stream against these
        // records.
        cluster.audit().published().visible().values().forEach(checker::shown);
        checker.finish();
        for (Cluster.Replica replica : cluster.replicas()) {
            long group = replica.log().group();
            NavigableSet<Long> offsets = shown.get(group);
            if (offsets != null
                    && !replica.hasGivenUp()
                    && cluster.port()
                            .controller()
                            .group(group)
                            .replicas()
                            .contains(replica.node())) {
                compare(replica, offsets);
            }
        }
        return checker.problems();
    }

    /** Returns the situations that a finished run has met. */
    Set<KafkaSituation> situations() {
        return checker.situations(cluster.audit().published().visible().values());
    }

    /**
     * Every replica would show the records that the reader got, as far as it knows their outcome.
     */
    private void compare(Cluster.Replica replica, NavigableSet<Long> offsets) {
        long group = replica.log().group();
        StreamController partition =
                Objects.requireNonNull(replica.process().partitions().partition(group));
        IntentTable intents = partition.intents();
        boolean informed = partition.transactions().appliedEnd() >= replica.log().endOffset();
        DiskView disk = cluster.written(replica.node());
        long at = Math.max(replica.log().lowMark(), intents.floor());
        for (ByteBuffer batch;
                (batch = disk.batch(group, at)) != null;
                at = BatchView.of(batch, 0).nextOffset()) {
            if (intents.open().containsKey(at)
                    ? informed
                    : !records.decode(batch).isEmpty()
                            && intents.isDropped(at) == offsets.contains(at)) {
                checker.broken(
                        Rule.TA_ATOMICITY,
                        "node "
                                + replica.node()
                                + " has another outcome for offset "
                                + at
                                + " of "
                                + partition.place());
            }
        }
    }
}
