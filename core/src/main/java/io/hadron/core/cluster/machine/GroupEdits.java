package io.hadron.core.cluster.machine;

import io.hadron.core.cluster.Dormancy;
import io.hadron.core.cluster.MetadataCommand.GroupTerm;
import io.hadron.core.cluster.MetadataEvent;
import io.hadron.core.cluster.quorum.GroupPair;
import io.hadron.core.cluster.state.MetadataEditor;
import io.hadron.core.model.ControlGroup;
import io.hadron.core.model.ControlGroupId;
import io.hadron.core.model.NodeId;
import io.hadron.core.model.Tombstone.Purge;
import java.util.ArrayList;
import java.util.List;

/**
 * Collects the changes that one command makes to control groups, and emits their events at the end.
 */
final class GroupEdits {
    private final MetadataEditor editor;
    private final List<ControlGroup> started = new ArrayList<>();
    private final List<ControlGroup> relearned = new ArrayList<>();
    private final List<ControlGroupId> established = new ArrayList<>();
    private final List<Purge> left = new ArrayList<>();

    GroupEdits(MetadataEditor editor) {
        this.editor = editor;
    }

    /** Starts the next term of both control groups of a pair. */
    void start(GroupPair pair, NodeId leader, List<NodeId> replicas, List<NodeId> learners) {
        for (ControlGroup group : pair.groups()) {
            // The order of replicas has no meaning, so an unchanged set keeps its order.
            boolean same =
                    replicas.containsAll(group.replicas())
                            && replicas.size() == group.replicas().size();
            start(group, group.startTerm(leader, same ? group.replicas() : replicas, learners));
        }
    }

    void start(ControlGroup before, ControlGroup after) {
        put(before, after);
        started.add(after);
    }

    /** Changes the learners within the term. A vacant partition needs a new term to fill them. */
    void relearn(GroupPair pair, List<NodeId> learners) {
        if (pair.isDormant() && Dormancy.isVacant(editor.state(), pair.data())) {
            start(pair, Dormancy.contact(editor.state(), pair.data()), pair.replicas(), learners);
            return;
        }
        pair.groups().forEach(group -> relearn(group, group.withLearners(learners)));
    }

    void relearn(ControlGroup before, ControlGroup after) {
        put(before, after);
        relearned.add(after);
    }

    void establish(ControlGroup before) {
        put(before, before.established());
        established.add(before.id());
    }

    List<GroupTerm> started() {
        return started.stream().map(group -> new GroupTerm(group.id(), group.term())).toList();
    }

    /** The control groups whose learners changed, without duplicates. */
    List<ControlGroupId> relearned() {
        return relearned.stream().map(ControlGroup::id).distinct().toList();
    }

    /** Emits all events. Call it after the last change. */
    void emit() {
        if (!started.isEmpty()) {
            editor.emit(new MetadataEvent.TermStarted(started));
        }
        if (!established.isEmpty()) {
            editor.emit(new MetadataEvent.Established(established));
        }
        if (!relearned.isEmpty()) {
            editor.emit(new MetadataEvent.LearnersChanged(current(relearned())));
        }
        if (!left.isEmpty()) {
            editor.emit(new MetadataEvent.ReplicasLeft(left));
        }
    }

    private List<ControlGroup> current(List<ControlGroupId> ids) {
        List<ControlGroup> groups = new ArrayList<>();
        for (ControlGroupId id : ids) {
            ControlGroup group = editor.controlGroup(id);
            if (group != null) {
                groups.add(group);
            }
        }
        return groups;
    }

    private void put(ControlGroup before, ControlGroup after) {
        editor.put(after);
        for (NodeId node : after.leaving()) {
            if (!before.leaving().contains(node) && editor.node(node) != null) {
                left.add(new Purge(after.stream(), after.id(), node));
            }
        }
    }
}
