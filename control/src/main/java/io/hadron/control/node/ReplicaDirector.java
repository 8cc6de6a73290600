package io.hadron.control.node;

import io.hadron.control.consumer.ConsumerController;
import io.hadron.control.consumer.ConsumerServices;
import io.hadron.control.consumer.GroupDirectory;
import io.hadron.control.node.ReplicaLifecycle.Told;
import io.hadron.control.schedule.ScheduleDriver;
import io.hadron.control.shard.Shard;
import io.hadron.control.stream.StreamClock;
import io.hadron.control.stream.StreamController;
import io.hadron.control.stream.StreamServices;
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
import io.hadron.core.replication.StopReason;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Opens and closes the control groups of this node and passes on their designations, as the cluster
 * controller's events demand. Ignores all events before the one that registers this process. Data
 * is deleted only after a committed deletion.
 *
 * <p>Events arrive on the controller's apply thread and are passed to the shards, where {@link
 * ReplicaLifecycle} carries them out. A consumer controller lives on its partition's shard. When
 * many designations come at once, those of idle partitions wait in a {@link DesignationQueue}.
 */
public final class ReplicaDirector implements ControllerListener {

    private final NodeId self;
    private final ShardQueues queues;
    private final BackgroundPace pace;
    private final Partitions partitions;
    private final StreamClock clock;
    private final ReplicaPurges purges;
    private final ReplicaLifecycle replicas;
    private final DormancyWatch dormancy;

    private volatile long awaited = Long.MAX_VALUE;
    private volatile boolean registered;

    ReplicaDirector(
            NodeId self,
            List<? extends Shard> shards,
            Partitions partitions,
            GroupDirectory directory,
            StreamServices streamServices,
            ConsumerServices consumerServices,
            NodeGroups.Controller controller,
            BackgroundPace pace) {
        this.self = self;
        this.pace = pace;
        this.partitions = partitions;
        this.clock = streamServices.clock();
        this.purges = new ReplicaPurges(self, controller.sender(), controller.timer());
        this.dormancy = new DormancyWatch(self, controller, partitions);
        this.replicas =
                new ReplicaLifecycle(
                        partitions, directory, streamServices, consumerServices, purges, dormancy);
        this.queues = new ShardQueues(shards, partitions, replicas, streamServices.logs(), pace);
        partitions.onDemand(this::demanded);
        partitions.onClockJump(dormancy::recheck);
    }

    private void demanded(long group) {
        queues.hurry(group);
        dormancy.wake(group);
        // A leader that still serves must not wait for the controller's answer.
        StreamController partition = partitions.peek(group);
        if (partition != null && partition.dormancy().hasMissedPeers()) {
            partition.shard().execute(() -> replicas.tellPeers(group));
        }
    }

