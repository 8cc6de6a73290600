package io.hadron.control.node;

import io.hadron.control.consumer.ConsumerController;
import io.hadron.control.consumer.ConsumerServices;
import io.hadron.control.consumer.GroupDirectory;
import io.hadron.control.log.ReplicaLog;
import io.hadron.control.shard.Shard;
import io.hadron.control.stream.PartitionPlace;
import io.hadron.control.stream.StreamController;
import io.hadron.control.stream.StreamServices;
import io.hadron.control.transaction.TransactionController;
import io.hadron.core.model.ControlGroup;
import io.hadron.core.model.ControlGroupId;
import io.hadron.core.model.ControlGroupKind;
import io.hadron.core.model.NodeId;
import io.hadron.core.model.ObjectId;
import io.hadron.core.model.SchemaObject.StreamInfo;
import io.hadron.core.model.Tombstone;
import io.hadron.core.replication.CommittedPrefix;
import io.hadron.core.replication.ReplicaSet;
import io.hadron.core.replication.ReplicationInput;
import io.hadron.core.replication.StopReason;
import io.hadron.core.replication.TermKind;
import io.hadron.storage.StoreOp;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Opens, designates, replaces and closes the replicas on this node. Each method runs on the shard
 * of its control group.
 */
final class ReplicaLifecycle {
    private static final Logger LOG = LoggerFactory.getLogger(ReplicaLifecycle.class);
    private static final long REOPEN_MS = 5;
    private static final int REOPEN_TRIES = 12_000;

    private final Partitions partitions;
    private final GroupDirectory directory;
    private final StreamServices streamServices;
    private final ConsumerServices consumerServices;
    private final ReplicaPurges purges;
    private final DormancyWatch dormancy;

    /**
     * Partitions that are closed while a damaged copy is dropped, with the control group of that
     * copy.
     */
    private final Map<PartitionOf, Long> anew = new ConcurrentHashMap<>();

    private record PartitionOf(ObjectId stream, int partition) {}

    /**
     * A designation on its way to a shard. The group is opened only if it is needed on this node.
     *
     * @param partition the control group of the partition, also for its consumer controller
     */
    record Told(
            ControlGroup group, long partition, StreamInfo stream, Shard shard, boolean needed) {
        long id() {
            return group.id().value();
        }

        Told with(ControlGroup newer) {
            return new Told(newer, partition, stream, shard, needed);
        }

        /** Group and stream are of one version of the metadata, and a promotion starts a term. */
        TermKind kind() {
            return group.kind() == ControlGroupKind.SPC
                    ? TermKind.of(stream.spec())
                    : TermKind.BATCH;
        }
    }

    ReplicaLifecycle(
            Partitions partitions,
            GroupDirectory directory,
            StreamServices streamServices,
            ConsumerServices consumerServices,
            ReplicaPurges purges,
            DormancyWatch dormancy) {
        this.dormancy = dormancy;
        this.partitions = partitions;
        this.directory = directory;
        this.streamServices = streamServices;
        this.consumerServices = consumerServices;
        this.purges = purges;
    }

    /** Passes a designation to its group. It waits while an earlier copy is being deleted. */
    void designate(Told told) {
        designate(told, REOPEN_TRIES);
    }

    private void designate(Told told, int tries) {
        ControlGroup group = told.group();
        boolean wait =
                purges.isUnderWay(group.id().value())
                        || anew.containsKey(new PartitionOf(group.stream(), group.partition()));
        ReplicaLog log = wait ? null : partitions.log(group.id().value());
        if (log == null && told.needed() && !wait) {
            log = open(group, told.stream(), told.shard());
            wait = log == null; // the partition of this consumer controller is not open yet
        }
        if (wait && tries > 0) {
            told.shard().schedule(REOPEN_MS, () -> designate(told, tries - 1));
            return;
        }
        if (log != null) {
            if (!group.isDormant()) {
                tellPeers(told.partition());
            }
            ReplicationInput.Designated designation =
                    new ReplicationInput.Designated(
                            group.term(),
                            group.leader(),
                            new ReplicaSet(group.replicas()),
                            group.establishedTerm(),
                            new ReplicaSet(group.establishedReplicas()),
                            new ReplicaSet(group.learners()),
                            told.kind(),
                            CommittedPrefix.of(group.tier()),
                            new ReplicaSet(group.unsure()));
            if (log.isToBeDropped(designation)) {
                beginAnew(told);
            } else if (!hasForgottenOwnTerm(log, group)) {
                log.designated(designation);
            }
            if (group.isDormant()) {
                dormancy.check(told.partition());
            }
        }
    }

