package io.hadron.core.cluster.planner;

import io.hadron.core.model.PipelineSpec;
import io.hadron.core.model.StageSpec;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;

/**
 * Finds stages that can never run. The search goes backwards from a stage, and collects the demands
 * on the stages before it. A stage cannot run if, in every way, some stage must both succeed and
 * fail. The graph must have no ring and no unknown name.
 */
final class StageReach {
    private static final int BEGUN = 1;
    private static final int DONE_OR_SKIPPED = 2;
    private static final int FAILED_OR_STOPPED = 4;
    private static final int CONFLICT = DONE_OR_SKIPPED | FAILED_OR_STOPPED;

    /** The ways grow exponentially. Beyond this many choices, the remaining stages are accepted. */
    private static final int MAX_CHOICES = 5_000;

    /** A stage, with the positions of other stages in {@link #nodes}. */
    private record Node(
            StageSpec spec,
            List<Integer> before,
            List<Integer> needs,
            List<Integer> named,
            boolean recovering) {}

    /** Each stage stands behind its predecessors. */
    private final List<Node> nodes = new ArrayList<>();

    private final Map<String, Integer> positions = new TreeMap<>();
    private int choices;

    StageReach(PipelineSpec pipeline) {
        pipeline.stages().forEach(stage -> add(pipeline, stage.name()));
    }

    private void add(PipelineSpec pipeline, String name) {
        if (positions.containsKey(name)) {
            return;
        }
        StageSpec stage = pipeline.stages().get(pipeline.stageIndex(name));
        pipeline.predecessors(stage).forEach(earlier -> add(pipeline, earlier));
        List<Integer> needs = stage.needs().stream().map(need -> position(need.stage())).toList();
        List<Integer> named = stage.onFailure().stream().map(this::position).toList();
        positions.put(name, nodes.size());
        nodes.add(
                new Node(
                        stage,
                        pipeline.predecessors(stage).stream().map(this::position).toList(),
                        needs,
                        named,
                        !named.isEmpty()
                                || needs.stream().anyMatch(need -> nodes.get(need).recovering())));
    }

    private int position(String stage) {
        return Objects.requireNonNull(positions.get(stage));
    }

    boolean canRun(String stage) {
        int[] demands = new int[nodes.size()];
        demands[position(stage)] = BEGUN;
        return canMeet(demands, position(stage));
    }

    /** Tells whether the stage can start the stages that name it in {@code onFailure}. */
    boolean canCall(String stage) {
        Node node = nodes.get(position(stage));
        // A sleep never fails, and a cancellation does not stop a recovering stage.
        return !node.recovering() || node.spec().await() == null || node.spec().awaitsEvent();
    }

    private boolean canMeet(int[] demands, int last) {
        for (int at = last; at >= 0; at--) {
            Node node = nodes.get(at);
            boolean begun = (demands[at] & BEGUN) != 0;
            if ((demands[at] & CONFLICT) == CONFLICT) {
                return false;
            }
            if (begun && !node.named().isEmpty()) {
                return canBeCalled(demands, at);
            }
            if (begun) {
                node.needs().forEach(need -> demands[need] |= BEGUN);
            }
            if (node.named().isEmpty() && (demands[at] & (BEGUN | DONE_OR_SKIPPED)) != 0) {
                node.before().forEach(earlier -> demands[earlier] |= DONE_OR_SKIPPED);
            }
        }
        return true;
    }

    private boolean canBeCalled(int[] demands, int at) {
        for (int caller : nodes.get(at).named()) {
            int[] called = demands.clone();
            called[caller] |= FAILED_OR_STOPPED | (nodes.get(caller).recovering() ? BEGUN : 0);
            if (canCall(nodes.get(caller).spec().name()) && canHaveInput(called, at)) {
                return true;
            }
        }
        return false;
    }

    /** One input is enough for a called stage, but with {@code each} it must be the list. */
    private boolean canHaveInput(int[] demands, int at) {
        Node node = nodes.get(at);
        if (node.needs().isEmpty()) {
            return choose(demands, at);
        }
        for (int giver :
                node.spec().each() == null ? node.needs() : List.of(node.needs().getLast())) {
            int[] given = demands.clone();
            // A failed stage with items still gives the results of the done ones.
            given[giver] |= BEGUN | (nodes.get(giver).spec().each() == null ? DONE_OR_SKIPPED : 0);
            if (choose(given, at)) {
                return true;
            }
        }
        return false;
    }

    private boolean choose(int[] demands, int at) {
        return ++choices > MAX_CHOICES || canMeet(demands, at - 1);
    }
}
