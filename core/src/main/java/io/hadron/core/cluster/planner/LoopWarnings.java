package io.hadron.core.cluster.planner;

import io.hadron.core.cluster.document.DesiredObject;
import io.hadron.core.cluster.planner.StageGraph.Node;
import io.hadron.core.model.PipelineSpec;
import io.hadron.core.model.RepeatSpec;
import io.hadron.core.model.StageSpec.Dependency;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.function.Predicate;
import java.util.stream.IntStream;

/**
 * Finds loops that miss a cancellation, or leave rounds without their undoing. The stages must fit
 * together.
 */
final class LoopWarnings {
    private final DesiredObject pipeline;
    private final PipelineSpec spec;
    private final StageGraph graph;
    private final List<Warning> warnings = new ArrayList<>();

    private LoopWarnings(DesiredObject pipeline, PipelineSpec spec) {
        this.pipeline = pipeline;
        this.spec = spec;
        this.graph = new StageGraph(spec);
    }

    static List<Warning> of(DesiredObject pipeline, PipelineSpec spec) {
        LoopWarnings found = new LoopWarnings(pipeline, spec);
        for (Node node : found.graph.nodes()) {
            found.checkSelfTrigger(node);
            if (node.spec().repeat() != null) {
                found.checkRounds(node);
            }
        }
        return found.warnings;
    }

    /**
     * The type of an output is unknown. It is taken for a trigger unless a later stage waits for an
     * event.
     */
    private void checkSelfTrigger(Node node) {
        boolean cancels = !spec.events().cancelOn().isEmpty();
        BitSet rounds = new BitSet();
        IntStream.range(0, spec.stages().size())
                .filter(stage -> spec.stages().get(stage).repeat() != null)
                .forEach(last -> rounds.or(RepeatSpec.body(spec, last)));
        if ((cancels || spec.unique())
                && node.spec().streams().contains(pipeline.name().sibling(spec.input()))
                && !rounds.get(spec.stageIndex(node.name()))
                && graph.nodes().stream()
                        .noneMatch(later -> later.spec().awaitsEvent() && !node.follows(later))) {
            warn(
                    node,
                    ".outputs",
                    node.name()
                            + " writes to the pipeline's own input. If that triggers the next instance, "
                            + (cancels
                                    ? "a cancellation does not reach it, and the work goes on"
                                    : "'unique' drops the trigger while this instance is open"),
                    "for a loop, use 'repeat', whose rounds belong to one instance",
                    false);
        }
    }

    /**
     * A compensation that names only later stages of the round undoes that round, as its author
     * expects. After a failure outside the loop, nothing sets the last round apart from the others.
     */
    private void checkRounds(Node end) {
        BitSet body = RepeatSpec.body(spec, spec.stageIndex(end.name()));
        Predicate<Node> repeats = node -> body.get(spec.stageIndex(node.name()));
        Dependency again =
                new Dependency(end.name(), Objects.requireNonNull(end.spec().repeat()).with());
        for (Undoing undoing : Undoing.in(graph)) {
            Node work = undoing.work();
            for (Node undo : repeats.test(work) ? undoing.compensations() : List.<Node>of()) {
                if (undo.needs().contains(again) || undo.spec().uses().contains(again)) {
                    continue;
                }
                graph.nodes(undo.named())
                        .filter(named ->
                                repeats.test(named) ? !named.follows(work) : !work.follows(named))
                        .min(Comparator.comparing((Node named) -> repeats.test(named)))
                        .ifPresent(named ->
                                warn(
                                        undo,
                                        ".onFailure",
                                        "if %s is given up, %s does not undo %s of the finished rounds"
                                                .formatted(named.name(), undo.name(), work.name()),
                                        "carry what must be undone in %s, and add that output to 'uses' of %s; its handler then decides which rounds stand"
                                                .formatted(again, undo.name()),
                                        !repeats.test(named)));
            }
        }
    }

    private void warn(Node node, String field, String message, String advice, boolean harmful) {
        warnings.add(
                new Warning(
                        pipeline.ref(),
                        pipeline.origin().of(graph.path(node) + field),
                        message,
                        advice,
                        harmful));
    }
}
