package io.hadron.simulation;

import io.hadron.core.model.Backoff;
import io.hadron.core.model.EventRules;
import io.hadron.core.model.Ordering;
import io.hadron.core.model.PipelineSpec;
import io.hadron.core.model.StageSpec;
import io.hadron.core.model.StartPosition;
import io.hadron.history.Observation.Revised;
import io.hadron.history.Observation.StagePlan;
import io.hadron.simulation.broker.SimEvent;
import io.hadron.simulation.controller.PipelineSetup;
import io.hadron.simulation.world.Dice;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * The revisions of the simulated pipeline: a diamond, a wider one, and a chain. The other settings
 * are drawn once for a run.
 */
final class PipelineGraphs {
    /** The stages of all revisions. */
    static final List<String> STAGES = List.of("split", "left", "right", "extra", "join");

    static final int SHAPES = 3;

    private static final Backoff BACK_OFF =
            new Backoff(Duration.ofMillis(50), Duration.ofMillis(400));
    private final int maxParallel;
    private final int history;
    private final int maxAttempts;
    private final Duration timeout;
    private final boolean ordered;
    private final boolean letters;

    PipelineGraphs(Dice dice) {
        this.maxParallel = dice.pick(List.of(2, 6, 30));
        this.history = dice.pick(List.of(0, 3, 10));
        this.maxAttempts = dice.pick(List.of(2, 3, 10));
        this.timeout = Duration.ofMillis(dice.pick(List.of(200, 500, 3_000)));
        this.ordered = dice.chance(0.4);
        this.letters = dice.chance(0.3);
    }

    /**
     * Returns one of the {@link #SHAPES}.
     *
     * @param oneShort whether the last stage of the diamond lacks a predecessor
     */
    PipelineSpec spec(int shape, boolean oneShort) {
        var near = new StageSpec.Output("near", PipelineSetup.INPUT);
        var far = new StageSpec.Output("far", PipelineSetup.LETTERS);
        StageSpec split = stage("split", List.of(), List.of(), far, near);
        StageSpec left = stage("left", List.of(), List.of("split.far"), far);
        StageSpec right = stage("right", List.of(), List.of("split.near"), far);
        List<StageSpec> stages =
                switch (shape) {
                    case 0 ->
                            List.of(
                                    split,
                                    left,
                                    right,
                                    stage(
                                            "join",
                                            oneShort ? List.of() : List.of("right"),
                                            List.of("left.far"),
                                            near));
                    case 1 ->
                            List.of(
                                    split,
                                    stage("extra", List.of("split"), List.of(), near),
                                    right,
                                    left,
                                    stage(
                                            "join",
                                            List.of(),
                                            List.of("left.far", "right.far", "split.near"),
                                            far,
                                            near));
                    default -> List.of(split, left, stage("join", List.of("left"), List.of(), far));
                };
        return new PipelineSpec(
                PipelineSetup.INPUT.name(),
                List.of(SimEvent.TRIGGER),
                maxParallel,
                ordered ? Ordering.KEY : Ordering.NONE,
                new StartPosition.First(),
                history,
                letters ? PipelineSetup.LETTERS.name() : null,
                stages,
                false,
                EventRules.NONE);
    }

    private StageSpec stage(
            String name, List<String> after, List<String> inputs, StageSpec.Output... outputs) {
        return new StageSpec(
                name,
                after,
                inputs.stream().map(StageSpec.Dependency::parse).toList(),
                List.of(outputs),
                timeout,
                maxAttempts,
                BACK_OFF,
                null,
                null,
                List.of(),
                List.of(),
                false);
    }

    /** Describes a revision for the history. */
    Revised revised(long revision, int shape) {
        Map<String, StagePlan> plans = new TreeMap<>();
        for (StageSpec stage : spec(shape, false).stages()) {
            Map<String, String> outputs = new TreeMap<>();
            stage.outputs()
                    .forEach(output -> outputs.put(output.name(), String.valueOf(output.stream())));
            plans.put(
                    stage.name(),
                    new StagePlan(
                            stage.predecessors(),
                            stage.dependencies().stream().map(String::valueOf).toList(),
                            outputs));
        }
        return new Revised(revision, ordered, plans);
    }
}
