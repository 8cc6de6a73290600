package io.hadron.core.cluster.state;

import io.hadron.core.cluster.MetadataView;
import io.hadron.core.cluster.NodeShare;
import io.hadron.core.cluster.document.CompletedRequest;
import io.hadron.core.machine.Digest;
import io.hadron.core.model.AuditRecord;
import io.hadron.core.model.ControlGroup;
import io.hadron.core.model.ControlGroupId;
import io.hadron.core.model.ControlGroupKind;
import io.hadron.core.model.FeatureLevel;
import io.hadron.core.model.Healing;
import io.hadron.core.model.KafkaGroupConfig;
import io.hadron.core.model.Labels;
import io.hadron.core.model.NamespaceName;
import io.hadron.core.model.NodeId;
import io.hadron.core.model.NodeInfo;
import io.hadron.core.model.NodeState;
import io.hadron.core.model.ObjectId;
import io.hadron.core.model.ObjectName;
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
import io.hadron.core.model.ShareGroupNames;
import io.hadron.core.model.Tombstone;
import io.hadron.core.tier.TierToken;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.UUID;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * The state of the metadata machine: an immutable snapshot. New states are made by {@link
 * MetadataEditor}.
 */
public final class MetadataState implements MetadataView {
    private final long version;
    private final long layoutVersion;
    private final Tables tables;

    MetadataState(long version, Tables tables) {
        this(version, version, tables);
    }

    private MetadataState(long version, long layoutVersion, Tables tables) {
        this.layoutVersion = layoutVersion;
        this.version = version;
        this.tables = tables;
    }

    /** The state before the first command. It has only the default namespace. */
    public static MetadataState genesis() {
        return MetadataEditor.genesis(0).state();
    }

    /**
     * Builds the state from stored entries, in any order. Without entries it is {@link #genesis()}.
     */
    public static MetadataState load(Iterable<StateEntry> entries, long version) {
        MetadataEditor editor = MetadataEditor.genesis(version);
        editor.load(entries);
        return editor.state();
    }

    /** This state under a later version, after commands that changed nothing. */
    public MetadataState at(long laterVersion) {
        return new MetadataState(laterVersion, tables);
    }

    /** This state, which differs from an earlier one only in rows of the tier. */
    MetadataState withLayoutOf(MetadataState earlier) {
        return new MetadataState(version, earlier.layoutVersion, tables);
    }

    @Override
    public MetadataState without(Collection<NodeId> nodes) {
        MetadataEditor editor = new MetadataEditor(this, version);
        for (NodeId id : nodes) {
            NodeInfo node = editor.node(id);
            if (node != null) {
                editor.put(node.withState(NodeState.DOWN));
            }
        }
        return editor.state();
    }

    Tables tables() {
        return tables;
    }

    public Counters counters() {
        return tables.counters;
    }

    /** The change set that was applied under this request id, or null if it is not remembered. */
    public @Nullable CompletedRequest request(String requestId) {
        return tables.requestIds.get(requestId);
    }

    /** The remembered change sets, oldest first. */
    public Collection<CompletedRequest> requests() {
        return tables.requests.values();
    }

    public @Nullable CompletedRequest lastRequest() {
        return tables.requests.last();
    }

    /** The number of changes in all remembered requests. */
    public int rememberedChanges() {
        return tables.requestChanges;
    }

    /** The entries from which {@link #load} builds this state. */
    public List<StateEntry> entries() {
        List<StateEntry> all = new ArrayList<>();
        all.add(new StateEntry.CountersEntry(tables.counters));
        if (tables.level > FeatureLevel.FIRST) {
            all.add(new StateEntry.LevelEntry(tables.level));
        }
        tables.nodes.values().forEach(node -> all.add(new StateEntry.NodeEntry(node)));
        tables.stored().forEach(object -> all.add(new StateEntry.ObjectEntry(object)));
        controlGroups().forEach(group -> all.add(new StateEntry.ControlGroupEntry(group)));
        tables.tombstones.values().forEach(dead -> all.add(new StateEntry.TombstoneEntry(dead)));
        tables.requests.values().forEach(done -> all.add(new StateEntry.RequestEntry(done)));
        all.addAll(branches());
        tables.audit.values().forEach(done -> all.add(new StateEntry.AuditEntry(done)));
        tables.access.addEntriesTo(all);
        if (tables.tierIdentity != null) {
            all.add(new StateEntry.TierIdentityEntry(tables.tierIdentity));
        }
        if (!tables.tierToken.equals(TierToken.NONE)) {
            all.add(new StateEntry.TierTokenEntry(tables.tierToken));
        }
        if (!tables.healing.equals(Healing.NONE)) {
            all.add(new StateEntry.HealingEntry(tables.healing));
        }
        kafkaGroupConfigs().forEach(config -> all.add(new StateEntry.KafkaGroupEntry(config)));
        return all;
    }

