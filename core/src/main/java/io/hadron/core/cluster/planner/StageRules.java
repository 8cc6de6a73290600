package io.hadron.core.cluster.planner;

import io.hadron.core.cluster.document.DesiredObject;
import io.hadron.core.model.PipelineSpec;
import io.hadron.core.model.Problem;
import io.hadron.core.model.ProblemCode;
import io.hadron.core.model.StageSpec;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Checks that the stages of one pipeline fit together. The check needs no cluster. */
public final class StageRules {
    private final DesiredObject pipeline;
    private final PipelineSpec spec;
    private final List<StageSpec> stages;
    private final List<Problem> problems = new ArrayList<>();

    private StageRules(DesiredObject pipeline, PipelineSpec spec) {
        this.pipeline = pipeline;
        this.spec = spec;
        this.stages = spec.stages();
    }

    /** Returns the problems of the stages of all pipelines among the documents. */
    public static List<Problem> problems(List<DesiredObject> documents) {
        List<Problem> all = new ArrayList<>();
        for (DesiredObject document : documents) {
            if (document.spec() instanceof PipelineSpec spec) {
                all.addAll(problems(document, spec));
            }
        }
        return all;
    }

    static List<Problem> problems(DesiredObject pipeline, PipelineSpec spec) {
        StageRules rules = new StageRules(pipeline, spec);
        rules.check();
        return rules.problems;
    }

    /** Returns the path of a stage among the fields of its document. */
    static String path(int stage) {
        return "spec.stages[" + stage + "]";
    }

    private void check() {
        if (exceeds("spec.stages", "stages", stages.size(), PipelineSpec.MAX_STAGES)) {
            return;
        }
        boolean _ =
                exceeds(
                        "spec.triggers",
                        "triggers",
                        spec.triggers().size(),
                        PipelineSpec.MAX_TRIGGERS);
        for (int i = 0; i < stages.size(); i++) {
            if (spec.stageIndex(stages.get(i).name()) != i) {
                problem(
                        ProblemCode.DUPLICATE_STAGE,
                        path(i),
                        "the stage " + stages.get(i).name() + " appears twice",
                        "rename one of them");
            }
            checkOutputs(i);
            checkPredecessors(i);
        }
        checkRings();
        if (spec.isWorkflow()) {
            WorkflowRules workflow = new WorkflowRules(spec, this);
            LoopRules loops = new LoopRules(spec, this);
            workflow.checkFields();
            loops.checkFields();
            if (problems.isEmpty()) {
                loops.checkBodies();
            }
            if (problems.isEmpty()) {
                workflow.checkReach();
            }
        }
    }

    private void checkRings() {
        Map<String, List<String>> waitsFor = new LinkedHashMap<>();
        stages.forEach(stage -> waitsFor.putIfAbsent(stage.name(), spec.predecessors(stage)));
        for (List<String> ring : Rings.in(waitsFor)) {
            problem(
                    ProblemCode.PIPELINE_CYCLE,
                    edge(spec.stageIndex(ring.getFirst()), ring.get(1)),
                    "stages wait for each other: " + String.join(" -> ", ring),
                    spec.stages().stream().anyMatch(stage -> stage.repeat() != null)
                            ? "only 'uses' may name the output of 'repeat.with' in its own loop; remove one edge of the cycle"
                            : spec.isWorkflow()
                                    ? "remove one 'after', 'each', 'uses', 'onFailure' or dependency of the cycle"
                                    : "remove one 'after' or dependency of the cycle");
        }
    }

    /**
     * Returns the place of a ring: the stage, or in a workflow its field that names the
     * predecessor.
     */
    private String edge(int index, String predecessor) {
        if (!spec.isWorkflow()) {
            return path(index);
        }
        StageSpec stage = stages.get(index);
        if (stage.after().contains(predecessor)) {
            return path(index) + ".after";
        }
        if (stage.onFailure().contains(predecessor)) {
            return path(index) + ".onFailure";
        }
        if (stage.uses().stream().anyMatch(used -> used.stage().equals(predecessor))) {
            return path(index) + ".uses";
        }
        boolean each = stage.each() != null && stage.each().stage().equals(predecessor);
        return path(index) + (each ? ".each" : ".dependencies");
    }

