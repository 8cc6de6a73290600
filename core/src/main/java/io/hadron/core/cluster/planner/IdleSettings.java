package io.hadron.core.cluster.planner;

import io.hadron.core.cluster.document.AppliedChange.ChangeAction;
import io.hadron.core.model.Backoff;
import io.hadron.core.model.FeatureLevel;
import io.hadron.core.model.GroupSpec;
import io.hadron.core.model.ObjectRef;
import io.hadron.core.model.OnFailure;
import io.hadron.core.model.Owned;
import io.hadron.core.model.PipelineSpec;
import io.hadron.core.model.StageSpec;
import java.util.function.BiConsumer;
import java.util.function.Consumer;

/** Names the fields of a plan that have no effect, because another field is missing or prevails. */
final class IdleSettings {
    private IdleSettings() {}

    static void check(Plan plan, int featureLevel, BiConsumer<ObjectRef, String> warnings) {
        for (PlannedChange change : plan.changes()) {
            if (change.action() == ChangeAction.NONE
                    || !Owned.ownerOrSelf(change.ref()).equals(change.ref())) {
                continue;
            }
            Consumer<String> warn = text -> warnings.accept(change.ref(), text);
            if (change.target() instanceof Target(_, GroupSpec group)) {
                check(change.ref(), group, featureLevel, warn);
            } else if (change.target() instanceof Target(_, PipelineSpec pipeline)) {
                pipeline.stages().forEach(stage -> check(stage, warn));
            }
        }
    }

    private static void check(
            ObjectRef ref, GroupSpec group, int featureLevel, Consumer<String> warn) {
        FailedMessages failed = FailedMessages.of(featureLevel, ref.qualified(), group);
        boolean counts =
                group.delivery().maxDeliveries()
                        != GroupSpec.DeliveryPolicy.DEFAULT.maxDeliveries();
        if (counts && !failed.areLimited()) {
            warn.accept(
                    "maxDeliveries has no effect without deadLetter: a failing message comes again without end");
        }
        if (group.hasOwnCommitWithin() && group.isOrdered()) {
            warn.accept(
                    "commitWithin has no effect in an ordered group: its acks are written at once");
        }
        if (group.hasOwnLaterWithin()
                && !failed.areLimited()
                && group.onFailure() != OnFailure.DEAD_LETTER) {
            warn.accept(
                    "laterWithin ends nothing without "
                            + (featureLevel < FeatureLevel.SAFE_DEFAULTS
                                    ? "deadLetter"
                                    : "maxDeliveries")
                            + ": a postponed message comes again without end");
        }
    }

    private static void check(StageSpec stage, Consumer<String> warn) {
        if (stage.await() == null
                && stage.maxAttempts() == 1
                && !stage.backoff().equals(Backoff.DEFAULT)) {
            warn.accept(
                    "the backoff of the stage "
                            + stage.name()
                            + " has no effect with maxAttempts: 1");
        }
    }
}