    /**
     * Tells a waking partition which replicas are connected, if that has changed while it was
     * dormant.
     */
    void tellPeers(long id) {
        StreamController partition = partitions.peek(id);
        if (partition == null || !partition.dormancy().hasMissedPeers()) {
            return;
        }
        partition.dormancy().setMissedPeers(false);
        ControlGroup group = partition.metadata().controlGroup(new ControlGroupId(id));
        ConsumerController consumers = partitions.consumersOf(id);
        for (NodeId peer : group == null ? List.<NodeId>of() : group.holders()) {
            boolean up = streamServices.logs().peers().isUp(peer);
            partition.log().peer(peer, up);
            if (consumers != null) {
                consumers.log().peer(peer, up);
            }
        }
    }

    /** Such a replica would stop for good. In a new term it recovers from the others. */
    private static boolean hasForgottenOwnTerm(ReplicaLog log, ControlGroup group) {
        return group.isDormant() && group.leader().equals(log.node()) && log.term() < group.term();
    }

    /**
     * Drops a damaged copy and opens the group again, empty; the leader then sends it the whole
     * log. Only the highest term seen is kept. This node is a learner in the new term, so no
     * majority depends on its copy. If the group is a partition, its consumer controller is closed
     * too, and opened again from its own disk state by its own designation, which waits for this.
     */
    private void beginAnew(Told told) {
        ControlGroup group = told.group();
        Shard shard = told.shard();
        long id = group.id().value();
        LOG.warn("control group {} drops its damaged copy in term {}", id, group.term());
        PartitionOf place = new PartitionOf(group.stream(), group.partition());
        anew.put(place, id);
        close(id, StopReason.DEPOSED); // clients look for the new leader
        shard.cutWrite();
        shard.write(new StoreOp.DropLog(id));
        shard.write(
                ReplicaLog.fence(id, group.term()),
                () -> {
                    if (anew.remove(place)
                            != null) { // false if the group was deleted in the meantime
                        designate(told, REOPEN_TRIES);
                    }
                });
    }

    /**
     * Opens a control group. Returns null if the partition of a consumer controller is not open.
     */
    private @Nullable ReplicaLog open(ControlGroup group, StreamInfo stream, Shard shard) {
        return switch (group.kind()) {
            case SPC -> {
                StreamController controller =
                        new StreamController(
                                new PartitionPlace(stream.id(), stream.name(), group.partition()),
                                group.id().value(),
                                stream.spec(),
                                shard,
                                streamServices);
                if (controller.place().holdsDecisions()) {
                    partitions.add(new TransactionController(controller, streamServices));
                }
                partitions.add(controller);
                yield controller.log();
            }
            case SCC -> {
                StreamController partition =
                        partitions.partition(group.stream(), group.partition());
                if (partition == null) {
                    yield null;
                }
                ConsumerController controller =
                        new ConsumerController(
                                group.id().value(),
                                partition,
                                directory,
                                consumerServices.forStream(stream.name()));
                partitions.add(controller);
                yield controller.log();
            }
        };
    }

    /** Closes a group. A partition's consumer controller is closed with it. */
    void close(long group, StopReason reason) {
        StreamController partition = partitions.peek(group);
        ConsumerController consumers =
                partition == null ? partitions.peekConsumers(group) : partitions.consumersOf(group);
        if (consumers != null) {
            partitions.remove(consumers);
            consumers.close(reason);
        }
        if (partition != null) {
            partitions.remove(partition);
            partition.close(reason);
        }
    }

    /** Closes a group and deletes its data. */
    void delete(Tombstone.Purge purge, Shard shard) {
        long group = purge.controlGroup().value();
        anew.values().remove(group);
        close(group, StopReason.DELETED);
        purges.drop(purge, shard);
    }
}