    private void checkOutputs(int index) {
        StageSpec stage = stages.get(index);
        String path = path(index) + ".outputs";
        if (exceeds(
                path,
                "outputs of " + stage.name(),
                stage.outputs().size(),
                StageSpec.MAX_OUTPUTS)) {
            return;
        }
        for (int i = 0; i < stage.outputs().size(); i++) {
            String name = stage.outputs().get(i).name();
            if (stage.outputIndex(name) != i) {
                problem(
                        ProblemCode.DUPLICATE_OUTPUT,
                        path + "[" + i + "]",
                        stage.name() + " declares the output " + name + " twice",
                        "rename one of them");
            }
        }
    }

    private void checkPredecessors(int index) {
        StageSpec stage = stages.get(index);
        checkNames(stage, stage.after(), path(index) + ".after");
        checkNames(stage, stage.onFailure(), path(index) + ".onFailure");
        checkInputs(index, "dependencies", stage.dependencies());
        checkInputs(index, "uses", stage.uses());
    }

    private void checkInputs(int index, String field, List<StageSpec.Dependency> inputs) {
        StageSpec stage = stages.get(index);
        String path = path(index) + "." + field;
        if (!exceeds(
                path, field + " of " + stage.name(), inputs.size(), StageSpec.MAX_DEPENDENCIES)) {
            for (int i = 0; i < inputs.size(); i++) {
                var _ = giverOf(stage, inputs.get(i), path + "[" + i + "]");
            }
        }
    }

    private void checkNames(StageSpec stage, List<String> names, String path) {
        if (!exceeds(
                path, "stages before " + stage.name(), names.size(), PipelineSpec.MAX_STAGES)) {
            for (int i = 0; i < names.size(); i++) {
                var _ = find(stage, names.get(i), path + "[" + i + "]");
            }
        }
    }

    /** Returns the stage that declares the output, or reports that there is none. */
    @Nullable StageSpec giverOf(StageSpec stage, StageSpec.Dependency needed, String path) {
        StageSpec other = find(stage, needed.stage(), path);
        if (other == null || other.outputIndex(needed.output()) >= 0) {
            return other;
        }
        problem(
                ProblemCode.UNKNOWN_OUTPUT,
                path,
                stage.name() + " depends on " + needed + ", which does not exist",
                outputAdvice(other, needed.output()));
        return null;
    }

    private static String outputAdvice(StageSpec giver, String missing) {
        if (giver.awaitsEvent() && missing.equals(StageSpec.Await.TIMEOUT.name())) {
            return "give the wait " + giver.name() + " a 'timeout' and 'onTimeout: continue'";
        }
        return giver.outputs().isEmpty()
                ? giver.name() + " has no outputs; use 'after' to wait for it"
                : "the outputs of "
                        + giver.name()
                        + " are "
                        + giver.outputs().stream()
                                .map(StageSpec.Output::name)
                                .collect(Collectors.joining(", "));
    }

    private @Nullable StageSpec find(StageSpec from, String name, String path) {
        int index = spec.stageIndex(name);
        if (index < 0) {
            problem(
                    ProblemCode.UNKNOWN_STAGE,
                    path,
                    from.name() + " waits for the stage " + name + ", which does not exist",
                    "the stages are "
                            + stages.stream()
                                    .map(StageSpec::name)
                                    .collect(Collectors.joining(", ")));
            return null;
        }
        return stages.get(index);
    }

    boolean exceeds(String path, String what, int count, int limit) {
        if (count > limit) {
            problem(
                    ProblemCode.LIMIT_EXCEEDED,
                    path,
                    count + " " + what + ", " + limit + " are allowed",
                    "split the pipeline");
        }
        return count > limit;
    }

    void problem(ProblemCode code, String path, String message, String advice) {
        problems.add(
                new Problem(
                        code, pipeline.origin().of(path), pipeline.ref() + ": " + message, advice));
    }
}
