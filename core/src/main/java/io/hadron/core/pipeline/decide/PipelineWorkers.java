package io.hadron.core.pipeline.decide;

import io.hadron.core.model.ObjectId;
import io.hadron.core.pipeline.state.PartitionPipeline;
import io.hadron.core.pipeline.state.PipelineInstance;
import io.hadron.core.pipeline.state.PipelineState;
import io.hadron.core.pipeline.state.StageRun;
import io.hadron.core.pipeline.view.StageKeyBuilder;
import io.hadron.core.pipeline.view.WorkerTable;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The workers of all stages. They are not stored, so a follower has none. */
public final class PipelineWorkers implements WorkerTable {
    private final PipelineState state;
    private final SortedMap<Key, StageWorkers> workerTable =
            new TreeMap<>(Comparator.comparing(Key::pipeline).thenComparing(Key::stage));

    private final List<ConnectedWorker> keyBuilders = new ArrayList<>();
    private long lastToken;

    /** The attempts that have begun, by their end. Some of them have no channel. */
    final TreeSet<TaskOffer> running =
            new TreeSet<>(
                    Comparator.<TaskOffer>comparingLong(TaskOffer::endMs)
                            .thenComparingLong(offer -> offer.token));

    private record Key(ObjectId pipeline, String stage) {}

    public PipelineWorkers(PipelineState state) {
        this.state = state;
    }

    long nextToken() {
        return ++lastToken;
    }

    PipelineStep join(PipelineInput.WorkerJoined input) {
        PartitionPipeline pipeline = state.pipelines().get(input.pipeline());
        if (pipeline == null || !takesWorkers(pipeline, input.stage())) {
            return PipelineStep.refused(PipelineOutcome.Refusal.UNKNOWN_STAGE);
        }
        StageWorkers pool =
                workerTable.computeIfAbsent(
                        new Key(pipeline.id, input.stage()),
                        key -> new StageWorkers(pipeline, key.stage));
        ConnectedWorker worker = new ConnectedWorker(state, pool, input.name(), input.window());
        worker.buildsKeys = input.buildsKeys();
        if (worker.buildsKeys) {
            keyBuilders.add(worker);
        }
        pool.workers.add(worker);
        return PipelineStep.of(new PipelineOutcome.Joined(worker));
    }

    private static boolean takesWorkers(PartitionPipeline pipeline, String name) {
        return pipeline.graphs().values().stream()
                .flatMap(graph -> graph.spec().stages().stream())
                .anyMatch(stage -> stage.name().equals(name) && stage.hasWorker());
    }

    void leave(ConnectedWorker worker) {
        keyBuilders.remove(worker);
        StageWorkers pool = worker.pool;
        if (pool.workers.remove(worker) && pool.workers.isEmpty()) {
            workerTable.remove(new Key(pool.pipeline.id, pool.stage), pool);
        }
    }

    /** Forgets the workers of a pipeline that is removed. */
    void dismiss(ObjectId pipeline) {
        keyBuilders.removeIf(worker -> worker.pipeline().equals(pipeline));
        workerTable.keySet().removeIf(key -> key.pipeline.equals(pipeline));
    }

    /** Tells whether the run of an offer, live or not, is still part of a running instance. */
    boolean isCurrent(TaskOffer offer) {
        return state.pipelines().containsKey(offer.worker.pipeline()) && offer.run.isCurrent();
    }

    /** Tells whether a worker of the pipeline builds its keys itself. */
    boolean buildKeys(PartitionPipeline pipeline) {
        return keyBuilders.stream().anyMatch(worker -> worker.pool.pipeline.equals(pipeline));
    }

    Collection<StageWorkers> all() {
        return workerTable.values();
    }

    private Stream<ConnectedWorker> workers(ObjectId pipeline, String stage) {
        return Stream.ofNullable(workerTable.get(new Key(pipeline, stage)))
                .flatMap(pool -> pool.workers.stream());
    }

    @Override
    public List<String> names(ObjectId pipeline, String stage) {
        return workers(pipeline, stage).map(worker -> worker.name).sorted().toList();
    }

    @Override
    public Stream<StageRun> offeredRuns(ObjectId pipeline, String stage) {
        return workers(pipeline, stage)
                .flatMap(worker -> worker.held.values().stream())
                .filter(TaskOffer::isLive)
                .map(offer -> offer.run);
    }

    @Override
    public Stream<StageRun> orphanedRuns(ObjectId pipeline, String stage) {
        return running.stream()
                .filter(offer -> offer.resumeByMs > 0 && offer.isLive())
                .filter(offer -> offer.worker.pipeline().equals(pipeline))
                .map(offer -> offer.run)
                .filter(run -> run.spec().name().equals(stage));
    }

    @Override
    public long askingWorkers(PartitionPipeline pipeline) {
        return all().stream()
                .filter(pool -> pool.pipeline.equals(pipeline) && pool.queue() != null)
                .flatMap(pool -> pool.workers.stream())
                .filter(worker -> worker.window > 0)
                .count();
    }

    @Override
    public int heldTasks() {
        return all().stream()
                .flatMap(pool -> pool.workers.stream())
                .mapToInt(worker -> worker.held.size())
                .sum();
    }

    @Override
    public StageKeyBuilder key(
            PartitionPipeline pipeline, PipelineInstance instance, String stage) {
        return new TaskKeyChooser(pipeline, this).of(instance, stage);
    }

    @Override
    public @Nullable String unservedStage(PartitionPipeline pipeline) {
        return new TaskKeyChooser(pipeline, this).unservedStage();
    }
}
