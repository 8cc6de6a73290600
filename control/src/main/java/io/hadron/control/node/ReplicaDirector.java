package io.hadron.control.node;

import io.hadron.control.consumer.ConsumerController;
import io.hadron.control.consumer.ConsumerServices;
import io.hadron.control.consumer.GroupDirectory;
import io.hadron.control.log.Arrivals;
import io.hadron.control.log.MalformedMessageException;
import io.hadron.control.log.PeerPayload;
import io.hadron.control.log.ReplicaLog;
import io.hadron.control.session.Payload;
import io.hadron.control.shard.Shard;
import io.hadron.control.stream.PartitionPlace;
import io.hadron.control.stream.StreamController;
import io.hadron.control.stream.StreamServices;
import io.hadron.control.transaction.TransactionController;
import io.hadron.core.cluster.MetadataEvent;
import io.hadron.core.cluster.MetadataView;
import io.hadron.core.cluster.controller.ControllerListener;
import io.hadron.core.model.ControlGroup;
import io.hadron.core.model.ControlGroupKind;
import io.hadron.core.model.NodeId;
import io.hadron.core.model.NodeInfo;
import io.hadron.core.model.ObjectId;
import io.hadron.core.model.SchemaObject.StreamInfo;
import io.hadron.core.model.Tombstone;
import io.hadron.core.replication.PeerMessage;
import io.hadron.core.replication.ReplicaSet;
import io.hadron.core.replication.ReplicationInput;
import io.hadron.core.replication.StopReason;
import io.hadron.storage.StoreOp;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Opens and closes the control groups of this node and passes on their designations, as the cluster
 * controller's events demand. Ignores all events before the one that registers this process. Data
 * is deleted only after a committed deletion.
 *
 * <p>Events arrive on the controller's apply thread and are passed to the shards. A consumer
 * controller lives on its partition's shard.
 */
public final class ReplicaDirector implements ControllerListener {
    private static final Logger LOG = LoggerFactory.getLogger(ReplicaDirector.class);
    private static final long REOPEN_MS = 5;
    private static final int REOPEN_TRIES = 12_000;

    private final NodeId self;
    private final List<? extends Shard> shards;
    private final Partitions partitions;
    private final GroupDirectory directory;
    private final StreamServices streamServices;
    private final ConsumerServices consumerServices;
    private final ReplicaPurges purges;
    private final Map<Long, Shard> places = new ConcurrentHashMap<>();

    /**
     * Partitions that are closed while a damaged copy is dropped, with the control group of that
     * copy.
     */
    private final Map<PartitionOf, Long> anew = new ConcurrentHashMap<>();

    private volatile long awaited = Long.MAX_VALUE;
    private volatile boolean registered;

    private record PartitionOf(ObjectId stream, int partition) {}

    public ReplicaDirector(
            NodeId self,
            List<? extends Shard> shards,
            Partitions partitions,
            GroupDirectory directory,
            StreamServices streamServices,
            ConsumerServices consumerServices,
            CommandSender sender,
            DelayedActions timer) {
        this.self = self;
        this.shards = shards;
        this.partitions = partitions;
        this.directory = directory;
        this.streamServices = streamServices;
        this.consumerServices = consumerServices;
        this.purges = new ReplicaPurges(self, sender, timer);
    }

    /**
     * Sets this process's session before it registers. Events before the registration are ignored:
     * they were meant for the previous process. Its terms are over, and data that it was told to
     * delete may be in use again.
     */
    public void expect(long session) {
        awaited = session;
    }

    /** Whether the registration was received and the groups are being opened. */
    public boolean isRegistered() {
        return registered;
    }

    @Override
    public void onOpened(MetadataView state) {
        if (isCurrent(state)) {
            settle(state);
        }
    }

    private boolean isCurrent(MetadataView state) {
        NodeInfo known = state.node(self);
        return known != null && known.session() >= awaited;
    }

    /** Reconciles all local groups with the metadata. */
    private void settle(MetadataView state) {
        designated(state, state.controlGroups());
        state.tombstones().forEach(this::purge);
        List<Tombstone.Purge> left = new ArrayList<>();
        for (ControlGroup group : state.controlGroups()) {
            if (group.leaving().contains(self)) {
                left.add(new Tombstone.Purge(group.stream(), group.id(), self));
            }
        }
        left(state, left);
        state.streams().forEach(this::streamChanged);
        partitions.all().forEach(this::configureGroups);
        registered = true;
    }

