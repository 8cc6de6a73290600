package io.hadron.core.cluster.state;

import io.hadron.core.cluster.MetadataEvent;
import io.hadron.core.cluster.MetadataOutcome;
import io.hadron.core.cluster.quorum.GroupPair;
import io.hadron.core.cluster.state.AccessEntry.AccessVersionEntry;
import io.hadron.core.model.AuditRecord;
import io.hadron.core.model.ControlGroup;
import io.hadron.core.model.ControlGroupId;
import io.hadron.core.model.ControlGroupKind;
import io.hadron.core.model.Healing;
import io.hadron.core.model.Labels;
import io.hadron.core.model.NamespaceName;
import io.hadron.core.model.NodeId;
import io.hadron.core.model.NodeInfo;
import io.hadron.core.model.ObjectId;
import io.hadron.core.model.ObjectMeta;
import io.hadron.core.model.ObjectRef;
import io.hadron.core.model.QualifiedName;
import io.hadron.core.model.SchemaObject;
import io.hadron.core.model.SchemaObject.NamespaceInfo;
import io.hadron.core.model.SchemaObject.StreamInfo;
import io.hadron.core.model.Tombstone;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * The mutable form of the state, for one command. Updates the indexes, and collects the events and
 * the entries to store. Not thread-safe.
 */
public final class MetadataEditor {
    private final Tables tables;
    private final long version;
    private final SortedMap<StateKey, Optional<StateEntry>> changes = new TreeMap<>();
    private final List<MetadataEvent> events = new ArrayList<>();

    /**
     * Edits a copy of {@code state}.
     *
     * @param version the version of the new state
     */
    public MetadataEditor(MetadataState state, long version) {
        this.tables = new Tables(state.tables());
        this.version = version;
    }

    private MetadataEditor(long version) {
        this.tables = new Tables();
        this.version = version;
    }

    /** Edits the state before the first command. */
    static MetadataEditor genesis(long version) {
        MetadataEditor editor = new MetadataEditor(version);
        ObjectId id = editor.nextObjectId();
        editor.put(
                new NamespaceInfo(
                        ObjectMeta.created(id, Labels.NONE, null, 0), NamespaceName.DEFAULT));
        return editor;
    }

    /** Adds stored entries to the state before the first command. */
    void load(Iterable<StateEntry> entries) {
        List<ControlGroup> groups = new ArrayList<>();
        for (StateEntry entry : entries) {
            if (entry instanceof StateEntry.ControlGroupEntry(ControlGroup group)) {
                groups.add(group);
            } else {
                tables.put(entry);
            }
        }
        tables.controlGroups = new GroupTable(groups);
    }

    /** A snapshot of the present state. */
    public MetadataState state() {
        return new MetadataState(version, new Tables(tables));
    }

    public Transition finish(MetadataOutcome outcome) {
        return new Transition(state(), outcome, events, changes);
    }

    /** Ends a command that has changed only rows of the tier. */
    public Transition finishInLayoutOf(MetadataState before, MetadataOutcome outcome) {
        return new Transition(state().withLayoutOf(before), outcome, events, changes);
    }

    public long version() {
        return version;
    }

    /** The cluster's feature level. */
    public int featureLevel() {
        return tables.level;
    }

    public void emit(MetadataEvent event) {
        events.add(event);
    }

    public ObjectId nextObjectId() {
        return new ObjectId(nextId());
    }

    public ControlGroupId nextControlGroupId() {
        return new ControlGroupId(nextId());
    }

    /** The tables on access. They change with each edit. */
    public AccessState access() {
        return tables.access;
    }

    /** Gives the access a new version, so that nodes check their callers again. */
    public void rightsChanged() {
        if (tables.access.version() != version) {
            put(new AccessVersionEntry(version));
            emit(new MetadataEvent.AccessChanged(version));
        }
    }

    public Counters counters() {
        return tables.counters;
    }

    public @Nullable SchemaObject object(ObjectRef ref) {
        return tables.object(ref);
    }

    public @Nullable StreamInfo stream(QualifiedName name) {
        return tables.streamNames.get(name);
    }

    public @Nullable NodeInfo node(NodeId id) {
        return tables.nodes.get(id);
    }

    public boolean isUp(NodeId id) {
        NodeInfo node = tables.nodes.get(id);
        return node != null && node.isUp();
    }

    public @Nullable ControlGroup controlGroup(ControlGroupId id) {
        return tables.controlGroups.get(id);
    }

    public @Nullable ControlGroup controlGroup(
            ControlGroupKind kind, ObjectId stream, int partition) {
        return tables.controlGroups.get(kind, stream, partition);
    }

    /** The pair that a control group belongs to, or null if there is none. */
    public @Nullable GroupPair pair(ControlGroupId id) {
        ControlGroup group = controlGroup(id);
        if (group == null) {
            return null;
        }
        ControlGroup data = controlGroup(ControlGroupKind.SPC, group.stream(), group.partition());
        return data == null
                ? null
                : new GroupPair(
                        data,
                        controlGroup(ControlGroupKind.SCC, group.stream(), group.partition()));
    }

    public @Nullable Tombstone tombstone(ObjectId id) {
        return tables.tombstones.get(id);
    }

    public Healing healing() {
        return tables.healing;
    }

    public void put(Healing healing) {
        var entry = new StateEntry.HealingEntry(healing);
        if (healing.equals(Healing.NONE)) {
            remove(entry);
        } else {
            put(entry);
        }
    }

    public void put(Counters counters) {
        put(new StateEntry.CountersEntry(counters));
    }

    public void put(SchemaObject object) {
        put(new StateEntry.ObjectEntry(object));
    }

    /**
     * Stores a control group. Removed nodes do not have to confirm purges, so they are left out of
     * {@link ControlGroup#leaving}.
     */
    public void put(ControlGroup group) {
        ControlGroup kept = group;
        for (NodeId node : group.leaving()) {
            if (tables.nodes.get(node) == null) {
                kept = kept.withoutLeaving(node);
            }
        }
        put(new StateEntry.ControlGroupEntry(kept));
    }

    public void put(NodeInfo node) {
        put(new StateEntry.NodeEntry(node));
    }

    /**
     * Adds an audit record, and removes the oldest one if there are too many. Routine records go
     * first.
     */
    public void put(AuditRecord record) {
        put(new StateEntry.AuditEntry(record));
        if (tables.audit.size() > AuditRecord.MAX_KEPT) {
            var all = tables.audit.values();
            AuditRecord oldest =
                    all.stream()
                            .filter(kept -> kept.action().isRoutine())
                            .findFirst()
                            .orElse(all.iterator().next());
            remove(new StateEntry.AuditEntry(oldest));
        }
    }

    public void put(Tombstone tombstone) {
        put(new StateEntry.TombstoneEntry(tombstone));
    }

    /** Stores the progress of a deletion, and removes the tombstone when nothing is left. */
    public void update(Tombstone tombstone) {
        if (tombstone.isDone()) {
            remove(new StateEntry.TombstoneEntry(tombstone));
            emit(new MetadataEvent.Purged(tombstone.id()));
        } else {
            put(tombstone);
        }
    }

    public void put(StateEntry entry) {
        tables.put(entry);
        changes.put(entry.key(), Optional.of(entry));
    }

    public void remove(StateEntry entry) {
        tables.remove(entry);
        changes.put(entry.key(), Optional.empty());
    }

    private long nextId() {
        long id = tables.counters.nextId();
        put(tables.counters.withNextId(Math.addExact(id, 1)));
        return id;
    }
}
