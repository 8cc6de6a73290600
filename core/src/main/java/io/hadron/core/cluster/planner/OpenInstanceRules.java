package io.hadron.core.cluster.planner;

import io.hadron.core.cluster.MetadataView;
import io.hadron.core.cluster.document.AppliedChange.ChangeAction;
import io.hadron.core.cluster.document.DesiredObject;
import io.hadron.core.model.FeatureLevel;
import io.hadron.core.model.Labels;
import io.hadron.core.model.MirrorSpec;
import io.hadron.core.model.ObjectRef;
import io.hadron.core.model.PipelineSpec;
import io.hadron.core.model.Problem;
import io.hadron.core.model.ProblemCode;
import io.hadron.core.model.QualifiedName;
import io.hadron.core.model.SchemaObject;
import io.hadron.core.model.SchemaObject.PipelineInfo;
import io.hadron.core.model.SchemaObject.StreamInfo;
import io.hadron.core.model.StageSpec;
import io.hadron.core.model.StreamSpec;
import io.hadron.core.model.TypePattern;
import io.hadron.core.text.Plural;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import java.util.function.Function;
import java.util.function.ToLongFunction;
import org.jspecify.annotations.Nullable;

/**
 * Refuses changes that would strand open instances. The {@link Planner} knows only the newest
 * revision of each pipeline, but an instance keeps its own. Below feature level 20 most of these
 * refusals are warnings.
 */
final class OpenInstanceRules {
    private static final String TRY_AGAIN =
            "try again when all partitions have a leader; see: hadron cluster status";

    private final MetadataView state;
    private final Function<SchemaObject, Backlog> backlogs;
    private final List<Problem> problems;
    private final BiConsumer<ObjectRef, String> warnings;
    private final Map<ObjectRef, PlannedChange> planned = new TreeMap<>();

    OpenInstanceRules(
            MetadataView state,
            Function<SchemaObject, Backlog> backlogs,
            List<Problem> problems,
            BiConsumer<ObjectRef, String> warnings) {
        this.state = state;
        this.backlogs = backlogs;
        this.problems = problems;
        this.warnings = warnings;
    }

    /**
     * A change, and the need of open instances that it would not meet.
     *
     * @param field below {@code spec}; empty = the whole document
     * @param need completes "the open instances"
     * @param remedy a way that leaves them alone; empty = none
     */
    private record Conflict(PlannedChange change, String field, String need, String remedy) {
        Conflict(PlannedChange change, String need) {
            this(change, "", need, "");
        }

        Problem problem(String reason, String advice) {
            String verb =
                    change.action() == ChangeAction.DELETE
                            ? "deleted"
                            : change.removes() ? "replaced" : "changed";
            return new Problem(
                    ProblemCode.IN_USE,
                    change.origin().of("spec." + field),
                    change.ref() + " cannot be " + verb + ": " + reason,
                    advice);
        }

        Problem withOpen(PipelineInfo pipeline, long count) {
            return problem(
                    Plural.of(count, "open instance") + " of " + pipeline.ref() + " " + need,
                    (remedy.isEmpty() ? "" : remedy + ". Otherwise ") + letEnd(pipeline));
        }

        Problem withSilent(PipelineInfo pipeline) {
            return problem(
                    "not all partitions of "
                            + pipeline.ref()
                            + " tell whether open instances "
                            + need,
                    TRY_AGAIN);
        }
    }

    private static String letEnd(PipelineInfo pipeline) {
        return "let the instances end, or cancel them with: hadron pipeline cancel "
                + pipeline.name()
                + " INSTANCE. List them with: hadron pipeline instances "
                + pipeline.name()
                + " --open";
    }

    void check(Plan plan) {
        plan.changes().forEach(change -> planned.put(change.ref(), change));
        for (PlannedChange change : plan.changes()) {
            SchemaObject now = state.object(change.ref());
            if (now instanceof StreamInfo stream) {
                if (change.removes()) {
                    checkWriters(change, stream);
                } else if (change.spec() instanceof StreamSpec next) {
                    checkInput(change, stream, next);
                }
            } else if (now instanceof PipelineInfo pipeline
                    && !isCopy(pipeline)
                    && !change.followsAnew()) {
                if (change.removes()) {
                    checkRemoval(change, pipeline);
                } else if (change.action() == ChangeAction.CHANGE) {
                    checkRevision(change, pipeline);
                }
            }
        }
    }

    private void checkWriters(PlannedChange change, StreamInfo stream) {
        Conflict conflict = new Conflict(change, "will write to it");
        for (PipelineInfo pipeline : state.pipelines()) {
            if (isRemoved(pipeline.ref()) || !isRevised(pipeline)) {
                continue;
            }
            Backlog backlog = backlogs.apply(pipeline);
            long open = backlog.outputs().getOrDefault(stream.name().toString(), 0L);
            if (open > 0) {
                problems.add(conflict.withOpen(pipeline, open));
            } else if (!backlog.complete() && isNear(pipeline, stream.name())) {
                refuse(change, conflict.withSilent(pipeline));
            } else if (!backlog.complete()) {
                // Another team's outage must not keep this team from freeing its disks.
                warnings.accept(
                        stream.ref(),
                        "not all partitions of "
                                + pipeline.ref()
                                + " answer: open instances of an older revision that write to this stream will be parked");
            }
        }
    }

