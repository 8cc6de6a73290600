package io.hadron.core.cluster;

import io.hadron.core.cluster.document.CompletedRequest;
import io.hadron.core.model.AuditRecord;
import io.hadron.core.model.ControlGroup;
import io.hadron.core.model.ControlGroupId;
import io.hadron.core.model.ControlGroupKind;
import io.hadron.core.model.Healing;
import io.hadron.core.model.KafkaGroupConfig;
import io.hadron.core.model.Labels;
import io.hadron.core.model.NamespaceName;
import io.hadron.core.model.NodeId;
import io.hadron.core.model.NodeInfo;
import io.hadron.core.model.NodeMode;
import io.hadron.core.model.ObjectId;
import io.hadron.core.model.ObjectRef;
import io.hadron.core.model.QualifiedName;
import io.hadron.core.model.SchemaObject;
import io.hadron.core.model.SchemaObject.GroupInfo;
import io.hadron.core.model.SchemaObject.LinkInfo;
import io.hadron.core.model.SchemaObject.NamespaceInfo;
import io.hadron.core.model.SchemaObject.PipelineInfo;
import io.hadron.core.model.SchemaObject.ScheduleInfo;
import io.hadron.core.model.SchemaObject.StreamInfo;
import io.hadron.core.model.SchemaObject.WorkInfo;
import io.hadron.core.model.Tombstone;
import io.hadron.core.tier.TierToken;
import java.util.Collection;
import java.util.List;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * The metadata at one version. Immutable and safe for use by several threads. Collections are
 * sorted by key.
 */
public interface MetadataView {
    /** The log index of the last applied command. */
    long version();

    /**
     * Like {@link #version}, but new rows of the tier leave it alone. They may come every second,
     * and must not repeat work over all partitions. It is not stored, so it may differ between
     * nodes.
     */
    long layoutVersion();

    /** The version of the last change set that changed an object; 0 if there is none. */
    long schemaVersion();

    /** Returns the id of the next object. No object with a lower id will be created. */
    long nextId();

    /** Returns the first producer id that no node has reserved. */
    long nextProducerId();

    /**
     * The cluster's {@link io.hadron.core.model.FeatureLevel}. Nodes write only formats of this
     * level.
     */
    int featureLevel();

    /** Null until the first node has registered. */
    @Nullable UUID clusterId();

    /** The value of the tier's identity file. Null until the tier is first used. */
    @Nullable UUID tierIdentity();

    TierToken tierToken();

    @Nullable NodeInfo node(NodeId id);

    Collection<NodeInfo> nodes();

    Healing healing();

    /** Whether a node with this id existed and was removed. */
    boolean wasRemoved(NodeId id);

    @Nullable NamespaceInfo namespace(NamespaceName name);

    Collection<NamespaceInfo> namespaces();

    @Nullable StreamInfo stream(QualifiedName name);

    @Nullable StreamInfo stream(ObjectId id);

    /** All streams, by id. */
    Collection<StreamInfo> streams();

    @Nullable GroupInfo group(QualifiedName name);

    @Nullable GroupInfo group(ObjectId id);

    /** All consumer groups, by id. */
    Collection<GroupInfo> groups();

    /** The consumer groups of a stream. */
    List<GroupInfo> groupsOf(ObjectId stream);

    /** The native groups of a Kafka share group, the oldest first. */
    List<GroupInfo> groupsOfShareGroup(QualifiedName name);

    @Nullable PipelineInfo pipeline(QualifiedName name);

    @Nullable PipelineInfo pipeline(ObjectId id);

    /** All pipelines, by id. */
    Collection<PipelineInfo> pipelines();

    /** The pipelines whose input is a stream, by id. */
    List<PipelineInfo> pipelinesOf(ObjectId stream);

    /** The groups and pipelines whose {@code deadLetter} is a stream, by id. */
    List<SchemaObject> letterOwnersOf(QualifiedName stream);

    /** All connectors, jobs, accounts and plugins, by kind and name. */
    Collection<WorkInfo> work();

    @Nullable LinkInfo link(String name);

    Collection<LinkInfo> links();

    Collection<ScheduleInfo> schedules();

    /** Roles, issuers, credentials, and the security modes of the nodes. */
    AccessView access();

    /** The remembered changes of objects, users and tokens after a version, oldest first. */
    Iterable<CompletedRequest> changesAfter(long version);

    /** The object that a document names, or null. */
    @Nullable SchemaObject object(ObjectRef ref);

    /** The objects of all kinds of documents. Those of the whole cluster come last. */
    List<SchemaObject> objects();

    @Nullable ControlGroup controlGroup(ControlGroupId id);

    @Nullable ControlGroup controlGroup(ControlGroupKind kind, ObjectId stream, int partition);

    /** All control groups, by id. */
    Collection<ControlGroup> controlGroups();

    /**
     * The control groups of a stream, by partition. A stream has control groups of kind SCC once it
     * has had a consumer group or a pipeline.
     */
    List<ControlGroup> controlGroupsOf(ControlGroupKind kind, ObjectId stream);

    /** The control groups whose data a node holds or still has to delete, by id. */
    List<ControlGroup> controlGroupsOn(NodeId node);

    /** The control groups that have learners or whose term is not established, by id. */
    Collection<ControlGroup> unsettledControlGroups();

    NodeShare shareOf(NodeId node);

    /** Entries of one view that another view lacks, or has with other values. */
    record Difference(
            List<NodeInfo> nodes, List<StreamInfo> streams, List<ControlGroup> controlGroups) {}

    /**
     * Compares two views. If commands led from one to the other, only their changes are visited.
     */
    Difference notIn(MetadataView other);

    /** Deleted objects whose data some nodes still have. */
    Collection<Tombstone> tombstones();

    @Nullable Tombstone tombstone(ObjectId id);

    /** The configs that were set for one of Kafka's group ids. */
    Labels kafkaGroupConfig(String group);

    Collection<KafkaGroupConfig> kafkaGroupConfigs();

    /** The highest revision that a branch has deployed; 0 if there is none. */
    long branchRevision(String branch);

    /** Records of actions that may have lost data, and of raised feature levels; oldest first. */
    Collection<AuditRecord> audit();

    /** The number of partitions of all streams. */
    int partitionCount();

    /** This view with some nodes marked as down. */
    MetadataView without(Collection<NodeId> nodes);

    /**
     * A hash of the whole state, equal on all nodes at the same version. Slow: it reads every
     * entry.
     */
    long digest();

    /** Returns true if the node is a member of the cluster, and up. */
    default boolean isUp(NodeId id) {
        NodeInfo node = node(id);
        return node != null && node.isUp();
    }

    /** Returns true if the node's replicas are to move away: it drains, or healing gives it up. */
    default boolean isBeingEmptied(NodeInfo node) {
        return node.mode() == NodeMode.DRAINING || healing().givesUp(node);
    }

    /** Returns true if the node is a member that healing gives up. */
    default boolean isGivenUp(NodeId id) {
        NodeInfo node = node(id);
        return node != null && healing().givesUp(node);
    }
}
