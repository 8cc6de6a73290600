package io.hadron.core.cluster.planner;

import io.hadron.core.cluster.document.DesiredObject;
import io.hadron.core.cluster.document.DesiredObject.DesiredPipeline;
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
    private final DesiredPipeline pipeline;
    private final List<StageSpec> stages;
    private final List<Problem> problems = new ArrayList<>();

    private StageRules(DesiredPipeline pipeline) {
        this.pipeline = pipeline;
        this.stages = pipeline.spec().stages();
    }

    /** Returns the problems of the stages of all pipelines among the documents. */
    public static List<Problem> problems(List<DesiredObject> documents) {
        List<Problem> all = new ArrayList<>();
        for (DesiredObject document : documents) {
            if (document instanceof DesiredPipeline pipeline) {
                all.addAll(problems(pipeline));
            }
        }
        return all;
    }

    static List<Problem> problems(DesiredPipeline pipeline) {
        StageRules rules = new StageRules(pipeline);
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
                        pipeline.spec().triggers().size(),
                        PipelineSpec.MAX_TRIGGERS);
        for (int i = 0; i < stages.size(); i++) {
            if (pipeline.spec().stageIndex(stages.get(i).name()) != i) {
                problem(
                        ProblemCode.DUPLICATE_STAGE,
                        path(i),
                        "the stage " + stages.get(i).name() + " appears twice",
                        "rename one of them");
            }
            checkOutputs(i);
            checkPredecessors(i);
        }
        Map<String, List<String>> waitsFor = new LinkedHashMap<>();
        stages.forEach(stage -> waitsFor.putIfAbsent(stage.name(), stage.predecessors()));
        for (List<String> ring : Rings.in(waitsFor)) {
            problem(
                    ProblemCode.PIPELINE_CYCLE,
                    path(pipeline.spec().stageIndex(ring.getFirst())),
                    "stages wait for each other: " + String.join(" -> ", ring),
                    "remove one 'after' or dependency of the ring");
        }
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
        String after = path(index) + ".after";
        if (!exceeds(
                after,
                "stages before " + stage.name(),
                stage.after().size(),
                PipelineSpec.MAX_STAGES)) {
            for (int i = 0; i < stage.after().size(); i++) {
                var _ = find(stage, stage.after().get(i), after + "[" + i + "]");
            }
        }
        String path = path(index) + ".dependencies";
        if (exceeds(
                path,
                "dependencies of " + stage.name(),
                stage.dependencies().size(),
                StageSpec.MAX_DEPENDENCIES)) {
            return;
        }
        for (int i = 0; i < stage.dependencies().size(); i++) {
            StageSpec.Dependency needed = stage.dependencies().get(i);
            StageSpec other = find(stage, needed.stage(), path + "[" + i + "]");
            if (other != null && other.outputIndex(needed.output()) < 0) {
                problem(
                        ProblemCode.UNKNOWN_OUTPUT,
                        path + "[" + i + "]",
                        stage.name() + " depends on " + needed + ", which does not exist",
                        other.outputs().isEmpty()
                                ? other.name() + " has no outputs; use 'after' to wait for it"
                                : "the outputs of "
                                        + other.name()
                                        + " are "
                                        + other.outputs().stream()
                                                .map(StageSpec.Output::name)
                                                .collect(Collectors.joining(", ")));
            }
        }
    }

    private @Nullable StageSpec find(StageSpec from, String name, String path) {
        int index = pipeline.spec().stageIndex(name);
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

    private boolean exceeds(String path, String what, int count, int limit) {
        if (count > limit) {
            problem(
                    ProblemCode.LIMIT_EXCEEDED,
                    path,
                    count + " " + what + ", " + limit + " are allowed",
                    "split the pipeline");
        }
        return count > limit;
    }

    private void problem(ProblemCode code, String path, String message, String advice) {
        problems.add(
                new Problem(
                        code, pipeline.origin().of(path), pipeline.ref() + ": " + message, advice));
    }
}
