package io.hadron.core.cluster.state;

import io.hadron.core.cluster.document.CompletedRequest;
import io.hadron.core.model.AuditRecord;
import io.hadron.core.model.ControlGroup;
import io.hadron.core.model.FeatureLevel;
import io.hadron.core.model.Healing;
import io.hadron.core.model.KafkaGroupConfig;
import io.hadron.core.model.Managed;
import io.hadron.core.model.NamespaceName;
import io.hadron.core.model.NodeId;
import io.hadron.core.model.NodeInfo;
import io.hadron.core.model.ObjectId;
import io.hadron.core.model.ObjectName;
import io.hadron.core.model.ObjectRef;
import io.hadron.core.model.QualifiedName;
import io.hadron.core.model.SchemaObject;
import io.hadron.core.model.SchemaObject.GroupInfo;
import io.hadron.core.model.SchemaObject.IssuerInfo;
import io.hadron.core.model.SchemaObject.LinkInfo;
import io.hadron.core.model.SchemaObject.NamespaceInfo;
import io.hadron.core.model.SchemaObject.PipelineInfo;
import io.hadron.core.model.SchemaObject.RoleInfo;
import io.hadron.core.model.SchemaObject.ScheduleInfo;
import io.hadron.core.model.SchemaObject.StreamInfo;
import io.hadron.core.model.SchemaObject.WorkInfo;
import io.hadron.core.model.Tombstone;
import io.hadron.core.tier.TierToken;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * The maps of the state, with their indexes. Only the {@link MetadataEditor} that made a copy
 * changes it, and never after a {@link MetadataState} refers to it.
 */
final class Tables {
    Counters counters = new Counters(null, 0, 1, 1, 1);
    int level = FeatureLevel.FIRST;
    Healing healing = Healing.NONE;
    @Nullable UUID tierIdentity;
    TierToken tierToken = TierToken.NONE;
    SortedTree<NodeId, NodeInfo> nodes = SortedTree.empty();
    SortedTree<NamespaceName, NamespaceInfo> namespaces = SortedTree.empty();
    SortedTree<ObjectId, StreamInfo> streams = SortedTree.empty();
    SortedTree<ObjectId, GroupInfo> groups = SortedTree.empty();
    SortedTree<ObjectId, PipelineInfo> pipelines = SortedTree.empty();
    SortedTree<ObjectRef, WorkInfo> work = SortedTree.empty();
    SortedTree<String, LinkInfo> links = SortedTree.empty();
    SortedTree<QualifiedName, ScheduleInfo> schedules = SortedTree.empty();
    SortedTree<ObjectId, Tombstone> tombstones = SortedTree.empty();
    SortedTree<Long, CompletedRequest> requests = SortedTree.empty();
    SortedTree<String, StateEntry.BranchEntry> branches = SortedTree.empty();
    SortedTree<String, KafkaGroupConfig> kafkaGroups = SortedTree.empty();
    SortedTree<Long, AuditRecord> audit = SortedTree.empty();

    SortedTree<QualifiedName, StreamInfo> streamNames = SortedTree.empty();
    SortedTree<QualifiedName, GroupInfo> groupNames = SortedTree.empty();
    SortedTree<QualifiedName, PipelineInfo> pipelineNames = SortedTree.empty();
    SortedTree<StreamReaderKey, GroupInfo> streamGroups = SortedTree.empty();
    SortedTree<StreamReaderKey, PipelineInfo> streamPipelines = SortedTree.empty();
    SortedTree<LetterOwnerKey, SchemaObject> letterOwners = SortedTree.empty();
    SortedTree<String, CompletedRequest> requestIds = SortedTree.empty();
    int requestChanges;

    final AccessState access;
    GroupTable controlGroups;

    Tables() {
        access = new AccessState();
        controlGroups = new GroupTable(List.of());
    }

    Tables(Tables from) {
        access = new AccessState(from.access);
        counters = from.counters;
        level = from.level;
        healing = from.healing;
        tierIdentity = from.tierIdentity;
        tierToken = from.tierToken;
        nodes = from.nodes;
        namespaces = from.namespaces;
        streams = from.streams;
        groups = from.groups;
        controlGroups = new GroupTable(from.controlGroups);
        tombstones = from.tombstones;
        requests = from.requests;
        branches = from.branches;
        kafkaGroups = from.kafkaGroups;
        audit = from.audit;
        streamNames = from.streamNames;
        groupNames = from.groupNames;
        pipelines = from.pipelines;
        work = from.work;
        links = from.links;
        schedules = from.schedules;
        pipelineNames = from.pipelineNames;
        streamGroups = from.streamGroups;
        streamPipelines = from.streamPipelines;
        letterOwners = from.letterOwners;
        requestIds = from.requestIds;
        requestChanges = from.requestChanges;
    }

