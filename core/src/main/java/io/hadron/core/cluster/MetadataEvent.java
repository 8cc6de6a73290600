package io.hadron.core.cluster;

import io.hadron.core.model.ControlGroup;
import io.hadron.core.model.ControlGroupId;
import io.hadron.core.model.NodeInfo;
import io.hadron.core.model.ObjectId;
import io.hadron.core.model.SchemaObject;
import io.hadron.core.model.SchemaObject.GroupInfo;
import io.hadron.core.model.SchemaObject.NamespaceInfo;
import io.hadron.core.model.SchemaObject.StreamInfo;
import io.hadron.core.model.Tombstone;
import io.hadron.core.model.Tombstone.Purge;
import java.util.List;

/**
 * A change of the metadata. Events are reported in the order of the changes. The first event of a
 * control group is {@link TermStarted}.
 */
public sealed interface MetadataEvent {
    /** A node registered, started, was lost, came back, or got another mode or other properties. */
    record NodeChanged(NodeInfo node) implements MetadataEvent {}

    /** A node was removed. Its id is never used again. */
    record NodeRemoved(NodeInfo node) implements MetadataEvent {}

    record LevelReached(int level) implements MetadataEvent {}

    /** Rights may have changed: {@link AccessView#version} has a new value. */
    record AccessChanged(long version) implements MetadataEvent {}

    record NamespaceCreated(NamespaceInfo namespace) implements MetadataEvent {}

    record NamespaceChanged(NamespaceInfo namespace) implements MetadataEvent {}

    record NamespaceDeleted(NamespaceInfo namespace) implements MetadataEvent {}

    record StreamCreated(StreamInfo stream) implements MetadataEvent {}

    record StreamChanged(StreamInfo stream) implements MetadataEvent {}

    /**
     * A stream was deleted, with its control groups and those of its consumers. The tombstone lists
     * the data to delete.
     */
    record StreamDeleted(StreamInfo stream, Tombstone tombstone) implements MetadataEvent {}

    record GroupCreated(GroupInfo group) implements MetadataEvent {}

    record GroupChanged(GroupInfo group) implements MetadataEvent {}

    /**
     * A consumer group was deleted. If its stream is deleted in the same change, the stream's
     * tombstone follows and replaces this one.
     */
    record GroupDeleted(GroupInfo group, Tombstone tombstone) implements MetadataEvent {}

    /** A pipeline was created, changed or deleted. */
    record PipelineChanged(SchemaObject.PipelineInfo pipeline) implements MetadataEvent {}

    /** A schedule was created, changed or deleted. */
    record ScheduleChanged(SchemaObject.ScheduleInfo schedule) implements MetadataEvent {}

    /** Control groups that began a term, with their new state. */
    record TermStarted(List<ControlGroup> groups) implements MetadataEvent {
        public TermStarted {
            groups = List.copyOf(groups);
        }
    }

    /** Control groups whose learners changed, or have caught up, within a term. */
    record LearnersChanged(List<ControlGroup> groups) implements MetadataEvent {
        public LearnersChanged {
            groups = List.copyOf(groups);
        }
    }

    /**
     * Nodes that no longer hold a control group. Each deletes the data and confirms the purge. A
     * node that was away finds its purges in {@link ControlGroup#leaving}.
     */
    record ReplicasLeft(List<Purge> purges) implements MetadataEvent {
        public ReplicasLeft {
            purges = List.copyOf(purges);
        }
    }

    /** Control groups whose current term is now established. */
    record Established(List<ControlGroupId> groups) implements MetadataEvent {
        public Established {
            groups = List.copyOf(groups);
        }
    }

    /** Partitions that became dormant, or woke within their term. */
    record DormancyChanged(List<ControlGroupId> partitions) implements MetadataEvent {
        public DormancyChanged {
            partitions = List.copyOf(partitions);
        }
    }

    /** All nodes have deleted the data of a deleted object. */
    record Purged(ObjectId object) implements MetadataEvent {}
}
