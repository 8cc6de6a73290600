package io.hadron.core.cluster.machine;

import io.hadron.core.cluster.MetadataCommand.ForceController;
import io.hadron.core.cluster.MetadataOutcome;
import io.hadron.core.cluster.state.Counters;
import io.hadron.core.cluster.state.MetadataEditor;
import io.hadron.core.cluster.state.MetadataState;
import io.hadron.core.model.AuditRecord;
import io.hadron.core.model.ControlGroup;
import io.hadron.core.model.FeatureLevel;
import io.hadron.core.model.NodeId;
import io.hadron.core.model.NodeInfo;
import java.util.List;

/**
 * Continues from a copy of the metadata that may lack the last commands. Nodes and clients may have
 * seen their effects, so no id or term that may have been given is given again.
 */
final class ControllerLoss {
    /** How many numbers are skipped: far more than the lost commands can have used. */
    static final long TERMS = ControlGroup.SKIPPED_TERMS;

    static final long IDS = 1_000_000;
    static final long PRODUCER_IDS = 1L << 40;
    static final int NODES = 100;

    private final MetadataEditor editor;

    ControllerLoss(MetadataEditor editor) {
        this.editor = editor;
    }

    MetadataOutcome apply(ForceController command) {
        Counters known = editor.counters();
        editor.put(
                new Counters(
                        known.clusterId(),
                        known.schemaVersion(),
                        Math.addExact(known.nextId(), IDS),
                        Math.addExact(known.nextProducerId(), PRODUCER_IDS),
                        Math.addExact(known.nextNodeId(), NODES)));
        GroupEdits edits = new GroupEdits(editor);
        for (ControlGroup group : editor.state().controlGroups()) {
            edits.start(group, group.passOver(TERMS));
        }
        edits.emit();
        for (NodeId lost : command.lost()) {
            MetadataState now = editor.state();
            NodeInfo node = now.node(lost);
            if (node != null) {
                new NodeRemoval(now, editor).remove(node);
            }
        }
        LevelApplier.afterLoss(editor, command.timeMs());
        TierApplier.afterLoss(editor);
        if (editor.featureLevel() >= FeatureLevel.ACCESS) {
            editor.rightsChanged();
        }
        editor.put(
                new AuditRecord(
                        editor.version(),
                        command.timeMs(),
                        AuditRecord.Action.FORCED_RECOVERY,
                        "the cluster controller: node "
                                + command.survivor()
                                + " had its only copy; given up with all that they held: nodes "
                                + command.lost()
                                + "; what was decided without node "
                                + command.survivor()
                                + " is lost",
                        command.reason()));
        return new MetadataOutcome.TermsStarted(edits.started(), List.of());
    }
}
