package io.hadron.core.cluster.planner;

import io.hadron.core.model.CallSpec;
import io.hadron.core.model.Kind;
import io.hadron.core.model.ObjectName;
import io.hadron.core.model.ObjectRef;
import io.hadron.core.model.PipelineSpec;
import io.hadron.core.model.Place;
import io.hadron.core.model.Problem;
import io.hadron.core.model.ProblemCode;
import io.hadron.core.model.QualifiedName;
import io.hadron.core.model.StageSpec;
import io.hadron.core.model.StageSpec.Dependency;
import io.hadron.core.model.StreamSpec;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Checks that callers and the pipelines that they call fit together.
 *
 * @param streams returns null for a stream that is unknown
 * @param places returns the place of a field below {@code spec}, or {@link Place#NONE} if the
 *     document is not at hand
 */
record CallRules(
        Map<ObjectRef, PipelineSpec> pipelines,
        Function<QualifiedName, @Nullable StreamSpec> streams,
        BiFunction<ObjectRef, String, Place> places,
        List<Problem> problems) {
    static final String UNDOES_NOTHING = "'undoes: []' means that it undoes nothing";

    private static final int SMALLEST_RECORD_LIMIT = 4 << 10;

    static ObjectRef callee(ObjectRef caller, ObjectName name) {
        return ObjectRef.of(Kind.PIPELINE, caller.qualified().sibling(name));
    }

    static boolean fitsCalls(StreamSpec input) {
        return input.maxRecordSize().bytes() >= SMALLEST_RECORD_LIMIT;
    }

    /**
     * Returns the compensations that do not say what they undo. The edges cannot tell a refund from
     * a mail about the same charge, but the keys of a retried call depend on that. The stages must
     * fit together.
     */
    static List<String> withoutUndoes(PipelineSpec child) {
        return new StageGraph(child)
                .nodes().stream()
                        .filter(node -> node.recovering() && node.spec().await() == null)
                        .filter(node -> node.spec().undoes() == null)
                        .map(StageGraph.Node::name)
                        .toList();
    }

    /**
     * Returns the results of a child by name, as a caller gets them. The stages must fit together.
     */
    static Map<String, StageSpec.Output> results(PipelineSpec child) {
        StageGraph graph = new StageGraph(child);
        Map<String, StageSpec.Output> results = new TreeMap<>();
        for (Dependency result : child.end().returns()) {
            StageGraph.Node giver = graph.node(result.stage());
            boolean optional =
                    graph.isOptional(result) || !giver.conditions().isEmpty() || giver.recovering();
            boolean list = giver.spec().givesList(giver.spec().outputIndex(result.output()));
            results.put(
                    result.output(), new StageSpec.Output(result.output(), null, optional, list));
        }
        return results;
    }

    void check() {
        Map<ObjectRef, List<ObjectRef>> calls = new TreeMap<>();
        pipelines.forEach((ref, spec) -> {
            for (int i = 0; i < spec.stages().size(); i++) {
                CallSpec call = spec.stages().get(i).call();
                PipelineSpec child =
                        call == null ? null : pipelines.get(callee(ref, call.pipeline()));
                if (call != null && child != null) {
                    Call checked = new Call(ref, spec, i, callee(ref, call.pipeline()), child);
                    calls.computeIfAbsent(ref, _ -> new ArrayList<>()).add(checked.callee);
                    checkResults(checked);
                    checkInput(checked, spec.input());
                    checkInput(checked, child.input());
                    checkMirror(checked);
                }
            }
        });
        Rings.in(calls).forEach(this::refuseCycle);
    }

    private record Call(
            ObjectRef caller,
            PipelineSpec spec,
            int position,
            ObjectRef callee,
            PipelineSpec child) {
        StageSpec stage() {
            return spec.stages().get(position);
        }
    }

    private void checkResults(Call call) {
        List<Dependency> returns = call.child.end().returns();
        for (StageSpec.Output wanted : call.stage().outputs()) {
            Dependency result =
                    returns.stream()
                            .filter(each -> each.output().equals(wanted.name()))
                            .findFirst()
                            .orElse(null);
            int giver = result == null ? -1 : call.child.stageIndex(result.stage());
            StageSpec stage = giver < 0 ? null : call.child.stages().get(giver);
            if (result == null) {
                refuse(
                        call,
                        ProblemCode.UNKNOWN_OUTPUT,
                        "returns",
                        "needs the result "
                                + wanted.name()
                                + ", which "
                                + call.callee
                                + " does not return",
                        "name that output in 'returns' of "
                                + call.callee.name()
                                + ", or do without it");
            } else if (stage != null
                    && stage.outputIndex(wanted.name()) >= 0
                    && stage.givesList(stage.outputIndex(wanted.name())) != wanted.many()) {
                refuse(
                        call,
                        ProblemCode.INVALID_VALUE,
                        "returns",
                        "takes "
                                + wanted.name()
                                + (wanted.many()
                                        ? " as a list, but " + call.callee + " returns one record"
                                        : " as one record, but " + call.callee + " returns a list"),
                        "declare it in the outputs of "
                                + call.stage().name()
                                + " as {name: "
                                + wanted.name()
                                + ", many: "
                                + !wanted.many()
                                + "}");
            }
        }
    }

    /** Calls travel through the child's input, and answers through the caller's. */
    private void checkInput(Call call, ObjectName input) {
        QualifiedName name = call.caller.qualified().sibling(input);
        StreamSpec stream = streams.apply(name);
        if (stream != null && (stream.dedupe() != null || stream.retention().compact())) {
            refuse(
                    call,
                    ProblemCode.INVALID_VALUE,
                    "input",
                    "needs "
                            + name
                            + " for calls or answers, which "
                            + (stream.dedupe() != null ? "an OutTable" : "a compacted")
                            + " stream may drop",
                    "give both pipelines inputs of type Standard, without key compaction");
        }
        if (stream != null && !fitsCalls(stream)) {
            refuse(
                    call,
                    ProblemCode.INVALID_VALUE,
                    "input",
                    "needs " + name + " for calls or answers, which do not fit its maxRecordSize",
                    "give that stream a maxRecordSize of at least 4KiB");
        }
    }

    /** Otherwise a promoted caller would wait for children that only the other cluster has. */
    private void checkMirror(Call call) {
        if (call.spec.mirror() != call.child.mirror()) {
            refuse(
                    call,
                    ProblemCode.INVALID_VALUE,
                    "mirror",
                    "calls " + call.callee + ", but only one of the two follows another cluster",
                    "give both 'mirror: true', or neither");
        }
    }

    private void refuse(
            Call call, ProblemCode code, String childField, String fact, String advice) {
        Place own = places.apply(call.caller, "stages[" + call.position + "].call");
        Problem problem =
                new Problem(
                        code,
                        own.equals(Place.NONE) ? places.apply(call.callee, childField) : own,
                        call.caller + ": the stage " + call.stage().name() + " " + fact,
                        advice);
        // Only the two checks of one input repeat problems. A search of all would be quadratic.
        if (!problems.subList(Math.max(0, problems.size() - 2), problems.size())
                .contains(problem)) {
            problems.add(problem);
        }
    }

    private void refuseCycle(List<ObjectRef> ring) {
        Place place = Place.NONE;
        for (int i = 0; i + 1 < ring.size() && place.equals(Place.NONE); i++) {
            String next = ring.get(i + 1).name();
            List<StageSpec> stages = Objects.requireNonNull(pipelines.get(ring.get(i))).stages();
            int stage = 0;
            while (!(stages.get(stage).call() instanceof CallSpec(ObjectName called, _)
                    && called.value().equals(next))) {
                stage++;
            }
            place = places.apply(ring.get(i), "stages[" + stage + "].call");
        }
        problems.add(
                new Problem(
                        ProblemCode.PIPELINE_CYCLE,
                        place,
                        "pipelines call each other: "
                                + ring.stream()
                                        .map(ObjectRef::toString)
                                        .collect(Collectors.joining(" -> ")),
                        "remove one call; for a loop, use 'repeat'"));
    }
}