    @Override
    public void onEvents(MetadataView state, List<MetadataEvent> events) {
        if (!registered) {
            onOpened(state);
            return;
        }
        // Each pass covers all groups of a stream, so one pass serves all events of the command.
        Set<ObjectId> regrouped = new LinkedHashSet<>();
        for (MetadataEvent event : events) {
            switch (event) {
                case MetadataEvent.TermStarted started -> designated(state, started.groups());
                case MetadataEvent.LearnersChanged changed -> designated(state, changed.groups());
                case MetadataEvent.Established done ->
                        done.groups().forEach(id -> established(state.controlGroup(id)));
                case MetadataEvent.ReplicasLeft gone -> left(state, gone.purges());
                case MetadataEvent.StreamChanged changed -> streamChanged(changed.stream());
                case MetadataEvent.StreamDeleted deleted -> purge(deleted.tombstone());
                case MetadataEvent.GroupCreated created ->
                        regrouped.add(created.group().streamId());
                case MetadataEvent.GroupChanged changed ->
                        regrouped.add(changed.group().streamId());
                case MetadataEvent.PipelineChanged changed ->
                        regrouped.add(changed.pipeline().streamId());
                case MetadataEvent.GroupDeleted deleted -> {
                    regrouped.add(deleted.group().streamId());
                    purge(deleted.tombstone());
                }
                case MetadataEvent.StreamCreated _,
                        MetadataEvent.NodeChanged _,
                        MetadataEvent.NodeRemoved _,
                        MetadataEvent.LevelReached _,
                        MetadataEvent.NamespaceCreated _,
                        MetadataEvent.NamespaceChanged _,
                        MetadataEvent.NamespaceDeleted _,
                        MetadataEvent.Purged _ -> {}
            }
        }
        regrouped.forEach(this::configureGroups);
    }

    private void designated(MetadataView state, Collection<ControlGroup> groups) {
        // Partitions first, because consumer controllers need theirs.
        groups.stream()
                .filter(group ->
                        isNeeded(state, group) || partitions.log(group.id().value()) != null)
                .sorted(Comparator.comparing(ControlGroup::kind).thenComparing(ControlGroup::id))
                .forEach(group -> {
                    StreamInfo stream = state.stream(group.stream());
                    if (stream != null) {
                        Shard shard = shardOf(group.stream(), group.partition());
                        places.put(group.id().value(), shard);
                        Told told = new Told(group, stream, shard, isNeeded(state, group));
                        shard.execute(() -> designate(told, REOPEN_TRIES));
                    }
                });
    }

    /** A follower cannot tell from its leader's messages that the term is established. */
    private void established(@Nullable ControlGroup group) {
        if (group == null || !group.isHeldBy(self) || self.equals(group.leader())) {
            return;
        }
        shardOf(group.stream(), group.partition())
                .execute(() -> {
                    ReplicaLog log = partitions.log(group.id().value());
                    if (log != null) {
                        log.established(group.establishedTerm());
                    }
                });
    }

    /**
     * Whether the group must be open on this node. A partition must also be open if its consumer
     * controller is.
     */
    private boolean isNeeded(MetadataView state, ControlGroup group) {
        ControlGroup rider = group.kind() == ControlGroupKind.SPC ? rider(state, group) : null;
        return group.isHeldBy(self) || (rider != null && rider.isHeldBy(self));
    }

    private static @Nullable ControlGroup rider(MetadataView state, ControlGroup partition) {
        return state.controlGroup(ControlGroupKind.SCC, partition.stream(), partition.partition());
    }

    private Shard shardOf(ObjectId stream, int partition) {
        return shards.get(
                Math.floorMod(Long.hashCode(stream.value() * 31 + partition), shards.size()));
    }