    void put(StateEntry entry) {
        switch (entry) {
            case AccessEntry value -> access.put(value);
            case StateEntry.CountersEntry(Counters value) -> counters = value;
            case StateEntry.LevelEntry(int value) -> level = value;
            case StateEntry.HealingEntry(Healing value) -> healing = value;
            case StateEntry.TierIdentityEntry(UUID value) -> tierIdentity = value;
            case StateEntry.TierTokenEntry(TierToken value) -> tierToken = value;
            case StateEntry.NodeEntry(NodeInfo node) -> nodes = nodes.upsert(node.id(), node);
            case StateEntry.ObjectEntry(SchemaObject object) -> put(object);
            case StateEntry.ControlGroupEntry(ControlGroup group) -> controlGroups.put(group);
            case StateEntry.TombstoneEntry(Tombstone dead) ->
                    tombstones = tombstones.upsert(dead.id(), dead);
            case StateEntry.RequestEntry(CompletedRequest done) -> {
                requestChanges += done.changes().size() - changesOf(done.version());
                requests = requests.upsert(done.version(), done);
                if (!done.requestId().isEmpty()) {
                    requestIds = requestIds.upsert(done.requestId(), done);
                }
            }
            case StateEntry.BranchEntry deployed ->
                    branches = branches.upsert(deployed.branch().branch(), deployed);
            case StateEntry.KafkaGroupEntry(KafkaGroupConfig config) ->
                    kafkaGroups = kafkaGroups.upsert(config.group(), config);
            case StateEntry.AuditEntry(AuditRecord done) ->
                    audit = audit.upsert(done.version(), done);
        }
    }

    void remove(StateEntry entry) {
        switch (entry) {
            case AccessEntry value -> access.remove(value);
            case StateEntry.HealingEntry _ -> healing = Healing.NONE;
            case StateEntry.TierIdentityEntry _ -> tierIdentity = null;
            case StateEntry.TierTokenEntry _ -> tierToken = TierToken.NONE;
            case StateEntry.CountersEntry counter ->
                    throw new IllegalArgumentException("counters cannot be removed: " + counter);
            case StateEntry.LevelEntry entered ->
                    throw new IllegalArgumentException(
                            "the feature level cannot be removed: " + entered);
            case StateEntry.NodeEntry(NodeInfo node) -> nodes = nodes.remove(node.id());
            case StateEntry.ObjectEntry(SchemaObject object) -> remove(object);
            case StateEntry.ControlGroupEntry(ControlGroup group) -> controlGroups.remove(group);
            case StateEntry.TombstoneEntry(Tombstone dead) ->
                    tombstones = tombstones.remove(dead.id());
            case StateEntry.RequestEntry(CompletedRequest done) -> {
                requestChanges -= changesOf(done.version());
                requests = requests.remove(done.version());
                requestIds = requestIds.remove(done.requestId());
            }
            case StateEntry.BranchEntry(Managed branch, String _) ->
                    branches = branches.remove(branch.branch());
            case StateEntry.KafkaGroupEntry(KafkaGroupConfig config) ->
                    kafkaGroups = kafkaGroups.remove(config.group());
            case StateEntry.AuditEntry(AuditRecord done) -> audit = audit.remove(done.version());
        }
    }

    @Nullable SchemaObject object(ObjectRef ref) {
        return switch (ref.kind()) {
            case NAMESPACE -> namespaces.get(ref.namespaceName());
            case STREAM -> streamNames.get(ref.qualified());
            case GROUP -> groupNames.get(ref.qualified());
            case PIPELINE -> pipelineNames.get(ref.qualified());
            case CONNECTOR, JOB, ACCOUNT, PLUGIN -> work.get(ref);
            case ROLE -> access.role(ref.name());
            case ISSUER -> access.issuer(ref.name());
            case SCHEDULE -> schedules.get(ref.qualified());
            case LINK -> links.get(ref.name());
            case USER, TOKEN -> null;
        };
    }

    /** Returns all objects, in the order of lists. */
    List<SchemaObject> listed() {
        return joined(
                List.of(
                        namespaces.values(),
                        streams.values(),
                        groups.values(),
                        pipelines.values(),
                        work.values(),
                        schedules.values(),
                        access.roles(),
                        access.issuers(),
                        links.values()));
    }

    /** Returns the objects outside {@link #access}, in the order of snapshots. */
    List<SchemaObject> stored() {
        return joined(
                List.of(
                        namespaces.values(),
                        streams.values(),
                        groups.values(),
                        pipelines.values(),
                        schedules.values(),
                        links.values(),
                        work.values()));
    }

    private static List<SchemaObject> joined(List<Collection<? extends SchemaObject>> tables) {
        List<SchemaObject> all = new ArrayList<>();
        tables.forEach(all::addAll);
        return all;
    }

