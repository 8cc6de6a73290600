package io.hadron.core.cluster.planner;

import io.hadron.core.cluster.document.ChangeSet;
import io.hadron.core.cluster.document.DesiredObject.DesiredPipeline;
import io.hadron.core.model.PipelineSpec;
import io.hadron.core.model.ProblemCode;
import io.hadron.core.model.StageSpec;
import io.hadron.core.model.TypePattern;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;

/** The part of {@link StageRules} for waits, lists and compensation. */
public final class WorkflowRules {
    private final PipelineSpec spec;
    private final StageRules rules;

    WorkflowRules(PipelineSpec spec, StageRules rules) {
        this.spec = spec;
        this.rules = rules;
    }

    public static boolean areUsedBy(ChangeSet changes) {
        return changes.objects().stream()
                .anyMatch(object ->
                        object instanceof DesiredPipeline pipeline && pipeline.spec().isWorkflow());
    }

    /** Returns the path of a field that makes the pipeline a workflow. */
    static String firstField(PipelineSpec spec) {
        for (int i = 0; i < spec.stages().size() && !spec.unique(); i++) {
            StageSpec stage = spec.stages().get(i);
            if (stage.await() != null || stage.each() != null) {
                return StageRules.path(i) + (stage.await() != null ? ".await" : ".each");
            }
            if (!stage.isPlain()) {
                return StageRules.path(i)
                        + (stage.onFailure().isEmpty() ? ".outputs" : ".onFailure");
            }
        }
        return "spec.unique";
    }

    void checkFields() {
        Map<String, TypePattern> triggers = patterns("spec.triggers", spec.triggers());
        int waits = 0;
        for (int i = 0; i < spec.stages().size(); i++) {
            StageSpec stage = spec.stages().get(i);
            String path = StageRules.path(i);
            checkDistinct(stage, path + ".after", stage.after());
            checkDistinct(stage, path + ".dependencies", stage.dependencies());
            checkDistinct(stage, path + ".onFailure", stage.onFailure());
            checkEach(stage, path + ".each");
            if (stage.await() != null) {
                checkNoWork(stage, path);
                checkTypes(stage, stage.await().types(), path + ".await.types", triggers);
            }
            if (stage.awaitsEvent() && ++waits == PipelineSpec.MAX_EVENT_WAITS + 1) {
                rules.problem(
                        ProblemCode.LIMIT_EXCEEDED,
                        path + ".await",
                        "more than " + PipelineSpec.MAX_EVENT_WAITS + " stages wait for events",
                        "split the pipeline");
            }
        }
    }

    private void checkDistinct(StageSpec stage, String path, List<?> items) {
        Set<String> seen = new TreeSet<>();
        for (int i = 0; i < items.size(); i++) {
            if (!seen.add(items.get(i).toString())) {
                invalid(
                        path + "[" + i + "]",
                        stage.name() + " names " + items.get(i) + " twice",
                        "remove one of them");
                return;
            }
        }
    }

    private void checkEach(StageSpec stage, String path) {
        StageSpec.Dependency list = stage.each();
        if (list == null) {
            return;
        }
        StageSpec giver = rules.giverOf(stage, list, path);
        if (giver != null && !giver.givesList(giver.outputIndex(list.output()))) {
            invalid(
                    path,
                    stage.name() + " has 'each' on " + list + ", which is a single record",
                    (giver.await() == null ? "declare the output with 'many: true', or " : "")
                            + "name it in 'dependencies'");
        }
    }

    private void checkNoWork(StageSpec wait, String path) {
        if (wait.each() != null
                || !wait.outputs()
                        .equals(wait.awaitsEvent() ? List.of(StageSpec.Await.EVENT) : List.of())) {
            invalid(
                    path + ".await",
                    "the wait " + wait.name() + " has 'each' or outputs of its own",
                    "move them to a later stage");
        }
    }

    private void checkTypes(
            StageSpec wait, List<String> types, String path, Map<String, TypePattern> triggers) {
        if (types.isEmpty()
                || rules.exceeds(
                        path, "types of " + wait.name(), types.size(), PipelineSpec.MAX_TRIGGERS)) {
            return;
        }
        checkDistinct(wait, path, types);
        String fed = "the wait " + wait.name() + " is fed by itself: ";
        if (spec.triggers().isEmpty()) {
            invalid(
                    path,
                    fed
                            + "without triggers, each awaited event can start an instance that waits too",
                    "name the types that start an instance in 'triggers'");
        }
        patterns(path, types)
                .forEach((type, pattern) ->
                        triggers.entrySet().stream()
                                .filter(trigger -> trigger.getValue().overlaps(pattern))
                                .findFirst()
                                .ifPresent(trigger ->
                                        invalid(
                                                path + "[" + types.indexOf(type) + "]",
                                                fed
                                                        + "an event can match both "
                                                        + type
                                                        + " and the trigger "
                                                        + trigger.getKey(),
                                                "narrow the trigger or the awaited type")));
    }

    private Map<String, TypePattern> patterns(String path, List<String> texts) {
        Map<String, TypePattern> patterns = new LinkedHashMap<>();
        for (int i = 0; i < Math.min(texts.size(), PipelineSpec.MAX_TRIGGERS); i++) {
            try {
                patterns.put(texts.get(i), TypePattern.parse(texts.get(i)));
            } catch (IllegalArgumentException e) {
                invalid(path + "[" + i + "]", String.valueOf(e.getMessage()), "correct it");
            }
        }
        return patterns;
    }

    /** Reports the first stage of each chain that can never run. All other rules must hold. */
    void checkReach() {
        StageReach reach = new StageReach(spec);
        List<String> dead =
                spec.stages().stream()
                        .map(StageSpec::name)
                        .filter(name -> !reach.canRun(name))
                        .toList();
        for (String name : dead) {
            StageSpec stage = spec.stages().get(spec.stageIndex(name));
            if (stage.predecessors().stream().noneMatch(dead::contains)) {
                neverRuns(stage, StageRules.path(spec.stageIndex(name)), reach);
            }
        }
    }

    private void neverRuns(StageSpec stage, String path, StageReach reach) {
        String never = stage.name() + " can never run: ";
        String inputs = path + (stage.each() == null ? ".dependencies" : ".each");
        if (stage.onFailure().isEmpty()) {
            invalid(
                    inputs,
                    never
                            + "it needs an output that exists only after a failure, and that failure stops it",
                    "use one stage for the success, and another one for the failure");
        } else if (stage.onFailure().stream().noneMatch(reach::canCall)) {
            invalid(
                    path + ".onFailure",
                    never
                            + "a sleep does not fail, and a cancellation does not stop a compensation",
                    "name a stage that can fail, or use 'after'");
        } else {
            invalid(
                    inputs,
                    never
                            + (stage.each() == null
                                    ? "none of its dependencies exists"
                                    : "its list does not exist")
                            + " when "
                            + String.join(" or ", stage.onFailure())
                            + " has failed",
                    "use an output of a stage that is done before the failure");
        }
    }

    private void invalid(String path, String message, String advice) {
        rules.problem(ProblemCode.INVALID_VALUE, path, message, advice);
    }
}