    private record Told(ControlGroup group, StreamInfo stream, Shard shard, boolean needed) {}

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
            ReplicationInput.Designated designation =
                    new ReplicationInput.Designated(
                            group.term(),
                            group.leader(),
                            new ReplicaSet(group.replicas()),
                            group.establishedTerm(),
                            new ReplicaSet(group.establishedReplicas()),
                            new ReplicaSet(group.learners()));
            if (log.isToBeDropped(designation)) {
                beginAnew(told);
            } else {
                log.designated(designation);
            }
        }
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
     * Shard thread only.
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
                                group.id().value(), partition, directory, consumerServices);
                partitions.add(controller);
                yield controller.log();
            }
        };
    }

    // ------------------------------------------------------------------ peers

    /**
     * Passes a message of another node to the group's log, and takes over its payload. Messages for
     * groups that are not open are dropped; the sender repeats them. Called on the connection's
     * thread.
     *
     * @throws MalformedMessageException if the payload does not match the message; the connection
     *     should be closed
     */
    public void received(NodeId from, long group, PeerMessage message, @Nullable Payload bytes)
            throws MalformedMessageException {
        ReplicaLog log = partitions.log(group);
        if (log == null) {
            if (bytes != null) {
                bytes.release();
            }
            return;
        }
        PeerPayload payload = Arrivals.check(message, bytes);
        Runnable task = () -> log.received(from, message, payload);
        if (log.isCached() && payload instanceof PeerPayload.Records) {
            log.shard().executeHere(task);
        } else {
            log.shard()
                    .execute(task); // may read from disk, so it must run on the shard's own thread
        }
    }

    /** Reports that a node was connected, reconnected or disconnected. Thread-safe. */
    public void peerChanged(NodeId peer, boolean up) {
        for (Shard shard : shards) {
            shard.execute(() -> {
                for (ReplicaLog log : partitions.logs()) {
                    if (log.shard().equals(shard)) {
                        log.peer(peer, up);
                    }
                }
            });
        }
    }

    private void streamChanged(StreamInfo stream) {
        for (int index = 0; index < stream.spec().partitions(); index++) {
            int partition = index;
            // Sent to the shard even if the partition is not open: it may be about to open.
            shardOf(stream.id(), partition)
                    .execute(() -> {
                        StreamController controller = partitions.partition(stream.id(), partition);
                        if (controller != null) {
                            controller.configure(stream.spec());
                        }
                    });
        }
    }

    private void configureGroups(ObjectId stream) {
        for (StreamController partition : partitions.all()) {
            if (partition.place().stream().equals(stream)) {
                configureGroups(partition);
            }
        }
    }

    private void configureGroups(StreamController partition) {
        partition
                .shard()
                .execute(() -> {
                    ConsumerController consumers = partitions.consumersOf(partition.log().group());
                    if (consumers != null) {
                        consumers.configure();
                    }
                });
    }

    // ------------------------------------------------------------------ closing

    /**
     * Handles replicas that were removed from this node. A partition stays while its consumer
     * controller is needed here: the next term of that controller may have to recover from this
     * node.
     */
    private void left(MetadataView state, Collection<Tombstone.Purge> gone) {
        Set<Tombstone.Purge> due = new LinkedHashSet<>();
        for (Tombstone.Purge purge : purges.mine(gone)) {
            ControlGroup group = state.controlGroup(purge.controlGroup());
            if (group == null) {
                due.add(purge);
            } else if (!isNeeded(state, group)) {
                ControlGroup partition =
                        state.controlGroup(ControlGroupKind.SPC, group.stream(), group.partition());
                due.add(purge);
                if (partition != null && partition.leaving().contains(self)) {
                    due.add(new Tombstone.Purge(partition.stream(), partition.id(), self));
                }
            }
        }
        drop(due);
    }

    /** Closes these groups and deletes their data, each on its own shard. */
    private void drop(Collection<Tombstone.Purge> all) {
        for (Tombstone.Purge purge : purges.mine(all)) {
            long group = purge.controlGroup().value();
            // Uses the assigned shard even if the group is not open: it may be about to open.
            Shard place = places.remove(group);
            Shard shard = place == null ? shards.getFirst() : place;
            shard.execute(() -> {
                anew.values().remove(group);
                close(group, StopReason.DELETED);
                purges.drop(purge, shard);
            });
        }
    }

    /** Closes a group. A partition's consumer controller is closed with it. Shard thread only. */
    private void close(long group, StopReason reason) {
        StreamController partition = partitions.partition(group);
        ConsumerController consumers =
                partition == null ? partitions.consumers(group) : partitions.consumersOf(group);
        if (consumers != null) {
            partitions.remove(consumers);
            consumers.close(reason);
        }
        if (partition != null) {
            partitions.remove(partition);
            partition.close(reason);
        }
    }

    /** Deletes the data that a tombstone lists for this node, then confirms the deletion. */
    private void purge(Tombstone tombstone) {
        if (ReplicaPurges.isWholeLog(tombstone)) {
            drop(tombstone.pending());
        } else {
            // The data of a deleted consumer group disappears with a later snapshot.
            purges.mine(tombstone.pending()).forEach(purges::confirm);
        }
    }

    /** Closes all groups, because the node is stopping. */
    public void close() {
        for (StreamController partition : List.copyOf(partitions.all())) {
            long group = partition.log().group();
            partition.shard().execute(() -> close(group, StopReason.SHUTDOWN));
        }
    }
}
