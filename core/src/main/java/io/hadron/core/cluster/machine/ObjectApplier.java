package io.hadron.core.cluster.machine;

import io.hadron.core.cluster.MetadataEvent;
import io.hadron.core.cluster.document.AppliedChange;
import io.hadron.core.cluster.document.AppliedChange.ChangeAction;
import io.hadron.core.cluster.document.ChangeSet;
import io.hadron.core.cluster.planner.LetterStreams;
import io.hadron.core.cluster.planner.OwnedObjects;
import io.hadron.core.cluster.planner.Ownership;
import io.hadron.core.cluster.planner.PlannedChange;
import io.hadron.core.cluster.planner.SystemStreams;
import io.hadron.core.cluster.planner.Target;
import io.hadron.core.cluster.planner.WorkChanges;
import io.hadron.core.cluster.state.MetadataEditor;
import io.hadron.core.cluster.state.MetadataState;
import io.hadron.core.cluster.state.StateEntry;
import io.hadron.core.model.BuiltInRoles;
import io.hadron.core.model.FeatureLevel;
import io.hadron.core.model.GroupSpec;
import io.hadron.core.model.IssuerSpec;
import io.hadron.core.model.Kind;
import io.hadron.core.model.Labels;
import io.hadron.core.model.LinkSpec;
import io.hadron.core.model.Managed;
import io.hadron.core.model.NamespaceSpec;
import io.hadron.core.model.ObjectMeta;
import io.hadron.core.model.ObjectRef;
import io.hadron.core.model.Owned;
import io.hadron.core.model.PipelineSpec;
import io.hadron.core.model.RoleSpec;
import io.hadron.core.model.ScheduleSpec;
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
import io.hadron.core.model.SourceHold;
import io.hadron.core.model.Spec;
import io.hadron.core.model.StreamSpec;
import io.hadron.core.model.WorkSpec;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Applies planned changes, one object at a time. */
final class ObjectApplier {
    private final MetadataEditor editor;
    private final PartitionApplier partitions;
    private final ChangeSet.Options options;
    private final long timeMs;
    private final int ownedReplicas;

    /** Their partitions wake at the end, since the stream may be deleted too. */
    private final List<SchemaObject> removedReaders = new ArrayList<>();

    ObjectApplier(
            MetadataState before, MetadataEditor editor, ChangeSet.Options options, long timeMs) {
        this.editor = editor;
        this.partitions = new PartitionApplier(before, editor, timeMs);
        this.options = options;
        this.timeMs = timeMs;
        this.ownedReplicas = SystemStreams.possible(before);
    }

    /**
     * Emits the new terms. Call it after the last change, so that their events follow those of all
     * objects.
     */
    void finish() {
        partitions.finish();
        removedReaders.forEach(reader -> DormancyApplier.wakeFor(editor, reader));
    }

    AppliedChange delete(ObjectRef ref) {
        SchemaObject object = existing(ref);
        remove(object);
        return new AppliedChange(ref, ChangeAction.DELETE, object.id().value(), 0);
    }

    AppliedChange upsert(PlannedChange change) {
        Target target = change.target();
        if (target == null) {
            throw new IllegalArgumentException("only a delete has no target: " + change);
        }
        boolean paused =
                editor.object(change.ref()) instanceof ScheduleInfo before && before.paused();
        SchemaObject object =
                switch (change.action()) {
                    case CREATE -> create(change.ref(), target, options.managed());
                    case CHANGE -> change(existing(change.ref()), target);
                    case REPLACE -> {
                        if (change.followsAnew()) {
                            // The old object was deleted before its stream.
                            yield create(change.ref(), target, options.managed());
                        }
                        SchemaObject old = existing(change.ref());
                        remove(old);
                        yield create(
                                change.ref(),
                                target,
                                WorkChanges.isReset(old, target, options)
                                        ? old.meta().managed()
                                        : options.managed());
                    }
                    case NONE -> keep(existing(change.ref()));
                    case DELETE -> throw new IllegalArgumentException("not an upsert: " + change);
                };
        // Only an operator ends a pause, not a deployment that names another stream.
        if (paused && object instanceof ScheduleInfo replacement && !replacement.paused()) {
            PauseApplier.put(editor, replacement.withPaused(true, timeMs));
        }
        return new AppliedChange(
                change.ref(), change.action(), object.id().value(), object.meta().revision());
    }

