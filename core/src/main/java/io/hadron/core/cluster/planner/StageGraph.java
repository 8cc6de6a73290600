package io.hadron.core.cluster.planner;

import io.hadron.core.model.PipelineSpec;
import io.hadron.core.model.StageSpec;
import io.hadron.core.model.StageSpec.Dependency;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;

/** The facts that follow from a pipeline's edges. The graph must have no ring or unknown name. */
final class StageGraph {
    /**
     * One stage. A set of stages has one bit for each {@code position}.
     *
     * @param before the direct predecessors
     * @param past all stages before this one
     * @param named the stages in {@code onFailure}
     * @param needs the dependencies, followed by the list of {@code each}
     * @param conditions the optional outputs without which the stage is skipped
     * @param recovering the stage belongs to a compensation, so a cancellation does not stop it
     */
    record Node(
            StageSpec spec,
            int position,
            BitSet before,
            BitSet past,
            BitSet named,
            List<Dependency> needs,
            Set<String> conditions,
            boolean recovering) {
        String name() {
            return spec.name();
        }

        boolean isHandler() {
            return !named.isEmpty();
        }

        boolean follows(Node other) {
            return past.get(other.position);
        }

        boolean names(Node other) {
            return named.get(other.position);
        }
    }

    private final PipelineSpec pipeline;
    private final List<Node> nodes = new ArrayList<>();
    private final Map<String, Node> byName = new LinkedHashMap<>();

    StageGraph(PipelineSpec pipeline) {
        this.pipeline = pipeline;
        pipeline.stages().forEach(stage -> add(stage.name()));
    }

    /** Returns all stages, each behind its predecessors. */
    List<Node> nodes() {
        return nodes;
    }

    Stream<Node> nodes(BitSet positions) {
        return positions.stream().mapToObj(nodes::get);
    }

    Node node(String name) {
        return Objects.requireNonNull(byName.get(name));
    }

    /** Returns the path of a stage among the fields of its document. */
    String path(Node node) {
        return StageRules.path(pipeline.stageIndex(node.name()));
    }

    private void add(String name) {
        if (byName.containsKey(name)) {
            return;
        }
        StageSpec stage = pipeline.stages().get(pipeline.stageIndex(name));
        pipeline.predecessors(stage).forEach(this::add);
        BitSet before = positions(pipeline.predecessors(stage));
        BitSet past = (BitSet) before.clone();
        nodes(before).forEach(earlier -> past.or(earlier.past));
        Node node =
                new Node(
                        stage,
                        nodes.size(),
                        before,
                        past,
                        positions(stage.onFailure()),
                        stage.needs(),
                        conditions(stage),
                        recovers(stage, past));
        nodes.add(node);
        byName.put(name, node);
    }

    private BitSet positions(List<String> names) {
        BitSet positions = new BitSet();
        names.forEach(name -> positions.set(node(name).position));
        return positions;
    }

    private Set<String> conditions(StageSpec stage) {
        Set<String> conditions = new TreeSet<>();
        for (Dependency need : stage.needs()) {
            Node giver = node(need.stage());
            // An onFailure stage also runs without the outputs of failed and stopped stages.
            if (!giver.isHandler()) {
                conditions.addAll(giver.conditions);
            }
            if (isOptional(need)) {
                conditions.add(need.toString());
            }
        }
        return conditions;
    }

    /** A stage with items always gives a list, which may be empty. */
    boolean isOptional(Dependency output) {
        StageSpec giver = node(output.stage()).spec;
        return giver.each() == null
                && giver.outputs().get(giver.outputIndex(output.output())).optional();
    }

    /** A wait that shares a type with an ordinary wait before it resumes the work. */
    private boolean recovers(StageSpec stage, BitSet past) {
        return (!stage.onFailure().isEmpty()
                        || stage.needs().stream().anyMatch(need -> node(need.stage()).recovering))
                && nodes(past)
                        .allMatch(other ->
                                other.recovering
                                        || Collections.disjoint(
                                                awaited(stage), awaited(other.spec)));
    }

    static List<String> awaited(StageSpec stage) {
        return stage.await() == null ? List.of() : stage.await().types();
    }
}
