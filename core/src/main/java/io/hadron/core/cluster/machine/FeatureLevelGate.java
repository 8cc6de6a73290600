package io.hadron.core.cluster.machine;

import io.hadron.core.cluster.MetadataCommand;
import io.hadron.core.cluster.MetadataOutcome;
import io.hadron.core.cluster.MetadataView;
import io.hadron.core.cluster.document.ChangeSet;
import io.hadron.core.cluster.document.DesiredObject;
import io.hadron.core.cluster.planner.DocumentLevels;
import io.hadron.core.cluster.planner.LongNames;
import io.hadron.core.cluster.planner.Plan;
import io.hadron.core.cluster.planner.Planner;
import io.hadron.core.model.FeatureLevel;
import io.hadron.core.model.LevelNeed;
import io.hadron.core.model.ObjectRef;
import io.hadron.core.model.OwnLetters;
import io.hadron.core.model.Owned;
import io.hadron.core.model.ProblemCode;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Finds commands that must not enter the log below their feature level. An older node would stop at
 * them, or apply them without a field.
 */
public final class FeatureLevelGate {
    private FeatureLevelGate() {}

    public static boolean isTooNew(MetadataView view, MetadataCommand command) {
        return unmet(view, command).isPresent()
                || (command instanceof MetadataCommand.ApplyChangeSet apply
                        && !LongNames.problems(view, apply.changes()).isEmpty());
    }

    /** Returns the answer to a command that is too new. A plan's problems name the fields. */
    public static MetadataOutcome refusal(MetadataView view, MetadataCommand command) {
        if (command instanceof MetadataCommand.ApplyChangeSet apply) {
            Plan plan = Planner.plan(view, apply.changes());
            if (!plan.isApplicable()) {
                return new MetadataOutcome.Rejected(plan.problems());
            }
        }
        return AccessEdits.rejected(
                ProblemCode.NOT_AVAILABLE_YET,
                unmet(view, command).orElseThrow().text()
                        + "; this cluster is at level "
                        + view.featureLevel(),
                "raise the level with: hadron cluster upgrade");
    }

    private static Optional<LevelNeed> unmet(MetadataView view, MetadataCommand command) {
        // The additions below level 8 reach the log, where each node refuses them.
        int known = Math.max(view.featureLevel(), FeatureLevel.ACCESS - 1);
        Stream<LevelNeed> needs =
                command instanceof MetadataCommand.ApplyChangeSet apply
                        ? needs(known, apply.changes())
                        : Stream.ofNullable(command.levelNeed());
        return needs.filter(need -> need.level() > known).findFirst();
    }

    private static Stream<LevelNeed> needs(int known, ChangeSet changes) {
        Stream<ObjectRef> named =
                Stream.of(
                                changes.objects().stream().map(DesiredObject::ref),
                                changes.deletes().stream(),
                                changes.options().allowDataLoss().stream())
                        .flatMap(refs -> refs);
        return Stream.concat(
                changes.objects().stream()
                        .flatMap(object -> DocumentLevels.above(known, object).stream()),
                named.map(FeatureLevelGate::needOfName));
    }

    private static LevelNeed needOfName(ObjectRef ref) {
        if (OwnLetters.isName(ref.name())) {
            return LevelNeed.ofCommand(
                    "a group's own dead letters need", FeatureLevel.SAFE_DEFAULTS);
        }
        if (ref.name().equals(Owned.LOCKS)) {
            return LevelNeed.ofCommand("locks need", FeatureLevel.LOCKS);
        }
        return Owned.isOwned(ref.name())
                ? LevelNeed.ofCommand("workers need", FeatureLevel.WORKERS)
                : LevelNeed.ofCommand("the kind " + ref.kind() + " needs", ref.kind().level());
    }
}
