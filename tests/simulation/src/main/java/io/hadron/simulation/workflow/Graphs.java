package io.hadron.simulation.workflow;

import io.hadron.core.cluster.planner.StageRules;
import io.hadron.core.model.Backoff;
import io.hadron.core.model.EventRules;
import io.hadron.core.model.Ordering;
import io.hadron.core.model.PipelineSpec;
import io.hadron.core.model.QualifiedName;
import io.hadron.core.model.StageSpec;
import io.hadron.core.model.StartPosition;
import io.hadron.simulation.broker.SimEvent;
import io.hadron.simulation.controller.WorkflowPlan;
import io.hadron.simulation.world.Dice;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.stream.Stream;

/** Draws a graph and its revisions. Each seed prefers some constructs, so that they meet often. */
final class Graphs {
    static final String TRIGGER = "order.created";

    /** Starts an instance, and also ends some waits. */
    static final String AWAITED_TRIGGER = "order.changed";

    static final List<String> REPLIES = List.of("reply.yes", "reply.no");

    private static final List<List<String>> AWAITED =
            List.of(
                    List.of("reply.yes"),
                    List.of("reply.no"),
                    List.of("reply.*"),
                    REPLIES,
                    List.of("reply.yes", AWAITED_TRIGGER));
    private static final int MOST_STAGES = 7;
    private static final Backoff BACK_OFF =
            new Backoff(Duration.ofMillis(20), Duration.ofMillis(200));

    private final Dice dice;
    private final double branches;
    private final double waits;
    private final double lists;
    private final double handlers;

    /** Each stage follows its predecessors here, but not always in the document. */
    private final List<StageSpec> stages = new ArrayList<>();

    private boolean unique;
    private boolean letters;
    private Ordering ordering = Ordering.NONE;
    private int maxParallel = 1;
    private int history;

    Graphs(Dice dice) {
        this.dice = dice;
        this.branches = dice.pick(List.of(0.0, 0.3, 0.7));
        this.waits = dice.pick(List.of(0.0, 0.15, 0.25, 0.5));
        this.lists = dice.pick(List.of(0.0, 0.5, 0.9));
        this.handlers = dice.pick(List.of(0.0, 0.3, 0.5));
    }

    /** Returns the next revision. It keeps some of the first stages of the last one. */
    PipelineSpec next() {
        if (stages.isEmpty() || dice.chance(0.3)) {
            unique = dice.chance(0.25);
            letters = dice.chance(0.25);
            ordering = dice.chance(0.25) ? Ordering.KEY : Ordering.NONE;
            maxParallel = dice.pick(List.of(1, 2, 3, 100));
            history = dice.pick(List.of(0, 2, 100, 100));
        }
        int kept = Math.max(0, stages.size() - dice.pick(List.of(0, 1, 1, 2, MOST_STAGES)));
        stages.subList(kept, stages.size()).clear();
        int size = dice.between(2, MOST_STAGES);
        while (stages.size() < size) {
            stages.add(stage("s" + stages.size()));
            if (!StageRules.problems(List.of(WorkflowPlan.wish(spec(stages)))).isEmpty()) {
                stages.removeLast();
            }
        }
        List<StageSpec> declared = new ArrayList<>(stages);
        if (dice.chance(0.4)) {
            Collections.shuffle(declared, dice.asRandom());
        }
        return spec(declared);
    }

    private PipelineSpec spec(List<StageSpec> declared) {
        return new PipelineSpec(
                WorkflowPlan.INPUT.name(),
                List.of(SimEvent.TRIGGER),
                maxParallel,
                ordering,
                new StartPosition.First(),
                history,
                letters ? WorkflowPlan.RESULTS.name() : null,
                declared,
                unique,
                EventRules.NONE);
    }

    private StageSpec stage(String name) {
        List<String> earlier = stages.stream().map(StageSpec::name).toList();
        List<StageSpec.Dependency> given = new ArrayList<>();
        List<StageSpec.Dependency> givenLists = new ArrayList<>();
        for (StageSpec stage : stages) {
            for (int i = 0; i < stage.outputs().size(); i++) {
                given.add(new StageSpec.Dependency(stage.name(), stage.outputs().get(i).name()));
                if (stage.givesList(i)) {
                    givenLists.add(given.getLast());
                }
            }
        }
        StageSpec.Await await = dice.chance(waits) ? await() : null;
        boolean each = await == null && !givenLists.isEmpty() && dice.chance(0.7);
        // The results of items are rare among all outputs, so joins and their handlers get help.
        if (!stages.isEmpty() && stages.getLast().each() != null && dice.chance(0.5)) {
            earlier = List.of(earlier.getLast());
            given.removeIf(output -> !output.stage().equals(stages.getLast().name()));
        }
        return new StageSpec(
                name,
                some(earlier, dice.pick(List.of(0, 0, 1, 1, 2))),
                some(given, dice.between(0, 2)),
                await == null ? outputs() : List.of(),
                Duration.ofMillis(400),
                dice.between(1, 3),
                BACK_OFF,
                await,
                each ? dice.pick(givenLists) : null,
                some(earlier, dice.chance(handlers) ? dice.between(1, 3) : 0),
                List.of(),
                false);
    }

    private StageSpec.Await await() {
        Duration limit = Duration.ofMillis(dice.between(100, 900));
        return dice.chance(0.2)
                ? new StageSpec.Await(List.of(), limit, false)
                : new StageSpec.Await(dice.pick(AWAITED), dice.chance(0.6) ? limit : null, false);
    }

    private List<StageSpec.Output> outputs() {
        List<StageSpec.Output> outputs = new ArrayList<>();
        for (int i = dice.pick(List.of(0, 1, 1, 2)); i > 0; i--) {
            QualifiedName stream = dice.chance(0.15) ? WorkflowPlan.INPUT : WorkflowPlan.RESULTS;
            outputs.add(
                    new StageSpec.Output(
                            "o" + i,
                            dice.chance(0.4) ? stream : null,
                            dice.chance(branches),
                            dice.chance(lists)));
        }
        return outputs;
    }

    private <T> List<T> some(List<T> choices, int most) {
        return Stream.generate(() -> dice.pick(choices))
                .limit(choices.isEmpty() ? 0 : most)
                .distinct()
                .toList();
    }
}
