package io.hadron.control.consumer;

import io.hadron.control.log.ReplicaLog;
import io.hadron.control.stream.ReadablePartition;
import io.hadron.core.cluster.MetadataView;
import io.hadron.core.consumer.model.ConsumerInput;
import io.hadron.core.model.ControlGroup;
import io.hadron.core.model.ControlGroupKind;
import io.hadron.core.model.FeatureLevel;
import io.hadron.core.model.ObjectId;
import io.hadron.core.model.SchemaObject.GroupInfo;
import io.hadron.proto.wire.peer.EventMessage;
import io.hadron.proto.wire.peer.TransactionMessage;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Keeps paused groups paused on an added partition. Each partition stores the pause itself, so the
 * new one asks partition 0 before it starts a group. Pipelines ask with the same messages. Shard
 * thread only.
 */
final class AddedGroups {
    private static final long REPEAT_MS = 200;

    private final LeadingMachine leader;
    private final ReadablePartition partition;
    private final ReplicaLog log;
    private final Map<ObjectId, ConsumerInput.GroupConfigured> waiting = new TreeMap<>();

    AddedGroups(LeadingMachine leader, ReadablePartition partition, ReplicaLog log) {
        this.leader = leader;
        this.partition = partition;
        this.log = log;
    }

    /** Passes a definition to the machine, at once unless the group must ask first. */
    void configure(ConsumerInput.GroupConfigured definition) {
        ObjectId id = definition.group();
        if (leader.machine().report(id) != null || !isAddedFor(id)) {
            leader.step(definition);
        } else if (waiting.put(id, definition) == null) {
            ask(id);
        }
    }

    /**
     * All ids come from one counter, so the larger id is the newer one. A following group gets its
     * pause from its source.
     */
    private boolean isAddedFor(ObjectId id) {
        MetadataView view = partition.metadata();
        GroupInfo group = view.group(id);
        ControlGroup own = controlGroup(ControlGroupKind.SPC, partition.place().index());
        return view.featureLevel() >= FeatureLevel.SAFE_DEFAULTS
                && partition.place().index() > 0
                && group != null
                && !group.spec().mirror()
                && own != null
                && own.id().value() > id.value();
    }

    private void ask(ObjectId id) {
        if (partition.metadata().group(id) == null) {
            waiting.remove(id);
        } else if (waiting.containsKey(id)) {
            send(0, id, EventMessage.newBuilder().setAdded(true));
            partition.shard().schedule(REPEAT_MS, () -> ask(id));
        }
    }

    /** Tells whether a message is about a group, and not about a pipeline. */
    boolean concerns(EventMessage message) {
        return (message.hasAdded() || message.hasPaused())
                && partition.metadata().group(new ObjectId(message.getPipeline())) != null;
    }

    /** Takes the question or its answer. */
    void received(EventMessage message) {
        ObjectId id = new ObjectId(message.getPipeline());
        if (!leader.isLeading()) {
            return;
        }
        ConsumerInput.GroupConfigured definition = message.hasPaused() ? waiting.remove(id) : null;
        if (definition != null) {
            leader.step(definition);
            if (message.getPaused()) {
                leader.step(new ConsumerInput.Pause(id));
            }
        } else if (message.hasAdded() && leader.machine().report(id) != null) {
            boolean paused = leader.machine().isPaused(id);
            leader.afterCommit(
                    () ->
                            send(
                                    message.getPartition(),
                                    id,
                                    EventMessage.newBuilder().setPaused(paused)),
                    () -> {});
        }
    }

    void end() {
        waiting.clear();
    }

    private void send(int index, ObjectId group, EventMessage.Builder message) {
        ControlGroup to = controlGroup(ControlGroupKind.SCC, index);
        if (to != null) {
            message.setPipeline(group.value()).setPartition(partition.place().index());
            partition
                    .post()
                    .send(
                            TransactionMessage.newBuilder()
                                    .setTo(to.id().value())
                                    .setFrom(log.group())
                                    .setEvents(message)
                                    .build());
        }
    }

    private @Nullable ControlGroup controlGroup(ControlGroupKind kind, int index) {
        return partition.metadata().controlGroup(kind, partition.place().stream(), index);
    }
}
