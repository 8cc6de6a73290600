package io.hadron.core.cluster.planner;

import io.hadron.core.cluster.planner.StageGraph.Node;
import io.hadron.core.model.StageSpec.Dependency;
import java.util.List;
import java.util.stream.Stream;

/**
 * A stage, and the compensations that undo it. Without {@code undoes}, that follows from the edges:
 * a compensation undoes the stages whose outputs it gets. If none gets an output of a stage, those
 * that name it in {@code after} undo it.
 *
 * @param outputs the outputs of the stage that the compensations get
 */
record Undoing(Node work, List<Node> compensations, List<Dependency> outputs) {
    static List<Undoing> in(StageGraph graph) {
        List<Node> compensations =
                graph.nodes().stream()
                        .filter(node ->
                                node.recovering()
                                        && node.spec().await() == null
                                        && !reminds(graph, node))
                        .toList();
        return graph.nodes().stream()
                .filter(node -> !node.recovering() && node.spec().await() == null)
                .map(work -> of(work, compensations))
                .filter(undoing -> !undoing.compensations.isEmpty())
                .toList();
    }

    private static Undoing of(Node work, List<Node> compensations) {
        List<Node> all =
                compensations.stream()
                        .filter(node -> node.spec().undoes() == null || declares(node, work))
                        .toList();
        List<Dependency> outputs =
                all.stream().flatMap(node -> inputs(node, work)).distinct().toList();
        return new Undoing(
                work,
                all.stream()
                        .filter(node ->
                                declares(node, work)
                                        || (outputs.isEmpty()
                                                ? node.spec().after().contains(work.name())
                                                        && !node.names(work)
                                                : inputs(node, work).findAny().isPresent()))
                        .toList(),
                outputs);
    }

    private static boolean declares(Node compensation, Node work) {
        List<String> undoes = compensation.spec().undoes();
        return undoes != null && undoes.contains(work.name());
    }

    private static Stream<Dependency> inputs(Node taker, Node giver) {
        return Stream.concat(taker.needs().stream(), taker.spec().uses().stream())
                .filter(input -> input.stage().equals(giver.name()));
    }

    /** Tells whether only the time limits of waits call a stage. */
    static boolean handlesTimeouts(StageGraph graph, Node node) {
        return node.isHandler()
                && graph.nodes(node.named())
                        .allMatch(named ->
                                named.spec().awaitsEvent() && Rehearsal.canFail(named.spec()));
    }

    /** The work goes on after a reminder, so a reminder undoes nothing. */
    private static boolean reminds(StageGraph graph, Node node) {
        return handlesTimeouts(graph, node)
                && graph.nodes().stream()
                        .anyMatch(later -> !later.recovering() && later.follows(node));
    }

    /** Tells whether the stage has done something that this compensation would undo. */
    boolean isOwedBy(Node compensation, Rehearsal run) {
        return inputs(compensation, work).findAny().isEmpty()
                ? run.hasEffect(work)
                : inputs(compensation, work).anyMatch(run::exists);
    }

    /** Returns the field with which a further stage would take care of the work. */
    String edge() {
        return outputs.isEmpty()
                ? "after: [" + work.name() + "]"
                : "dependencies: [" + outputs.getFirst() + "]";
    }
}
