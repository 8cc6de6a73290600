package io.hadron.core.cluster.planner;

import io.hadron.core.cluster.MetadataView;
import io.hadron.core.cluster.document.AppliedChange.ChangeAction;
import io.hadron.core.model.FeatureLevel;
import io.hadron.core.model.GroupSpec;
import io.hadron.core.model.ObjectName;
import io.hadron.core.model.ObjectRef;
import io.hadron.core.model.PipelineSpec;
import io.hadron.core.model.Problem;
import io.hadron.core.model.ProblemCode;
import io.hadron.core.model.SchemaObject;
import io.hadron.core.model.Spec;
import java.util.List;
import java.util.Optional;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;

/**
 * Treats the change of a {@code deadLetter} as a loss: the owner no longer lists, redrives or holds
 * its letters in the old stream. Their number is unknown, since owners can share a stream.
 */
final class StrandedLetters {
    private StrandedLetters() {}

    static void check(
            MetadataView state,
            Plan plan,
            List<Problem> problems,
            BiConsumer<ObjectRef, String> warnings) {
        for (PlannedChange change : plan.changes()) {
            String loss = loss(state, change).orElse(null);
            if (loss == null || plan.allowDataLoss().contains(change.ref())) {
                continue;
            }
            if (state.featureLevel() < FeatureLevel.SAFE_DEFAULTS) {
                warnings.accept(change.ref(), loss + "; redrive them before this change");
            } else {
                problems.add(
                        new Problem(
                                ProblemCode.DATA_LOSS_NOT_ALLOWED,
                                change.origin().of("spec.deadLetter"),
                                change.ref() + ": " + loss,
                                "redrive or purge them, then use hadron apply with: --allow-data-loss "
                                        + change.ref()));
            }
        }
    }

    /** A following object repeats a change that its source has accepted. */
    static Optional<String> loss(MetadataView state, PlannedChange change) {
        SchemaObject now = state.object(change.ref());
        if (now == null || change.action() != ChangeAction.CHANGE || now.spec().follows()) {
            return Optional.empty();
        }
        ObjectName before = streamOf(now.spec());
        return before == null || before.equals(streamOf(change.spec()))
                ? Optional.empty()
                : Optional.of(
                        "earlier dead letters stay on "
                                + before
                                + ", where hadron dlq does not look and age no longer spares them");
    }

    private static @Nullable ObjectName streamOf(@Nullable Spec spec) {
        if (spec instanceof GroupSpec group) {
            return group.deadLetter();
        }
        return spec instanceof PipelineSpec pipeline ? pipeline.deadLetter() : null;
    }
}