    @Override
    public long version() {
        return version;
    }

    @Override
    public long layoutVersion() {
        return layoutVersion;
    }

    @Override
    public Healing healing() {
        return tables.healing;
    }

    @Override
    public @Nullable UUID tierIdentity() {
        return tables.tierIdentity;
    }

    @Override
    public TierToken tierToken() {
        return tables.tierToken;
    }

    @Override
    public long nextId() {
        return counters().nextId();
    }

    @Override
    public long nextProducerId() {
        return counters().nextProducerId();
    }

    @Override
    public long schemaVersion() {
        return tables.counters.schemaVersion();
    }

    @Override
    public int featureLevel() {
        return tables.level;
    }

    @Override
    public @Nullable UUID clusterId() {
        return tables.counters.clusterId();
    }

    @Override
    public @Nullable NodeInfo node(NodeId id) {
        return tables.nodes.get(id);
    }

    @Override
    public Collection<NodeInfo> nodes() {
        return tables.nodes.values();
    }

    @Override
    public boolean wasRemoved(NodeId id) {
        return id.value() < tables.counters.nextNodeId() && node(id) == null;
    }

    @Override
    public @Nullable NamespaceInfo namespace(NamespaceName name) {
        return tables.namespaces.get(name);
    }

    @Override
    public Collection<NamespaceInfo> namespaces() {
        return tables.namespaces.values();
    }

    @Override
    public @Nullable StreamInfo stream(QualifiedName name) {
        return tables.streamNames.get(name);
    }

    @Override
    public @Nullable StreamInfo stream(ObjectId id) {
        return tables.streams.get(id);
    }

    @Override
    public Collection<StreamInfo> streams() {
        return tables.streams.values();
    }

    @Override
    public @Nullable GroupInfo group(QualifiedName name) {
        return tables.groupNames.get(name);
    }

    @Override
    public @Nullable GroupInfo group(ObjectId id) {
        return tables.groups.get(id);
    }

    @Override
    public Collection<GroupInfo> groups() {
        return tables.groups.values();
    }

    @Override
    public List<GroupInfo> groupsOfShareGroup(QualifiedName name) {
        String stem = ShareGroupNames.stem(name.name().value());
        List<GroupInfo> found = new ArrayList<>();
        for (GroupInfo group : tables.groupNames.valuesFrom(name.sibling(new ObjectName(stem)))) {
            if (!group.name().namespace().equals(name.namespace())
                    || !group.name().name().value().startsWith(stem)) {
                break;
            }
            if (group.name().equals(name)
                    || ShareGroupNames.shareGroup(group.name(), group.spec(), group.meta().labels())
                            .equals(name)) {
                found.add(group);
            }
        }
        found.sort(Comparator.comparingLong(group -> group.id().value()));
        return found;
    }

    @Override
    public List<GroupInfo> groupsOf(ObjectId stream) {
        return readersOf(stream, tables.streamGroups, GroupInfo::streamId);
    }

    @Override
    public @Nullable PipelineInfo pipeline(QualifiedName name) {
        return tables.pipelineNames.get(name);
    }

    @Override
    public @Nullable PipelineInfo pipeline(ObjectId id) {
        return tables.pipelines.get(id);
    }

    @Override
    public Collection<PipelineInfo> pipelines() {
        return tables.pipelines.values();
    }

    @Override
    public List<PipelineInfo> pipelinesOf(ObjectId stream) {
        return readersOf(stream, tables.streamPipelines, PipelineInfo::streamId);
    }