    private SchemaObject create(ObjectRef ref, Target target, @Nullable Managed managed) {
        ObjectMeta meta =
                ObjectMeta.created(editor.nextObjectId(), target.labels(), managed, timeMs);
        return switch (target.spec()) {
            case NamespaceSpec spec ->
                    createNamespace(new NamespaceInfo(meta, ref.namespaceName(), spec));
            case StreamSpec spec ->
                    createStream(
                            TierApplier.tagged(
                                    editor, new StreamInfo(meta, ref.qualified(), spec)));
            case GroupSpec spec -> createGroup(ref, meta, spec);
            case PipelineSpec spec -> createPipeline(ref, meta, spec);
            case ScheduleSpec spec -> createSchedule(ref, meta, spec);
            case WorkSpec spec -> {
                WorkInfo work = new WorkInfo(meta, ref.qualified(), spec);
                editor.put(work);
                upsertOwned(work);
                addSourceHold(work);
                yield work;
            }
            case LinkSpec spec -> {
                LinkInfo link = new LinkInfo(meta, ref.name(), spec);
                editor.put(link);
                yield link;
            }
            case RoleSpec spec -> createAccess(new RoleInfo(meta, ref.name(), spec));
            case IssuerSpec spec -> createAccess(new IssuerInfo(meta, ref.name(), spec));
        };
    }

    private void upsertOwned(WorkInfo owner) {
        OwnedObjects.of(owner, ownedReplicas)
                .forEach((ref, target) -> {
                    SchemaObject now = editor.object(ref);
                    if (now == null) {
                        create(ref, OwnedTargets.created(editor, owner, ref, target), null);
                        return;
                    }
                    Target next = OwnedTargets.kept(now, target);
                    if (!next.spec().equals(now.spec())) {
                        change(now, next);
                    }
                });
    }

    /** Does nothing unless the object lacks a {@link SourceHold} that it may have. */
    private void addSourceHold(WorkInfo owner) {
        GroupSpec spec = SourceHold.specFor(owner.spec());
        if (spec == null || editor.featureLevel() < FeatureLevel.SAFE_DEFAULTS) {
            return;
        }
        ObjectRef ref = holdOf(owner);
        if (editor.object(ref) == null) {
            Target target = new Target(Labels.NONE, spec);
            create(ref, OwnedTargets.created(editor, owner, ref, target), null);
            editor.put(editor.counters().withSchemaVersion(editor.version()));
        }
    }

    private static ObjectRef holdOf(WorkInfo source) {
        return ObjectRef.group(source.owned(Owned.INPUT));
    }

    /**
     * Gives stored connectors their holds, when the level rises and after a promotion. Stored jobs
     * get none, since they may have ended long ago.
     */
    static void addSourceHolds(MetadataEditor editor, long timeMs) {
        MetadataState state = editor.state();
        ObjectApplier applier = new ObjectApplier(state, editor, ChangeSet.Options.NONE, timeMs);
        state.work().stream()
                .filter(work -> work.ref().kind() == Kind.CONNECTOR)
                .forEach(applier::addSourceHold);
        applier.finish();
    }

    /** Removes the groups before their streams. */
    private void removeOwned(WorkInfo owner, Set<ObjectRef> kept) {
        for (ObjectRef ref : List.copyOf(OwnedObjects.refs(owner)).reversed()) {
            if (!kept.contains(ref)) {
                remove(existing(ref));
            }
        }
    }

    private SchemaObject createAccess(SchemaObject object) {
        editor.put(object);
        editor.rightsChanged();
        return object;
    }

