package io.hadron.core.cluster.planner;

import io.hadron.core.cluster.MetadataView;
import io.hadron.core.cluster.document.AppliedChange.ChangeAction;
import io.hadron.core.model.FeatureLevel;
import io.hadron.core.model.MirrorSpec;
import io.hadron.core.model.ObjectRef;
import io.hadron.core.model.PipelineSpec;
import io.hadron.core.model.Problem;
import io.hadron.core.model.ProblemCode;
import io.hadron.core.model.SchemaObject;
import io.hadron.core.model.SchemaObject.PipelineInfo;
import io.hadron.core.model.SchemaObject.StreamInfo;
import io.hadron.core.model.StreamSpec;
import io.hadron.core.text.Plural;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import java.util.function.Function;

/**
 * Guards the inputs of pipelines that find instances by key. More partitions move keys, so an open
 * instance may get a twin. Below feature level 13 it would also miss its event.
 */
record KeyedGrowth(
        MetadataView state,
        Function<SchemaObject, Backlog> backlogs,
        List<Problem> problems,
        BiConsumer<ObjectRef, String> warnings) {
    void check(Plan plan) {
        if (state.featureLevel() < FeatureLevel.WORKFLOWS) {
            return;
        }
        Map<ObjectRef, PlannedChange> planned = new TreeMap<>();
        plan.changes().forEach(change -> planned.put(change.ref(), change));
        plan.changes().forEach(change -> checkMirror(change, planned));
        for (PipelineInfo pipeline : state.pipelines()) {
            StreamInfo input = state.stream(pipeline.streamId());
            PlannedChange own = planned.get(pipeline.ref());
            if (input == null
                    || (own != null
                            && (own.action() == ChangeAction.DELETE
                                    || own.action() == ChangeAction.REPLACE))) {
                continue;
            }
            PlannedChange growth = planned.get(input.ref());
            if (growth != null
                    && growth.spec() instanceof StreamSpec next
                    && next.partitions() > input.spec().partitions()) {
                boolean becomesKeyed =
                        own != null
                                && own.spec() instanceof PipelineSpec wanted
                                && wanted.findsByKey();
                if (!forwardsEvents()) {
                    checkGrowth(growth, pipeline, becomesKeyed || pipeline.spec().findsByKey());
                } else if (pipeline.spec().unique()) {
                    warnings.accept(
                            growth.ref(),
                            "keys move to other partitions. Open instances of "
                                    + pipeline.ref()
                                    + " still get their events, but a trigger that is repeated across this change may start a second instance; let the publishers finish their retries first");
                } else if (state.featureLevel() >= FeatureLevel.SAFE_DEFAULTS
                        && !pipeline.spec().events().dedupeOrDefault().isZero()) {
                    warnings.accept(
                            growth.ref(),
                            "a trigger of "
                                    + pipeline.ref()
                                    + " that is repeated across this change may reach another partition, and start a second instance; let the publishers finish their retries first");
                }
            }
        }
    }

    private boolean forwardsEvents() {
        return state.featureLevel() >= FeatureLevel.OUTCOMES;
    }

    private void checkGrowth(PlannedChange growth, PipelineInfo pipeline, boolean keyed) {
        Backlog backlog = backlogs.apply(pipeline);
        if (backlog.keyedOpen() > 0) {
            refuse(
                    growth,
                    pipeline,
                    backlog.keyedOpen() + " of them are open",
                    "let them end, or cancel them; list them with: hadron pipeline instances "
                            + pipeline.name()
                            + " --open");
        } else if (keyed && backlog.unread() > 0) {
            refuse(
                    growth,
                    pipeline,
                    "it has not read " + Plural.of(backlog.unread(), "event"),
                    "stop the publishers, "
                            + (backlog.paused()
                                    ? "resume the pipeline, and let it finish"
                                    : "and let the pipeline finish"));
        } else if (keyed && !backlog.complete()) {
            refuse(
                    growth,
                    pipeline,
                    "not all partitions tell whether some are open",
                    "try again when all partitions have a leader");
        } else if (keyed) {
            warnings.accept(
                    growth.ref(),
                    "keys move to other partitions, so an instance of "
                            + pipeline.ref()
                            + " that starts during this change may miss the later events of its key; stop the publishers before this change");
        } else if (!backlog.complete() && pipeline.meta().revision() > 1) {
            warnings.accept(
                    growth.ref(),
                    "not all partitions of "
                            + pipeline.ref()
                            + " answer: open instances of an older revision with 'await' or 'unique' may miss the later events of their keys");
        }
    }

    /** A mirror follows its source, which knows nothing of this cluster's pipelines. */
    private void checkMirror(PlannedChange change, Map<ObjectRef, PlannedChange> planned) {
        if (change.action() == ChangeAction.NONE
                || !(change.spec() instanceof PipelineSpec pipeline)
                || pipeline.mirror()
                || !pipeline.findsByKey()) {
            return;
        }
        ObjectRef input = ObjectRef.stream(change.ref().qualified().sibling(pipeline.input()));
        PlannedChange next = planned.get(input);
        SchemaObject now = state.object(input);
        Target after = next != null ? next.target() : now == null ? null : Target.of(now);
        if (after instanceof Target(_, StreamSpec stream)
                && stream.mirror() instanceof MirrorSpec.Linked) {
            warnings.accept(
                    change.ref(),
                    forwardsEvents()
                            ? "its input is a mirror, whose partitions arrive in any order: an awaited event in another partition than its trigger may need 'earlyEvents'"
                            : "its input is a mirror: if the source gets more partitions, open instances may miss the later events of their keys");
        }
    }

    private void refuse(PlannedChange growth, PipelineInfo pipeline, String reason, String advice) {
        problems.add(
                new Problem(
                        ProblemCode.IN_USE,
                        growth.origin().of("spec.partitions"),
                        growth.ref()
                                + " cannot get more partitions, which would move its keys: "
                                + pipeline.ref()
                                + " finds its instances by key, and "
                                + reason,
                        advice));
    }
}