    @Override
    public List<SchemaObject> letterOwnersOf(QualifiedName stream) {
        List<SchemaObject> found = new ArrayList<>();
        for (SchemaObject owner :
                tables.letterOwners.valuesFrom(new Tables.LetterOwnerKey(stream, 0))) {
            Tables.LetterOwnerKey key = Tables.LetterOwnerKey.of(owner);
            if (key == null || !key.stream().equals(stream)) {
                break;
            }
            found.add(owner);
        }
        return found;
    }

    private static <T> List<T> readersOf(
            ObjectId stream,
            SortedTree<Tables.StreamReaderKey, T> index,
            Function<T, ObjectId> input) {
        List<T> found = new ArrayList<>();
        for (T reader : index.valuesFrom(new Tables.StreamReaderKey(stream, 0))) {
            if (!input.apply(reader).equals(stream)) {
                break;
            }
            found.add(reader);
        }
        return found;
    }

    @Override
    public Collection<WorkInfo> work() {
        return tables.work.values();
    }

    @Override
    public AccessState access() {
        return tables.access;
    }

    @Override
    public @Nullable LinkInfo link(String name) {
        return tables.links.get(name);
    }

    @Override
    public Collection<LinkInfo> links() {
        return tables.links.values();
    }

    @Override
    public Collection<ScheduleInfo> schedules() {
        return tables.schedules.values();
    }

    @Override
    public Iterable<CompletedRequest> changesAfter(long seen) {
        return tables.requests.valuesFrom(seen + 1);
    }

    @Override
    public @Nullable SchemaObject object(ObjectRef ref) {
        return tables.object(ref);
    }

    @Override
    public List<SchemaObject> objects() {
        return tables.listed();
    }

    @Override
    public @Nullable ControlGroup controlGroup(ControlGroupId id) {
        return tables.controlGroups.get(id);
    }

    @Override
    public @Nullable ControlGroup controlGroup(
            ControlGroupKind kind, ObjectId stream, int partition) {
        return tables.controlGroups.get(kind, stream, partition);
    }

    @Override
    public Collection<ControlGroup> controlGroups() {
        return tables.controlGroups.all();
    }

    @Override
    public List<ControlGroup> controlGroupsOf(ControlGroupKind kind, ObjectId stream) {
        return tables.controlGroups.of(kind, stream);
    }

    @Override
    public List<ControlGroup> controlGroupsOn(NodeId node) {
        return tables.controlGroups.on(node);
    }

    @Override
    public Collection<ControlGroup> unsettledControlGroups() {
        return tables.controlGroups.unsettled();
    }

    @Override
    public NodeShare shareOf(NodeId node) {
        return tables.controlGroups.share(node);
    }

    @Override
    public Difference notIn(MetadataView other) {
        Tables theirs = ((MetadataState) other).tables;
        return new Difference(
                tables.nodes.valuesNotIn(theirs.nodes),
                tables.streams.valuesNotIn(theirs.streams),
                tables.controlGroups.notIn(theirs.controlGroups));
    }

    @Override
    public Collection<Tombstone> tombstones() {
        return tables.tombstones.values();
    }

    @Override
    public @Nullable Tombstone tombstone(ObjectId id) {
        return tables.tombstones.get(id);
    }

    @Override
    public Labels kafkaGroupConfig(String group) {
        KafkaGroupConfig config = tables.kafkaGroups.get(group);
        return config == null ? Labels.NONE : config.configs();
    }

    @Override
    public Collection<KafkaGroupConfig> kafkaGroupConfigs() {
        return tables.kafkaGroups.values();
    }

    @Override
    public long branchRevision(String branch) {
        StateEntry.BranchEntry deployed = branch(branch);
        return deployed == null ? 0 : deployed.branch().revision();
    }

    public StateEntry.@Nullable BranchEntry branch(String name) {
        return tables.branches.get(name);
    }

    /** All branches that have ever deployed a revision. */
    public Collection<StateEntry.BranchEntry> branches() {
        return tables.branches.values();
    }

    @Override
    public Collection<AuditRecord> audit() {
        return tables.audit.values();
    }

    @Override
    public int partitionCount() {
        return tables.streams.values().stream().mapToInt(s -> s.spec().partitions()).sum();
    }

    @Override
    public long digest() {
        Digest digest = new Digest();
        digest.add(Long.toString(version));
        entries().forEach(entry -> digest.add(entry.toString()));
        return digest.value();
    }
}