    private NamespaceInfo createNamespace(NamespaceInfo namespace) {
        editor.put(namespace);
        editor.emit(new MetadataEvent.NamespaceCreated(namespace));
        return namespace;
    }

    private StreamInfo createStream(StreamInfo stream) {
        editor.put(stream);
        editor.emit(new MetadataEvent.StreamCreated(stream));
        partitions.add(stream, 0);
        return stream;
    }

    private GroupInfo createGroup(ObjectRef ref, ObjectMeta meta, GroupSpec spec) {
        StreamInfo stream = editor.stream(ref.qualified().sibling(spec.stream()));
        if (stream == null) {
            throw new IllegalStateException("planned a group without its stream: " + ref);
        }
        GroupInfo group = new GroupInfo(meta, ref.qualified(), stream.id(), spec);
        editor.put(group);
        editor.emit(new MetadataEvent.GroupCreated(group));
        DormancyApplier.wakeFor(editor, group);
        partitions.addConsumers(stream);
        return group;
    }

    private PipelineInfo createPipeline(ObjectRef ref, ObjectMeta meta, PipelineSpec spec) {
        StreamInfo input = editor.stream(ref.qualified().sibling(spec.input()));
        if (input == null) {
            throw new IllegalStateException("planned a pipeline without its input: " + ref);
        }
        PipelineInfo pipeline = new PipelineInfo(meta, ref.qualified(), input.id(), spec);
        editor.put(pipeline);
        editor.emit(new MetadataEvent.PipelineChanged(pipeline));
        DormancyApplier.wakeFor(editor, pipeline);
        partitions.addConsumers(input);
        return pipeline;
    }

    private ScheduleInfo createSchedule(ObjectRef ref, ObjectMeta meta, ScheduleSpec spec) {
        var stream =
                (StreamInfo) existing(ObjectRef.stream(ref.qualified().sibling(spec.stream())));
        ScheduleInfo schedule = ScheduleInfo.created(meta, ref.qualified(), stream, spec);
        editor.put(schedule);
        editor.emit(new MetadataEvent.ScheduleChanged(schedule));
        DormancyApplier.wakeFor(editor, schedule);
        return schedule;
    }

    private SchemaObject change(SchemaObject now, Target target) {
        Managed owner =
                Owned.isOwned(now.ref().name())
                        ? null
                        : Ownership.next(
                                now.meta(), !WorkChanges.isSkip(now, target, options), options);
        ObjectMeta meta = now.meta().changed(target.labels(), owner, timeMs);
        SchemaObject next = changed(now, meta, target.spec());
        editor.put(next);
        switch (next) {
            case NamespaceInfo namespace ->
                    editor.emit(new MetadataEvent.NamespaceChanged(namespace));
            case StreamInfo stream -> editor.emit(new MetadataEvent.StreamChanged(stream));
            case GroupInfo group -> editor.emit(new MetadataEvent.GroupChanged(group));
            case PipelineInfo pipeline -> editor.emit(new MetadataEvent.PipelineChanged(pipeline));
            case ScheduleInfo schedule -> editor.emit(new MetadataEvent.ScheduleChanged(schedule));
            case WorkInfo work -> {
                removeOwned((WorkInfo) now, OwnedObjects.refs(work));
                upsertOwned(work);
            }
            case LinkInfo link -> {
                if (!link.spec().url().equals(((LinkInfo) now).spec().url())) {
                    redirect(link);
                }
            }
            case RoleInfo role -> {
                if (!role.spec().equals(((RoleInfo) now).spec())) {
                    editor.rightsChanged();
                }
            }
            case IssuerInfo issuer -> {
                // A deployment that only stamps new labels must not log everybody out.
                if (!issuer.spec().equals(((IssuerInfo) now).spec())) {
                    AccessEdits.endSessions(editor, issuer.id().value());
                }
            }
        }
        // A deployment may stamp new labels on all objects.
        if (next instanceof PipelineInfo || !next.spec().equals(now.spec())) {
            DormancyApplier.wakeFor(editor, next);
        }
        if (now instanceof StreamInfo before && next instanceof StreamInfo after) {
            TierApplier.changed(editor, before, after);
            partitions.add(after, before.spec().partitions());
        }
        return next;
    }

