package io.hadron.core.pipeline.model;

import io.hadron.core.model.PipelineSpec;
import io.hadron.core.model.RepeatSpec;
import io.hadron.core.model.StageSpec;
import io.hadron.core.model.TypePattern;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;

/** The edges and waits of a revision that the rules of workflows follow, by position. */
public final class WorkflowGraph {
    /** An output of a stage. */
    public record Source(int stage, int output) {}

    /**
     * One stage.
     *
     * @param after includes the stages of {@code uses}
     * @param inputs the dependencies, followed by {@code uses}
     * @param needs the dependencies, followed by the list of {@code each}
     * @param named the stages in {@code onFailure}
     * @param handlers the stages that name this one in {@code onFailure}
     */
    public record Node(
            List<Integer> after,
            List<Source> inputs,
            List<Source> needs,
            List<Integer> named,
            List<Integer> handlers,
            List<TypePattern> types,
            boolean makesList) {
        /** Returns all outputs that the stage gets. */
        public List<Source> sources() {
            return Stream.concat(inputs.stream(), needs.stream()).distinct().toList();
        }
    }

    public final boolean isWorkflow;
    public final boolean findsByKey;

    /** An event or the timeout can cancel an instance. */
    public final boolean cancelsItself;

    /** All stages, each after its predecessors. */
    public final List<Integer> order = new ArrayList<>();

    /**
     * The stages that wait for an event. A set of them has one bit for each position in this list.
     */
    public final List<Integer> waits = new ArrayList<>();

    /**
     * The stages with {@code onFailure}, and those that need an output of a recovering stage. A
     * repeated wait is none of them.
     */
    public final BitSet recovering = new BitSet();

    /** The types of all waits, and those of {@code cancelOn}. */
    public final List<String> eventTypes = new ArrayList<>();

    /** The outputs of {@code returns}. */
    public final List<Source> returns;

    public final boolean hasCalls;

    /** The set of the waits within loops, and of those among them that have a queue. */
    public final int repeatedWaits;

    public final int queuedWaits;

    /** For each stage, the last stage of its loop, or -1. */
    private final int[] loops;

    private final List<TypePattern> cancelOn;
    private final BitSet outcomeNeeded = new BitSet();
    private final List<Node> nodes;
    private final List<List<String>> awaited;

    public WorkflowGraph(PipelineSpec spec, int[][] predecessors) {
        isWorkflow = spec.isWorkflow();
        findsByKey = spec.findsByKey();
        nodes = spec.stages().stream().map(stage -> nodeOf(spec, stage)).toList();
        awaited = spec.stages().stream().map(WorkflowGraph::typesOf).toList();
        cancelOn = spec.events().cancelOn().stream().map(TypePattern::parse).toList();
        cancelsItself = !cancelOn.isEmpty() || spec.end().timeout() != null;
        awaited.forEach(eventTypes::addAll);
        eventTypes.addAll(spec.events().cancelOn());
        BitSet seen = new BitSet();
        for (int stage = 0; stage < nodes.size(); stage++) {
            visit(stage, predecessors, seen);
            if (!node(stage).types.isEmpty()) {
                waits.add(stage);
            }
            if (spec.stages().get(stage).parksUnknown()) {
                outcomeNeeded.set(stage);
            }
            if (recovering.get(stage)) {
                node(stage).sources().forEach(source -> outcomeNeeded.set(source.stage));
            }
        }
        returns = spec.end().returns().stream().map(output -> source(spec, output)).toList();
        hasCalls = !spec.callees().isEmpty();
        loops = loopsOf(spec);
        repeatedWaits = waits.stream().filter(stage -> loops[stage] >= 0).mapToInt(this::bit).sum();
        queuedWaits =
                waits.stream()
                        .filter(stage ->
                                Objects.requireNonNull(spec.stages().get(stage).await()).queue())
                        .mapToInt(this::bit)
                        .sum();
    }