    /** Tells whether a pipeline belongs to the namespace of a stream, or writes there. */
    private static boolean isNear(PipelineInfo pipeline, QualifiedName stream) {
        return pipeline.name().namespace().equals(stream.namespace())
                || pipeline.spec().targets(pipeline.name()).stream()
                        .anyMatch(target -> target.namespace().equals(stream.namespace()));
    }

    private void checkInput(PlannedChange change, StreamInfo stream, StreamSpec next) {
        boolean compacts = next.retention().compact() && !stream.spec().retention().compact();
        boolean shrinks = !CallRules.fitsCalls(next) && CallRules.fitsCalls(stream.spec());
        if (!compacts && !shrinks) {
            return;
        }
        String field = compacts ? "retention.compact" : "maxRecordSize";
        Conflict calls = new Conflict(change, field, "may still need it for calls or answers", "");
        Conflict waits =
                new Conflict(
                        change,
                        field,
                        "may still wait for its events, which later ones would replace",
                        "");
        for (PipelineInfo reader : neighbours(stream.name())) {
            if (!reader.streamId().equals(stream.id())) {
                continue;
            }
            if (isRevised(reader)) {
                refuseIfOpen(calls, reader, open -> most(open.callees()));
                if (compacts) {
                    refuseIfOpen(waits, reader, open -> most(open.awaited()));
                }
            }
            refuseIfCalled(calls, reader);
        }
    }

    private static long most(Map<String, Long> counts) {
        return counts.values().stream().mapToLong(Long::longValue).max().orElse(0);
    }

    private void checkRemoval(PlannedChange change, PipelineInfo pipeline) {
        refuseIfCalled(new Conflict(change, "may still call it"), pipeline);
        // Deleting the input too lifts the check: a lost partition's instances cannot be cancelled.
        boolean inputStays =
                !isRemoved(ObjectRef.stream(pipeline.name().sibling(pipeline.spec().input())));
        checkChildren(change, pipeline, inputStays);
        Backlog backlog = backlogs.apply(pipeline);
        Conflict owes =
                new Conflict(
                        change,
                        "",
                        "would lose the compensation of finished work",
                        "if nothing is to be undone, cancel them with --abandon");
        if (inputStays && backlog.open().owing() > 0) {
            refuse(change, owes.withOpen(pipeline, backlog.open().owing()));
        } else if (inputStays
                && !backlog.complete()
                && (pipeline.meta().revision() > 1 || hasCompensation(pipeline.spec()))) {
            refuse(change, owes.withSilent(pipeline));
        }
    }

    private static boolean hasCompensation(PipelineSpec spec) {
        return spec.stages().stream().anyMatch(stage -> !stage.onFailure().isEmpty());
    }

    private void checkChildren(PlannedChange change, PipelineInfo caller, boolean inputStays) {
        Backlog backlog = backlogs.apply(caller);
        for (PipelineInfo callee : neighbours(caller.name())) {
            Conflict conflict = new Conflict(change, "have children in " + callee.ref());
            long open = backlog.calls().getOrDefault(callee.name().name().value(), 0L);
            if (open > 0) {
                refuse(
                        change,
                        conflict.problem(
                                Plural.of(open, "open child", "open children")
                                        + " in "
                                        + callee.ref()
                                        + " would go on without a caller",
                                (backlog.paused() ? "resume " + caller.name() + ", and " : "")
                                        + letEnd(caller)
                                        + ". Their children end with them"));
            } else if (!backlog.complete()
                    && (calls(caller, callee) || (inputStays && caller.meta().revision() > 1))
                    && !isIdle(backlogs.apply(callee))) {
                refuse(change, conflict.withSilent(caller));
            }
        }
    }

    private static boolean isIdle(Backlog backlog) {
        return backlog.complete() && backlog.unfinished() + backlog.unread() == 0;
    }

    private void checkRevision(PlannedChange change, PipelineInfo pipeline) {
        if (change.target() instanceof Target(Labels labels, PipelineSpec next)
                && StageRules.problems(
                                new DesiredObject(pipeline.name(), labels, next, change.origin()),
                                next)
                        .isEmpty()) {
            checkResults(change, pipeline, next);
            checkTriggers(change, pipeline, next);
            if (!CallRules.withoutUndoes(pipeline.spec())
                    .containsAll(CallRules.withoutUndoes(next))) {
                refuseIfCalled(
                        new Conflict(
                                change,
                                "stages",
                                "may still call it",
                                "give each compensation 'undoes'; " + CallRules.UNDOES_NOTHING),
                        pipeline);
            }
        }
    }