    private void redirect(LinkInfo link) {
        for (StreamInfo stream : editor.state().streams()) {
            if (stream.spec().usesLink(link.name())) {
                StreamInfo next = stream.withCopy(stream.copy().withOtherUrl());
                editor.put(next);
                editor.emit(new MetadataEvent.StreamChanged(next));
            }
        }
    }

    private SchemaObject changed(SchemaObject now, ObjectMeta meta, Spec spec) {
        return switch (now) {
            case NamespaceInfo old -> new NamespaceInfo(meta, old.name(), (NamespaceSpec) spec);
            case StreamInfo old -> old.changed(meta, (StreamSpec) spec, editor.featureLevel());
            case ScheduleInfo old -> old.changed(meta, (ScheduleSpec) spec);
            case GroupInfo old -> new GroupInfo(meta, old.name(), old.streamId(), (GroupSpec) spec);
            case PipelineInfo old ->
                    new PipelineInfo(
                            meta, old.name(), old.streamId(), (PipelineSpec) spec, old.lossId());
            case WorkInfo old -> new WorkInfo(meta, old.name(), (WorkSpec) spec);
            case RoleInfo old -> new RoleInfo(meta, old.name(), (RoleSpec) spec);
            case IssuerInfo old -> new IssuerInfo(meta, old.name(), (IssuerSpec) spec);
            case LinkInfo old -> new LinkInfo(meta, old.name(), (LinkSpec) spec);
        };
    }

    /** Keeps the content, but records a newer revision of the branch that manages the object. */
    private SchemaObject keep(SchemaObject now) {
        @Nullable Managed owner = Ownership.next(now.meta(), false, options);
        if (Objects.equals(owner, now.meta().managed()) || BuiltInRoles.contains(now.ref())) {
            return now;
        }
        ObjectMeta meta = now.meta().managedBy(owner);
        SchemaObject next = changed(now, meta, now.spec());
        editor.put(next);
        return next;
    }

    private void remove(SchemaObject object) {
        editor.remove(new StateEntry.ObjectEntry(object));
        switch (object) {
            case NamespaceInfo namespace -> {
                for (String name : Owned.SHARED) {
                    StreamInfo shared = editor.stream(OwnedObjects.shared(namespace.name(), name));
                    if (shared != null) {
                        remove(shared);
                    }
                }
                editor.emit(new MetadataEvent.NamespaceDeleted(namespace));
            }
            case WorkInfo work -> {
                removeOwned(work, Set.of());
                if (SourceHold.specFor(work.spec()) != null
                        && editor.object(holdOf(work)) instanceof GroupInfo hold) {
                    remove(hold);
                }
            }
            case StreamInfo stream -> partitions.remove(stream);
            case GroupInfo group -> {
                partitions.remove(group);
                removedReaders.add(group);
                StreamInfo letters = LetterStreams.of(editor.state(), group);
                if (letters != null) {
                    remove(existing(ObjectRef.group(letters.name())));
                    remove(letters);
                }
            }
            case LinkInfo _ -> {}
            case RoleInfo _ -> editor.rightsChanged();
            case IssuerInfo issuer -> AccessEdits.endSessions(editor, issuer.id().value());
            case PipelineInfo pipeline -> {
                editor.emit(new MetadataEvent.PipelineChanged(pipeline));
                removedReaders.add(pipeline);
            }
            case ScheduleInfo schedule -> editor.emit(new MetadataEvent.ScheduleChanged(schedule));
        }
    }

    private SchemaObject existing(ObjectRef ref) {
        SchemaObject object = editor.object(ref);
        if (object == null) {
            throw new IllegalStateException("planned a change of a missing object: " + ref);
        }
        return object;
    }
}
