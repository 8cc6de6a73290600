package io.hadron.core.pipeline.view;

import io.hadron.core.model.CallSpec;
import io.hadron.core.model.StageSpec;
import io.hadron.core.pipeline.model.UndoneStages;
import io.hadron.core.pipeline.state.RevisionGraph;
import io.hadron.core.pipeline.state.RevisionGraph.StagesLeft;
import java.util.BitSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * Counts the open instances of a partition by their needs, each by its own revision. Plans use
 * these counts.
 */
public final class OpenNeeds {
    /** A result of a called pipeline, as the calling stage declares it. */
    public record Result(String callee, StageSpec.Output output) {}

    private final Map<String, Long> callees = new TreeMap<>();
    private final Map<Result, Long> results = new LinkedHashMap<>();
    private final Map<String, Long> awaited = new TreeMap<>();
    private long owing;

    /** For each revision, the work that each compensation may undo. */
    private final Map<Long, Map<Integer, BitSet>> undone = new TreeMap<>();

    /** Counts instances that have the same stages left. */
    public void add(StagesLeft left, long count) {
        Set<String> called = new TreeSet<>();
        Set<Result> needed = new LinkedHashSet<>();
        Set<String> types = new TreeSet<>(left.graph().spec().events().cancelOn());
        for (StageSpec stage : left.inAnyRound()) {
            CallSpec call = stage.call();
            StageSpec.Await await = stage.await();
            if (call != null) {
                String callee = call.pipeline().value();
                called.add(callee);
                stage.outputs().forEach(output -> needed.add(new Result(callee, output)));
            } else if (await != null) {
                types.addAll(await.types());
            }
        }
        called.forEach(callee -> callees.merge(callee, count, Long::sum));
        needed.forEach(result -> results.merge(result, count, Long::sum));
        types.forEach(type -> awaited.merge(type, count, Long::sum));
        if (owes(left)) {
            owing += count;
        }
    }

    private boolean owes(StagesLeft left) {
        BitSet stages = left.stages();
        return undone
                .computeIfAbsent(left.graph().key, _ -> undoneIn(left.graph()))
                .entrySet()
                .stream()
                .filter(each -> stages.get(each.getKey()))
                .anyMatch(each -> each.getValue().stream().anyMatch(work -> !stages.get(work)));
    }

    private static Map<Integer, BitSet> undoneIn(RevisionGraph graph) {
        UndoneStages rule = new UndoneStages(graph.spec(), graph.flow);
        Map<Integer, BitSet> all = new TreeMap<>();
        graph.flow.recovering.stream().forEach(stage -> all.put(stage, rule.atMostBy(stage)));
        return all;
    }

    /** By the name of a pipeline, returns the instances that call it, or may still do so. */
    public Map<String, Long> callees() {
        return callees;
    }

    public Map<Result, Long> results() {
        return results;
    }

    /** By type pattern, returns the instances that may still wait for it, or that it cancels. */
    public Map<String, Long> awaited() {
        return awaited;
    }

    /** Returns the instances with finished work that a compensation may still undo. */
    public long owing() {
        return owing;
    }
}