    private int changesOf(long version) {
        CompletedRequest stored = requests.get(version);
        return stored == null ? 0 : stored.changes().size();
    }

    private void put(SchemaObject object) {
        switch (object) {
            case NamespaceInfo namespace ->
                    namespaces = namespaces.upsert(namespace.name(), namespace);
            case StreamInfo stream -> {
                streams = streams.upsert(stream.id(), stream);
                streamNames = streamNames.upsert(stream.name(), stream);
            }
            case GroupInfo group -> {
                indexLetters(groups.get(group.id()), group);
                groups = groups.upsert(group.id(), group);
                groupNames = groupNames.upsert(group.name(), group);
                streamGroups = streamGroups.upsert(StreamReaderKey.of(group), group);
            }
            case PipelineInfo pipeline -> {
                indexLetters(pipelines.get(pipeline.id()), pipeline);
                pipelines = pipelines.upsert(pipeline.id(), pipeline);
                pipelineNames = pipelineNames.upsert(pipeline.name(), pipeline);
                streamPipelines = streamPipelines.upsert(StreamReaderKey.of(pipeline), pipeline);
            }
            case WorkInfo info -> work = work.upsert(info.ref(), info);
            case RoleInfo role -> access.put(role);
            case IssuerInfo issuer -> access.put(issuer);
            case LinkInfo link -> links = links.upsert(link.name(), link);
            case ScheduleInfo info -> schedules = schedules.upsert(info.name(), info);
        }
    }

    private void remove(SchemaObject object) {
        switch (object) {
            case NamespaceInfo namespace -> namespaces = namespaces.remove(namespace.name());
            case StreamInfo stream -> {
                streams = streams.remove(stream.id());
                streamNames = streamNames.remove(stream.name());
            }
            case GroupInfo group -> {
                indexLetters(groups.get(group.id()), null);
                groups = groups.remove(group.id());
                groupNames = groupNames.remove(group.name());
                streamGroups = streamGroups.remove(StreamReaderKey.of(group));
            }
            case PipelineInfo pipeline -> {
                indexLetters(pipelines.get(pipeline.id()), null);
                pipelines = pipelines.remove(pipeline.id());
                pipelineNames = pipelineNames.remove(pipeline.name());
                streamPipelines = streamPipelines.remove(StreamReaderKey.of(pipeline));
            }
            case WorkInfo info -> work = work.remove(info.ref());
            case RoleInfo role -> access.remove(role);
            case IssuerInfo issuer -> access.remove(issuer);
            case LinkInfo link -> links = links.remove(link.name());
            case ScheduleInfo info -> schedules = schedules.remove(info.name());
        }
    }

    private void indexLetters(@Nullable SchemaObject before, @Nullable SchemaObject after) {
        LetterOwnerKey old = before == null ? null : LetterOwnerKey.of(before);
        if (old != null) {
            letterOwners = letterOwners.remove(old);
        }
        LetterOwnerKey key = after == null ? null : LetterOwnerKey.of(after);
        if (after != null && key != null) {
            letterOwners = letterOwners.upsert(key, after);
        }
    }

    /** The key of the index that finds the groups and pipelines with a {@code deadLetter}. */
    record LetterOwnerKey(QualifiedName stream, long owner) implements Comparable<LetterOwnerKey> {
        private static final Comparator<LetterOwnerKey> ORDER =
                Comparator.comparing(LetterOwnerKey::stream)
                        .thenComparingLong(LetterOwnerKey::owner);

        static @Nullable LetterOwnerKey of(SchemaObject owner) {
            ObjectName stream =
                    switch (owner) {
                        case GroupInfo group -> group.spec().deadLetter();
                        case PipelineInfo pipeline -> pipeline.spec().deadLetter();
                        case SchemaObject _ -> null;
                    };
            return stream == null
                    ? null
                    : new LetterOwnerKey(
                            owner.ref().qualified().sibling(stream), owner.id().value());
        }

        @Override
        public int compareTo(LetterOwnerKey other) {
            return ORDER.compare(this, other);
        }
    }

    /** The key of the indexes that find the consumer groups and the pipelines of a stream. */
    record StreamReaderKey(ObjectId stream, long reader) implements Comparable<StreamReaderKey> {
        private static final Comparator<StreamReaderKey> ORDER =
                Comparator.comparing(StreamReaderKey::stream)
                        .thenComparingLong(StreamReaderKey::reader);

        static StreamReaderKey of(GroupInfo group) {
            return new StreamReaderKey(group.streamId(), group.id().value());
        }

        static StreamReaderKey of(PipelineInfo pipeline) {
            return new StreamReaderKey(pipeline.streamId(), pipeline.id().value());
        }

        @Override
        public int compareTo(StreamReaderKey other) {
            return ORDER.compare(this, other);
        }
    }
}
