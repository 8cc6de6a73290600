package io.hadron.core.cluster.planner;

import io.hadron.core.model.EventRules;
import io.hadron.core.model.PipelineSpec;
import io.hadron.core.model.ProblemCode;
import io.hadron.core.model.StageSpec;
import io.hadron.core.model.TypePattern;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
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

    /** Returns the path of a field for which the pipeline {@link PipelineSpec#needsOutcomes}. */
    static String firstFieldOfOutcomes(PipelineSpec spec) {
        for (int i = 0; i < spec.stages().size(); i++) {
            StageSpec stage = spec.stages().get(i);
            if (!stage.uses().isEmpty()) {
                return StageRules.path(i) + ".uses";
            }
            if (stage.needsOutcomes()) {
                return StageRules.path(i)
                        + (stage.parksUnknown() ? ".retry.onUnknown" : ".await.onTimeout");
            }
        }
        if (!spec.events().cancelOn().isEmpty()) {
            return "spec.cancelOn";
        }
        return spec.events().earlyEvents() == null ? "spec.dedupe" : "spec.earlyEvents";
    }

    void checkFields() {
        Map<String, TypePattern> triggers = patterns("spec.triggers", spec.triggers());
        Map<String, TypePattern> cancelOn = checkCancelOn(triggers);
        checkMemories();
        int waits = 0;
        for (int i = 0; i < spec.stages().size(); i++) {
            StageSpec stage = spec.stages().get(i);
            String path = StageRules.path(i);
            checkDistinct(stage.name(), path + ".after", stage.after());
            checkDistinct(stage.name(), path + ".dependencies", stage.dependencies());
            checkDistinct(stage.name(), path + ".onFailure", stage.onFailure());
            checkUses(stage, path + ".uses");
            checkEach(stage, path + ".each");
            if (stage.await() != null) {
                checkNoWork(stage, stage.await(), path);
                checkTypes(stage, stage.await().types(), path + ".await.types", triggers, cancelOn);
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

    private void checkDistinct(String owner, String path, List<?> items) {
        Set<String> seen = new TreeSet<>();
        for (int i = 0; i < items.size(); i++) {
            if (!seen.add(items.get(i).toString())) {
                invalid(
                        path + "[" + i + "]",
                        owner + " names " + items.get(i) + " twice",
                        "remove one of them");
                return;
            }
        }
    }

    private void checkUses(StageSpec stage, String path) {
        checkDistinct(stage.name(), path, stage.uses());
        stage.uses().stream()
                .limit(StageSpec.MAX_DEPENDENCIES)
                .filter(stage.dependencies()::contains)
                .forEach(used ->
                        invalid(
                                path + "[" + stage.uses().indexOf(used) + "]",
                                stage.name()
                                        + " names "
                                        + used
                                        + " in both 'dependencies' and 'uses'",
                                "keep it in 'uses' if the stage must also run without it, and else in 'dependencies'"));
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

    private void checkNoWork(StageSpec wait, StageSpec.Await await, String path) {
        if (wait.each() != null || !wait.outputs().equals(await.outputs())) {
            invalid(
                    path + ".await",
                    "the wait " + wait.name() + " has 'each' or outputs of its own",
                    "move them to a later stage");
        }
    }

    private void checkTypes(
            StageSpec wait,
            List<String> types,
            String path,
            Map<String, TypePattern> triggers,
            Map<String, TypePattern> cancelOn) {
        if (types.isEmpty()
                || rules.exceeds(
                        path, "types of " + wait.name(), types.size(), PipelineSpec.MAX_TRIGGERS)) {
            return;
        }
        checkDistinct(wait.name(), path, types);
        String fed = "the wait " + wait.name() + " is fed by itself: ";
        if (spec.triggers().isEmpty()) {
            invalid(
                    path,
                    fed
                            + "without triggers, each awaited event can start an instance that waits too",
                    "name the types that start an instance in 'triggers'");
        }
        patterns(path, types)
                .forEach((type, pattern) -> {
                    String place = path + "[" + types.indexOf(type) + "]";
                    String both = "an event can match both " + type;
                    overlap(triggers, pattern)
                            .ifPresent(trigger ->
                                    invalid(
                                            place,
                                            fed + both + " and the trigger " + trigger,
                                            "narrow the trigger or the awaited type"));
                    overlap(cancelOn, pattern)
                            .ifPresent(cancel ->
                                    invalid(
                                            place,
                                            "the event of "
                                                    + wait.name()
                                                    + " would cancel its instance: "
                                                    + both
                                                    + " and "
                                                    + cancel
                                                    + " of cancelOn",
                                            "narrow 'cancelOn' or the awaited type"));
                });
    }

    private Map<String, TypePattern> checkCancelOn(Map<String, TypePattern> triggers) {
        String path = "spec.cancelOn";
        List<String> types = spec.events().cancelOn();
        if (types.isEmpty()
                || rules.exceeds(
                        path, "types in cancelOn", types.size(), PipelineSpec.MAX_TRIGGERS)) {
            return Map.of();
        }
        checkDistinct("cancelOn", path, types);
        String starts = "an event of cancelOn would also start an instance: ";
        if (spec.triggers().isEmpty()) {
            invalid(
                    path,
                    starts + "the pipeline has no triggers",
                    "name the types that start an instance in 'triggers'");
        }
        Map<String, TypePattern> patterns = patterns(path, types);
        patterns.forEach((type, pattern) ->
                overlap(triggers, pattern)
                        .ifPresent(trigger ->
                                invalid(
                                        path + "[" + types.indexOf(type) + "]",
                                        starts
                                                + "it can match both "
                                                + type
                                                + " and the trigger "
                                                + trigger,
                                        "narrow the trigger or 'cancelOn'")));
        return patterns;
    }

    private void checkMemories() {
        EventRules events = spec.events();
        if (events.earlyEvents() != null
                && events.cancelOn().isEmpty()
                && spec.stages().stream().noneMatch(StageSpec::awaitsEvent)) {
            invalid(
                    "spec.earlyEvents",
                    "earlyEvents would keep nothing: no event is awaited",
                    "add a stage with 'await.types', or remove 'earlyEvents'");
        }
    }

    private static Optional<String> overlap(Map<String, TypePattern> patterns, TypePattern other) {
        return patterns.entrySet().stream()
                .filter(named -> named.getValue().overlaps(other))
                .map(Map.Entry::getKey)
                .findFirst();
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
        checkBothEnds();
        checkUndoes();
        StageReach reach = new StageReach(spec);
        List<String> dead =
                spec.stages().stream()
                        .map(StageSpec::name)
                        .filter(name -> !reach.canRun(name))
                        .toList();
        for (String name : dead) {
            StageSpec stage = spec.stages().get(spec.stageIndex(name));
            if (spec.predecessors(stage).stream().noneMatch(dead::contains)) {
                neverRuns(stage, StageRules.path(spec.stageIndex(name)), reach);
            }
        }
    }

    private void checkUndoes() {
        StageGraph graph = new StageGraph(spec);
        for (StageGraph.Node node : graph.nodes()) {
            List<String> undoes = node.spec().undoes();
            if (undoes == null) {
                continue;
            }
            String path = graph.path(node) + ".undoes";
            if (!node.recovering() || node.spec().await() != null) {
                invalid(
                        path,
                        node.name() + " is no compensation, so it undoes nothing",
                        "remove 'undoes'");
            }
            checkDistinct(node.name(), path, undoes);
            undoes.stream()
                    .filter(name -> spec.stageIndex(name) < 0 || !node.follows(graph.node(name)))
                    .findFirst()
                    .ifPresent(name ->
                            invalid(
                                    path,
                                    node.name()
                                            + " undoes "
                                            + name
                                            + ", which is no stage before it",
                                    "name an earlier stage, and add it to 'after' if need be"));
        }
    }

    /** A wait gives its event or its timeout, never both. */
    private void checkBothEnds() {
        StageGraph graph = new StageGraph(spec);
        for (StageSpec wait : spec.stages().stream().filter(StageSpec::awaitsEvent).toList()) {
            List<String> ends =
                    List.of(
                            wait.name() + "." + StageSpec.Await.EVENT.name(),
                            wait.name() + "." + StageSpec.Await.TIMEOUT.name());
            graph.nodes().stream()
                    .filter(node -> node.conditions().containsAll(ends))
                    .findFirst()
                    .ifPresent(node ->
                            invalid(
                                    graph.path(node) + ".dependencies",
                                    node.name()
                                            + " is always skipped: it depends on both "
                                            + String.join(" and ", ends)
                                            + ", directly or through other stages, and a wait gives only one of them",
                                    "where branches meet, name their outputs in 'uses'"));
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
