package io.hadron.core.cluster.machine;

import io.hadron.core.cluster.Dormancy;
import io.hadron.core.cluster.DormancyCommand;
import io.hadron.core.cluster.DormancyCommand.Idle;
import io.hadron.core.cluster.DormancyCommand.MarkDormant;
import io.hadron.core.cluster.DormancyCommand.Wake;
import io.hadron.core.cluster.MetadataEvent;
import io.hadron.core.cluster.MetadataOutcome;
import io.hadron.core.cluster.MetadataView;
import io.hadron.core.cluster.quorum.GroupPair;
import io.hadron.core.cluster.state.MetadataEditor;
import io.hadron.core.model.ControlGroup;
import io.hadron.core.model.ControlGroupId;
import io.hadron.core.model.ControlGroupKind;
import io.hadron.core.model.DormantMark;
import io.hadron.core.model.NodeInfo;
import io.hadron.core.model.ObjectId;
import io.hadron.core.model.SchemaObject;
import java.util.ArrayList;
import java.util.List;

/** Marks partitions as dormant, and wakes them. */
final class DormancyApplier {
    private final MetadataEditor editor;
    private final MetadataView before;
    private final GroupEdits edits;
    private final List<ControlGroupId> changed = new ArrayList<>();

    DormancyApplier(MetadataEditor editor) {
        this.editor = editor;
        this.before = editor.state();
        this.edits = new GroupEdits(editor);
    }

    MetadataOutcome apply(DormancyCommand command) {
        switch (command) {
            case MarkDormant mark -> mark(mark);
            case Wake wake -> wake.groups().forEach(this::wake);
        }
        emit();
        return new MetadataOutcome.TermsStarted(edits.started(), List.of());
    }

    /** Wakes the partitions whose leaders must act on a change of this object. */
    static void wakeFor(MetadataEditor editor, SchemaObject object) {
        ObjectId stream =
                switch (object) {
                    case SchemaObject.StreamInfo own -> own.id();
                    case SchemaObject.OnStream user -> user.streamId();
                    case SchemaObject _ -> null;
                };
        if (stream != null) {
            DormancyApplier applier = new DormancyApplier(editor);
            applier.before.controlGroupsOf(ControlGroupKind.SPC, stream).stream()
                    .filter(ControlGroup::isDormant)
                    .forEach(group -> applier.wake(group.id()));
            applier.emit();
        }
    }

    private void mark(MarkDormant command) {
        NodeInfo node = editor.node(command.leader());
        if (node == null
                || !node.isUp()
                || node.session() != command.session()
                || before.schemaVersion() != command.schemaVersion()) {
            return;
        }
        for (Idle idle : command.partitions()) {
            GroupPair pair = editor.pair(idle.group());
            if (pair != null && pair.leader().equals(node.id()) && fits(pair, idle)) {
                for (ControlGroup group : pair.groups()) {
                    long end =
                            group.kind() == ControlGroupKind.SPC ? idle.end() : idle.consumersEnd();
                    editor.put(
                            group.withDormant(new DormantMark(node.session(), end, idle.dueMs())));
                }
                changed.add(idle.group());
            }
        }
    }

    private static boolean fits(GroupPair pair, Idle idle) {
        return pair.data().id().equals(idle.group())
                && pair.data().term() == idle.term()
                && pair.isEstablished()
                && pair.learners().isEmpty()
                && !pair.isDormant();
    }

    private void wake(ControlGroupId id) {
        GroupPair pair = editor.pair(id);
        if (pair == null || !pair.isDormant()) {
            return;
        }
        if (Dormancy.isVacant(before, pair.data())) {
            edits.start(pair, Dormancy.contact(before, pair.data()), pair.replicas(), List.of());
        } else {
            pair.groups().forEach(group -> editor.put(group.withDormant(null)));
            changed.add(pair.data().id());
        }
    }

    private void emit() {
        edits.emit();
        if (!changed.isEmpty()) {
            editor.emit(new MetadataEvent.DormancyChanged(changed));
        }
    }
}
