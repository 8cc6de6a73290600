package io.hadron.control.pipeline;

import io.hadron.control.stream.ReadablePartition;
import io.hadron.control.stream.VisibleRecords;
import io.hadron.core.model.Kind;
import io.hadron.core.model.NamingText;
import io.hadron.core.model.ObjectId;
import io.hadron.core.model.StageSpec;
import io.hadron.core.pipeline.view.OpenNeeds;
import io.hadron.core.pipeline.view.PipelineView;
import io.hadron.core.pipeline.view.PipelinesView;
import io.hadron.core.text.Plural;
import io.hadron.proto.wire.NeededResult;
import io.hadron.proto.wire.ObjectBacklog;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;

/** Reports the unfinished work of the pipelines of a partition. Shard thread only. */
record PipelineBacklog(PipelinesView pipelines, ReadablePartition partition) {
    List<ObjectBacklog> count() {
        List<ObjectBacklog> all = new ArrayList<>();
        for (ObjectId id : pipelines.ids()) {
            PipelineView view = Objects.requireNonNull(pipelines.pipeline(id));
            all.add(
                    of(view).setObject(id.value())
                            .addPartitions(partition.place().index())
                            .setUnread(lag(view, partition))
                            .build());
        }
        return all;
    }

    /** Returns the records of the input that a pipeline has not looked at. */
    static long lag(PipelineView view, ReadablePartition partition) {
        VisibleRecords visible = partition.visible();
        long hidden =
                visible.knownHiddenFrom(view.head())
                        .orElseGet(() -> visible.hiddenFrom(view.head()));
        long lag = partition.log().committedEnd() - view.head() - hidden;
        lag +=
                view.undecided().entrySet().stream()
                        .mapToLong(range -> range.getValue() - range.getKey())
                        .sum();
        return Math.max(0, lag);
    }

    /** Tells whether the lag is only an upper bound, because the tier has not answered yet. */
    static boolean isBound(PipelineView view, ReadablePartition partition) {
        return partition.isTiered(view.head())
                && partition.visible().knownHiddenFrom(view.head()).isEmpty();
    }

    private static ObjectBacklog.Builder of(PipelineView view) {
        Map<String, Long> outputs = new TreeMap<>();
        Map<String, Long> stages = new TreeMap<>();
        OpenNeeds needs = new OpenNeeds();
        view.stagesLeft()
                .forEach((left, count) -> {
                    needs.add(left, count);
                    Set<String> streams = new TreeSet<>();
                    for (StageSpec stage : left.inAnyRound()) {
                        stages.merge(stage.name(), count, Long::sum);
                        stage.streams().forEach(stream -> streams.add(stream.toString()));
                    }
                    streams.forEach(stream -> outputs.merge(stream, count, Long::sum));
                });
        return ObjectBacklog.newBuilder()
                .setPaused(view.isPaused())
                .setUnfinished(view.counts().open())
                .setKeyedOpen(view.findsByKey() ? view.counts().open() : 0)
                .putAllOutputs(outputs)
                .putAllStages(stages)
                .putAllCalls(calls(view))
                .putAllCallees(needs.callees())
                .addAllResults(results(needs))
                .putAllAwaited(needs.awaited())
                .setRemembersIds(!view.triggerIds().isEmpty())
                .setOwing(needs.owing());
    }

    private static List<NeededResult> results(OpenNeeds needs) {
        List<NeededResult> results = new ArrayList<>();
        needs.results()
                .forEach((result, count) ->
                        results.add(
                                NeededResult.newBuilder()
                                        .setCallee(result.callee())
                                        .setName(result.output().name())
                                        .setMayLack(result.output().optional())
                                        .setInstances(count)
                                        .build()));
        return results;
    }

    /** A stage that calls another pipeline in each revision counts for both. */
    private static Map<String, Long> calls(PipelineView view) {
        Map<String, Long> calls = new TreeMap<>();
        view.pipeline
                .stages()
                .forEach((name, queue) ->
                        view.pipeline.graphs().values().stream()
                                .flatMap(graph -> graph.spec().stages().stream())
                                .filter(stage -> stage.name().equals(name) && queue.awaiting() > 0)
                                .flatMap(stage -> Stream.ofNullable(stage.call()))
                                .map(call -> call.pipeline().value())
                                .distinct()
                                .forEach(callee ->
                                        calls.merge(callee, (long) queue.awaiting(), Long::sum)));
        // The caller may have ended, and its cancellation would be deleted with the pipeline.
        SortedSet<String> callees = view.pipeline.calls.callees();
        if (!callees.isEmpty() && view.hasUnplacedNotices()) {
            callees.forEach(callee -> calls.putIfAbsent(callee, 1L));
        }
        return calls;
    }

    List<NamingText> trimWarnings(long firstOffset) {
        List<NamingText> warnings = new ArrayList<>();
        for (ObjectId id : pipelines.ids()) {
            PipelineView view = Objects.requireNonNull(pipelines.pipeline(id));
            if (view.head() < firstOffset) {
                warnings.add(
                        NamingText.of(partition.place() + ": ")
                                .naming(Kind.PIPELINE, "the pipeline ", view.name())
                                .then(
                                        " loses "
                                                + Plural.of(firstOffset - view.head(), "offset")
                                                + " that it had not read; its open instances keep their events"));
            }
        }
        return warnings;
    }
}
