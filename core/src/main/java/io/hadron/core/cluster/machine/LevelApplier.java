package io.hadron.core.cluster.machine;

import io.hadron.core.cluster.MetadataCommand.RaiseLevel;
import io.hadron.core.cluster.MetadataEvent;
import io.hadron.core.cluster.MetadataOutcome;
import io.hadron.core.cluster.MetadataView;
import io.hadron.core.cluster.document.AppliedChange;
import io.hadron.core.cluster.state.MetadataEditor;
import io.hadron.core.cluster.state.MetadataState;
import io.hadron.core.cluster.state.StateEntry;
import io.hadron.core.model.AuditRecord;
import io.hadron.core.model.ControlGroupKind;
import io.hadron.core.model.FeatureLevel;
import io.hadron.core.model.Healing;
import io.hadron.core.model.NodeVersions;
import io.hadron.core.model.Problem;
import io.hadron.core.model.ProblemCode;
import io.hadron.core.model.SchemaObject.StreamInfo;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Raises the cluster's feature level once all members know the new level. The level never falls.
 */
final class LevelApplier {
    private final MetadataState state;
    private final MetadataEditor editor;

    LevelApplier(MetadataState state, MetadataEditor editor) {
        this.state = state;
        this.editor = editor;
    }

    MetadataOutcome apply(RaiseLevel command) {
        Problem problem = LevelPlan.refusal(state, command);
        if (problem != null) {
            return new MetadataOutcome.Rejected(List.of(problem));
        }
        int from = state.featureLevel();
        if (command.level() <= from) {
            return new MetadataOutcome.LevelRaised(from, from);
        }
        raise(editor, command.level(), command.timeMs());
        if (from < FeatureLevel.SURVIVAL && command.level() >= FeatureLevel.SURVIVAL) {
            OriginTerms.start(editor);
        }
        if (state.clusterId() == null && command.level() >= FeatureLevel.SURVIVAL) {
            editor.put(Healing.FOUNDED);
        }
        if (command.clusterId() != null) {
            editor.put(
                    new AuditRecord(
                            editor.version(),
                            command.timeMs(),
                            AuditRecord.Action.FEATURE_LEVEL_RAISED,
                            "the cluster's feature level went from "
                                    + from
                                    + " to "
                                    + command.level()
                                    + "; nodes that know less cannot join any more",
                            ""));
        }
        return new MetadataOutcome.LevelRaised(from, command.level());
    }

    private static void raise(MetadataEditor editor, int level, long timeMs) {
        MetadataState before = editor.state();
        editor.put(new StateEntry.LevelEntry(level));
        editor.emit(new MetadataEvent.LevelReached(level));
        if (before.featureLevel() < FeatureLevel.SAFE_DEFAULTS
                && level >= FeatureLevel.SAFE_DEFAULTS) {
            adoptSafeDefaults(before, editor, timeMs);
        }
    }

    /** Groups and pipelines log their other new defaults, for which they need leaders. */
    private static void adoptSafeDefaults(
            MetadataState before, MetadataEditor editor, long timeMs) {
        new ResizeApplier(before, editor).markStored(timeMs);
        ObjectApplier.addSourceHolds(editor, timeMs);
        List<AppliedChange> ordered = new KeyOrderApplier(editor, timeMs).apply();
        var _ = new RequestMemory(before, editor).conclude(ordered, timeMs);
        for (StreamInfo stream : before.streams()) {
            if (!before.controlGroupsOf(ControlGroupKind.SCC, stream.id()).isEmpty()) {
                DormancyApplier.wakeFor(editor, stream);
            }
        }
    }

    /**
     * Raises the level after a forced recovery of the controller. A lost command may have raised
     * it, which is possible only if all members know a higher level. In that case the higher level
     * is the safe choice.
     */
    static void afterLoss(MetadataEditor editor, long timeMs) {
        LevelPlan plan = LevelPlan.of(editor.state());
        if (plan.to() > plan.from()) {
            raise(editor, plan.to(), timeMs);
        }
    }

    /** The reason why a node with these versions cannot join, or null. */
    static @Nullable Problem refusal(MetadataView state, String node, NodeVersions versions) {
        int level = state.featureLevel();
        return versions.level() >= level
                ? null
                : Problem.of(
                        ProblemCode.FOREIGN_NODE, // older nodes do not know a newer code
                        node
                                + " runs "
                                + LevelPlan.build(versions)
                                + ", which knows feature level "
                                + versions.level()
                                + "; this cluster is at level "
                                + level,
                        "start the build that the other nodes run");
    }
}