    private static int[] loopsOf(PipelineSpec spec) {
        int[] loops = new int[spec.stages().size()];
        Arrays.fill(loops, -1);
        for (int stage = 0; stage < loops.length; stage++) {
            int last = stage;
            if (spec.stages().get(last).repeat() != null) {
                RepeatSpec.body(spec, last).stream().forEach(member -> loops[member] = last);
            }
        }
        return loops;
    }

    /** Returns the stage with {@code repeat} whose loop has a stage, or -1. */
    public int loopOf(int stage) {
        return loops[stage];
    }

    private static List<String> typesOf(StageSpec stage) {
        return stage.await() == null ? List.of() : stage.await().types();
    }

    private static Node nodeOf(PipelineSpec spec, StageSpec stage) {

        List<Integer> handlers =
                spec.stages().stream()
                        .filter(other -> other.onFailure().contains(stage.name()))
                        .map(other -> spec.stageIndex(other.name()))
                        .toList();
        return new Node(
                Stream.concat(
                                stage.after().stream(),
                                stage.uses().stream()
                                        .filter(used -> !spec.startsRound(used))
                                        .map(StageSpec.Dependency::stage))
                        .map(spec::stageIndex)
                        .toList(),
                stage.inputs().stream().map(input -> source(spec, input)).toList(),
                stage.needs().stream().map(needed -> source(spec, needed)).toList(),
                stage.onFailure().stream().map(spec::stageIndex).toList(),
                handlers,
                typesOf(stage).stream().map(TypePattern::parse).toList(),
                stage.outputs().stream().anyMatch(StageSpec.Output::many));
    }

    private static Source source(PipelineSpec spec, StageSpec.Dependency needed) {
        int stage = spec.stageIndex(needed.stage());
        return new Source(stage, spec.stages().get(stage).outputIndex(needed.output()));
    }

    private void visit(int stage, int[][] predecessors, BitSet seen) {
        if (seen.get(stage)) {
            return;
        }
        seen.set(stage);
        for (int earlier : predecessors[stage]) {
            visit(earlier, predecessors, seen);
        }
        order.add(stage);
        boolean followsFailure =
                !node(stage).named.isEmpty()
                        || node(stage).needs.stream().anyMatch(need -> recovering.get(need.stage));
        recovering.set(stage, followsFailure && !repeatsWait(stage, predecessors));
    }

    /**
     * Tells whether an ordinary wait before the stage has one of its types. The stage then resumes
     * the work, as after a reminder.
     */
    private boolean repeatsWait(int stage, int[][] predecessors) {
        List<String> types = awaited.get(stage);
        BitSet past = new BitSet();
        for (int other : order.reversed()) {
            if (other == stage || past.get(other)) {
                Arrays.stream(predecessors[other]).forEach(past::set);
            }
        }
        return past.stream()
                .anyMatch(other ->
                        !recovering.get(other) && !Collections.disjoint(types, awaited.get(other)));
    }

    /** Tells whether a stage parks an unknown outcome, or a recovering stage gets its outputs. */
    public boolean needsOutcome(int stage) {
        return outcomeNeeded.get(stage);
    }

    public Node node(int stage) {
        return nodes.get(stage);
    }

    /** Returns the bit of a wait for an event; 0 for any other stage. */
    public int bit(int stage) {
        int position = waits.indexOf(stage);
        return position < 0 ? 0 : 1 << position;
    }

    public boolean cancelsOn(String type) {
        return !cancelOn.isEmpty() && cancelOn.stream().anyMatch(pattern -> pattern.matches(type));
    }

    /** Returns the set of the waits for a type. */
    public int waitsFor(String type) {
        int found = 0;
        for (int stage : waits) {
            for (TypePattern pattern : node(stage).types) {
                found |= pattern.matches(type) ? bit(stage) : 0;
            }
        }
        return found;
    }
}