    /**
     * Lets partitions become dormant after this time without use; zero = never. Call it once,
     * before the registration.
     */
    public void dormantAfter(Duration idle) {
        dormancy.start(idle.toMillis());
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

    /** Returns the entrance for messages and connections of other nodes. */
    public ShardQueues queues() {
        return queues;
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
        for (ControlGroup group : state.controlGroupsOn(self)) {
            if (group.leaving().contains(self)) {
                left.add(new Tombstone.Purge(group.stream(), group.id(), self));
            }
        }
        left(state, left);
        if (registered) { // otherwise all groups open with these definitions
            state.streams().forEach(stream -> streamChanged(state, stream));
            partitions.all().forEach(this::configureGroups);
        }
        directSchedules(state);
        dormancy.directed(state, awaited);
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
                case MetadataEvent.StreamChanged changed -> streamChanged(state, changed.stream());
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
                case MetadataEvent.DormancyChanged changed ->
                        changed.partitions().forEach(id -> dormancyChanged(state.controlGroup(id)));
                case MetadataEvent.NodeChanged _, MetadataEvent.NodeRemoved _ -> dormancy.recheck();
                // A level may change the defaults of stored objects.
                case MetadataEvent.LevelReached _ ->
                        partitions.all().forEach(this::configureGroups);
                case MetadataEvent.StreamCreated _,
                        MetadataEvent.ScheduleChanged _,
                        MetadataEvent.AccessChanged _,
                        MetadataEvent.NamespaceCreated _,
                        MetadataEvent.NamespaceChanged _,
                        MetadataEvent.NamespaceDeleted _,
                        MetadataEvent.Purged _ -> {}
            }
        }
        regrouped.forEach(this::configureGroups);
        if (events.stream().anyMatch(ReplicaDirector::concernsSchedules)) {
            directSchedules(state);
        }
        dormancy.directed(state, awaited);
    }

    private void dormancyChanged(@Nullable ControlGroup group) {
        if (group == null || !group.isHeldBy(self)) {
            return;
        }
        long id = group.id().value();
        if (group.isDormant()) {
            queues.of(group).shard().execute(() -> dormancy.check(id));
        } else {
            var _ = partitions.partition(id); // a wake counts as a use, whichever node asked for it
            queues.of(group).shard().execute(() -> replicas.tellPeers(id));
        }
    }

    private static boolean concernsSchedules(MetadataEvent event) {
        return event instanceof MetadataEvent.ScheduleChanged
                || event instanceof MetadataEvent.TermStarted;
    }

    private void directSchedules(MetadataView state) {
        partitions.schedules().reconcile(state, self, this::scheduleDriver);
    }

    private ScheduleDriver scheduleDriver(ControlGroup group) {
        return new ScheduleDriver(
                queues.of(group).shard(),
                clock,
                () -> Optional.ofNullable(partitions.partition(group.id().value())));
    }

    private void designated(MetadataView state, Collection<ControlGroup> groups) {
        // Partitions first, because consumer controllers need theirs.
        List<ControlGroup> local =
                groups.stream()
                        .filter(group ->
                                isNeeded(state, group)
                                        || partitions.log(group.id().value()) != null)
                        .sorted(
                                Comparator.comparing(ControlGroup::kind)
                                        .thenComparing(ControlGroup::id))
                        .toList();
        for (ControlGroup group : local) {
            StreamInfo stream = state.stream(group.stream());
            ControlGroup partition =
                    group.kind() == ControlGroupKind.SPC
                            ? group
                            : state.controlGroup(
                                    ControlGroupKind.SPC, group.stream(), group.partition());
            if (stream == null || partition == null) {
                continue;
            }
            DesignationQueue queue = queues.place(group);
            Told told =
                    new Told(
                            group,
                            partition.id().value(),
                            stream,
                            queue.shard(),
                            isNeeded(state, group));
            if (local.size() > pace.few()) {
                queue.tellInTurn(told);
            } else {
                queue.tell(told);
            }
        }
    }

    /** A follower cannot tell from its leader's messages that the term is established. */
    private void established(@Nullable ControlGroup group) {
        if (group == null || !group.isHeldBy(self) || self.equals(group.leader())) {
            return;
        }
        DesignationQueue queue = queues.of(group);
        queue.shard().execute(() -> queue.established(group));
    }

    /**
     * Whether the group must be open on this node. A partition must also be open if its consumer
     * controller is.
     */
    private boolean isNeeded(MetadataView state, ControlGroup group) {
        if (group.isHeldBy(self)) {
            return true;
        }
        ControlGroup rider = group.kind() == ControlGroupKind.SPC ? rider(state, group) : null;
        return rider != null && rider.isHeldBy(self);
    }

    private static @Nullable ControlGroup rider(MetadataView state, ControlGroup partition) {
        return state.controlGroup(ControlGroupKind.SCC, partition.stream(), partition.partition());
    }

    private void streamChanged(MetadataView state, StreamInfo stream) {
        for (ControlGroup group : state.controlGroupsOf(ControlGroupKind.SPC, stream.id())) {
            DesignationQueue queue = queues.of(group);
            // Sent to the shard even if the partition is not open: it may be about to open.
            queue.shard()
                    .execute(() -> {
                        queue.advance(group.id().value());
                        StreamController controller =
                                partitions.partition(stream.id(), group.partition());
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
            DesignationQueue queue = queues.remove(group);
            queue.shard()
                    .execute(() -> {
                        queue.advance(group);
                        replicas.delete(purge, queue.shard());
                    });
        }
    }

    /** Deletes the data that a tombstone lists for this node, then confirms the deletion. */
    private void purge(Tombstone tombstone) {
        if (ReplicaPurges.isWholeLog(tombstone)) {
            drop(tombstone.pending());
        } else {
            // The data of a deleted consumer group disappears with a later snapshot.
            purges.confirm(purges.mine(tombstone.pending()));
        }
    }

    /** Closes all groups, because the node is stopping. */
    public void close() {
        dormancy.close();
        partitions.schedules().close();
        queues.clear();
        for (StreamController partition : List.copyOf(partitions.all())) {
            long group = partition.log().group();
            partition.shard().execute(() -> replicas.close(group, StopReason.SHUTDOWN));
        }
    }
}
