package io.hadron.server.node;

import io.hadron.control.consumer.ConsumerController;
import io.hadron.control.node.Partitions;
import io.hadron.control.pipeline.PipelineTerm;
import io.hadron.control.shard.Shard;
import io.hadron.control.stream.StreamController;
import io.hadron.core.model.ObjectId;
import io.hadron.core.pipeline.view.PipelineView;
import io.hadron.proto.wire.PipelineFigures;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

/**
 * Collects the figures of the pipelines on the partitions that this node leads, for each scrape.
 * Returns none if a shard does not answer in time: partial figures would look like the whole.
 */
record PipelineSample(Partitions partitions)
        implements Supplier<Map<String, List<PipelineFigures>>> {
    private static final long PATIENCE_MS = 1_000;

    @Override
    public Map<String, List<PipelineFigures>> get() {
        Map<Shard, List<ConsumerController>> byShard = new HashMap<>();
        for (StreamController partition : partitions.all()) {
            ConsumerController consumers = partitions.consumersOf(partition.log().group());
            if (consumers != null && (partition.isServing() || partition.dormancy().isStandIn())) {
                byShard.computeIfAbsent(partition.shard(), _ -> new ArrayList<>()).add(consumers);
            }
        }
        List<CompletableFuture<List<Map<String, PipelineFigures>>>> answers = new ArrayList<>();
        byShard.forEach((shard, controllers) ->
                answers.add(
                        CompletableFuture.supplyAsync(
                                () -> controllers.stream().map(PipelineSample::figures).toList(),
                                shard)));
        var _ =
                CompletableFuture.allOf(answers.toArray(CompletableFuture<?>[]::new))
                        .completeOnTimeout(null, PATIENCE_MS, TimeUnit.MILLISECONDS)
                        .join();
        Map<String, List<PipelineFigures>> all = new TreeMap<>();
        if (answers.stream().allMatch(CompletableFuture::isDone)) {
            answers.forEach(answer ->
                    answer.join()
                            .forEach(part ->
                                    part.forEach((name, figures) ->
                                            all.computeIfAbsent(name, _ -> new ArrayList<>())
                                                    .add(figures))));
        }
        return all;
    }

    private static Map<String, PipelineFigures> figures(ConsumerController consumers) {
        PipelineTerm term = consumers.pipelines();
        if (term != null) {
            return running(term);
        }
        return consumers.standsIn() ? consumers.dormantPipelines().sample() : Map.of();
    }

    /** A following pipeline must not trigger alerts on missing workers or old tasks. */
    private static Map<String, PipelineFigures> running(PipelineTerm term) {
        Map<String, PipelineFigures> figures = new HashMap<>(term.operations().sample());
        for (ObjectId id : term.view().ids()) {
            PipelineView pipeline = term.view().pipeline(id);
            if (pipeline != null && pipeline.isFollowing()) {
                figures.remove(pipeline.name());
            }
        }
        return figures;
    }
}
