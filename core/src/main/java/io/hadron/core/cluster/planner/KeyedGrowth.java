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
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import java.util.function.Function;

/**
 * Guards the inputs of pipelines against more partitions, which move keys. A partition knows only
 * its own triggers, so a repeat may start a second instance. Below feature level 13 an open
 * instance would also miss its event.
 *
 * @param forgetting gets the streams that have the {@link #LOSS}
 */
record KeyedGrowth(
        MetadataView state,
        Function<SchemaObject, Backlog> backlogs,
        List<Problem> problems,
        BiConsumer<ObjectRef, String> warnings,
        Set<ObjectRef> forgetting) {
    static final String LOSS =
            "keys move to partitions that do not know the earlier triggers, so a repeated one starts a second instance";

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
                PipelineSpec wanted =
                        own != null && own.spec() instanceof PipelineSpec spec
                                ? spec
                                : pipeline.spec();
                if (!forwardsEvents()) {
                    checkGrowth(
                            growth, pipeline, wanted.findsByKey() || pipeline.spec().findsByKey());
                } else if (input.spec().mirror() == null && mayMissRepeats(pipeline, wanted)) {
                    forgetting.add(growth.ref());
                    if (!plan.allowDataLoss().contains(growth.ref())) {
                        refuseLoss(growth, pipeline);
                    }
                } else if (pipeline.spec().unique()) {
                    warnings.accept(
                            growth.ref(),
                            "keys move to other partitions. Open instances of "
                                    + pipeline.ref()
                                    + " still get their events, but a trigger that is repeated across this change may start a second instance; let the publishers finish their retries first");
                }
            }
        }
    }

    /** Unread events and silent partitions may have ids too. */
    private boolean mayMissRepeats(PipelineInfo pipeline, PipelineSpec wanted) {
        boolean dedupes = !wanted.events().dedupeOrDefault().isZero();
        if (state.featureLevel() < FeatureLevel.SAFE_DEFAULTS || !(dedupes || wanted.unique())) {
            return false;
        }
        Backlog backlog = backlogs.apply(pipeline);
        return !backlog.complete()
                || backlog.unread() > 0
                || (dedupes && backlog.open().remembersIds())
                || (wanted.unique() && backlog.unfinished() > 0);
    }

    /** Only the operator knows whether publishers may still repeat a trigger. */
    private void refuseLoss(PlannedChange growth, PipelineInfo pipeline) {
        problems.add(
                new Problem(
                        ProblemCode.DATA_LOSS_NOT_ALLOWED,
                        growth.origin().of("spec.partitions"),
                        growth.ref() + ": " + LOSS + " of " + pipeline.ref(),
                        "stop the publishers and let their retries end, then use hadron apply with: --allow-data-loss "
                                + growth.ref()));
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