    private void checkResults(PlannedChange change, PipelineInfo child, PipelineSpec next) {
        String callee = child.name().name().value();
        Map<String, StageSpec.Output> after = CallRules.results(next);
        for (StageSpec.Output now : CallRules.results(child.spec()).values()) {
            StageSpec.Output given = after.get(now.name());
            String misfit = misfit(now, given);
            if (misfit == null) {
                continue;
            }
            boolean stays = given != null && given.many() == now.many();
            Conflict conflict =
                    new Conflict(
                            change,
                            "returns",
                            "may still need its result " + now.name() + misfit,
                            "keep that result until they have ended, and return the new one beside it under another name");
            for (PipelineInfo caller : neighbours(child.name())) {
                if (!caller.ref().equals(child.ref())
                        && (isRevised(caller) || (stays && calls(caller, child)))) {
                    refuseIfOpen(conflict, caller, open -> open.needing(callee, now.name(), stays));
                }
            }
        }
    }

    /** Returns null if the next form of a result serves the callers of the present one. */
    private static @Nullable String misfit(StageSpec.Output now, StageSpec.@Nullable Output next) {
        if (next == null) {
            return "";
        }
        if (next.many() != now.many()) {
            return now.many() ? " as a list" : " as one record";
        }
        return next.optional() && !now.optional() ? ", which would become optional" : null;
    }

    /** An event that an open instance waits for must not also start a second instance. */
    private void checkTriggers(PlannedChange change, PipelineInfo pipeline, PipelineSpec next) {
        PipelineSpec now = pipeline.spec();
        if (PipelineRelations.takesAll(now)
                || (!next.triggers().isEmpty() && now.triggers().containsAll(next.triggers()))
                || (pipeline.meta().revision() == 1 && !now.findsByKey())) {
            return;
        }
        Map<String, Long> fed = new TreeMap<>(backlogs.apply(pipeline).open().awaited());
        fed.keySet().removeIf(type -> triggers(now, type) || !triggers(next, type));
        refuseIfOpen(
                new Conflict(
                        change,
                        "triggers",
                        "may still wait for "
                                + (fed.isEmpty() ? "an event" : String.join(" or ", fed.keySet()))
                                + ", which would also start a new instance",
                        "keep that type out of 'triggers' until they have ended"),
                pipeline,
                _ -> most(fed));
    }

    private static boolean triggers(PipelineSpec spec, String type) {
        TypePattern awaited = TypePattern.parse(type);
        return spec.triggers().isEmpty()
                || spec.triggers().stream()
                        .anyMatch(trigger -> TypePattern.parse(trigger).overlaps(awaited));
    }

    /** The planner has checked the callers that have only one revision. */
    private void refuseIfCalled(Conflict conflict, PipelineInfo callee) {
        String name = callee.name().name().value();
        for (PipelineInfo caller : neighbours(callee.name())) {
            if (!caller.ref().equals(callee.ref())
                    && (caller.meta().revision() > 1
                            || (isRevised(caller) && calls(caller, callee)))) {
                refuseIfOpen(conflict, caller, open -> open.callees().getOrDefault(name, 0L));
            }
        }
    }

    private void refuseIfOpen(
            Conflict conflict, PipelineInfo pipeline, ToLongFunction<OpenWork> count) {
        Backlog backlog = backlogs.apply(pipeline);
        long open = count.applyAsLong(backlog.open());
        if (open > 0) {
            refuse(conflict.change(), conflict.withOpen(pipeline, open));
        } else if (!backlog.complete()) {
            refuse(conflict.change(), conflict.withSilent(pipeline));
        }
    }

    private void refuse(PlannedChange change, Problem problem) {
        if (state.featureLevel() < FeatureLevel.SAFE_DEFAULTS) {
            // The advice stays out: no filter would find the name of a hidden pipeline in it.
            warnings.accept(change.ref(), "from feature level 20 on, " + problem.message());
        } else if (!problems.contains(problem)) {
            problems.add(problem);
        }
    }

    /** Returns the pipelines of an object's namespace that stay, and that run here. */
    private List<PipelineInfo> neighbours(QualifiedName object) {
        return state.pipelines().stream()
                .filter(pipeline -> pipeline.name().namespace().equals(object.namespace()))
                .filter(pipeline -> !isRemoved(pipeline.ref()) && !isCopy(pipeline))
                .toList();
    }

    private static boolean calls(PipelineInfo caller, PipelineInfo callee) {
        return caller.spec().callees().contains(callee.name().name());
    }

    /** Tells whether instances may have another revision than the planner has checked. */
    private boolean isRevised(PipelineInfo pipeline) {
        PlannedChange change = planned.get(pipeline.ref());
        return pipeline.meta().revision() > 1
                || (change != null && change.action() != ChangeAction.NONE);
    }

    private boolean isRemoved(ObjectRef ref) {
        PlannedChange change = planned.get(ref);
        return change != null && change.removes();
    }

    /** The instances of a mirror and of an unfinished restore run nothing here. */
    private boolean isCopy(PipelineInfo pipeline) {
        StreamInfo input = state.stream(pipeline.streamId());
        return pipeline.spec().mirror()
                || (input != null && input.spec().mirror() instanceof MirrorSpec.Restored);
    }
}
