package io.hadron.core.pipeline.decide;

import io.hadron.core.model.ObjectId;
import io.hadron.core.pipeline.state.Instance;
import io.hadron.core.pipeline.state.Pipeline;
import io.hadron.core.pipeline.state.PipelineState;
import io.hadron.core.pipeline.state.StageRun;
import io.hadron.core.pipeline.view.StageKey;
import io.hadron.core.pipeline.view.WorkerTable;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The workers of all stages. They are not stored, so a follower has none. */
public final class Crews implements WorkerTable {
    private final PipelineState state;
    private final SortedMap<Key, Crew> crews =
            new TreeMap<>(Comparator.comparing(Key::pipeline).thenComparing(Key::stage));

    private final List<Worker> keyBuilders = new ArrayList<>();
    private long lastToken;

    private record Key(ObjectId pipeline, String stage) {}

    public Crews(PipelineState state) {
        this.state = state;
    }

    long nextToken() {
        return ++lastToken;
    }

    PipelineStep join(PipelineInput.WorkerJoined input) {
        Pipeline pipeline = state.pipelines().get(input.pipeline());
        if (pipeline == null || !takesWorkers(pipeline, input.stage())) {
            return PipelineStep.refused(PipelineOutcome.Refusal.UNKNOWN_STAGE);
        }
        Crew crew =
                crews.computeIfAbsent(
                        new Key(pipeline.id, input.stage()), key -> new Crew(pipeline, key.stage));
        Worker worker = new Worker(state, crew, input.name(), input.window());
        worker.buildsKeys = input.buildsKeys();
        if (worker.buildsKeys) {
            keyBuilders.add(worker);
        }
        crew.workers.add(worker);
        return PipelineStep.of(new PipelineOutcome.Joined(worker));
    }

    private static boolean takesWorkers(Pipeline pipeline, String name) {
        return pipeline.graphs().values().stream()
                .flatMap(graph -> graph.spec().stages().stream())
                .anyMatch(stage -> stage.name().equals(name) && stage.await() == null);
    }

    void leave(Worker worker) {
        keyBuilders.remove(worker);
        Crew crew = worker.crew;
        if (crew.workers.remove(worker) && crew.workers.isEmpty()) {
            crews.remove(new Key(crew.pipeline.id, crew.stage), crew);
        }
    }

    /** Forgets the workers of a pipeline that is removed. */
    void dismiss(ObjectId pipeline) {
        keyBuilders.removeIf(worker -> worker.pipeline().equals(pipeline));
        crews.keySet().removeIf(key -> key.pipeline.equals(pipeline));
    }

    /** Tells whether the run of an offer, live or not, is still part of a running instance. */
    boolean isCurrent(Offer offer) {
        return state.pipelines().containsKey(offer.worker.pipeline()) && offer.run.isCurrent();
    }

    /** Tells whether a worker of the pipeline builds its keys itself. */
    boolean buildKeys(Pipeline pipeline) {
        return keyBuilders.stream().anyMatch(worker -> worker.crew.pipeline.equals(pipeline));
    }

    Collection<Crew> all() {
        return crews.values();
    }

    private Stream<Worker> workers(ObjectId pipeline, String stage) {
        return Stream.ofNullable(crews.get(new Key(pipeline, stage)))
                .flatMap(crew -> crew.workers.stream());
    }

    @Override
    public List<String> names(ObjectId pipeline, String stage) {
        return workers(pipeline, stage).map(worker -> worker.name).sorted().toList();
    }

    @Override
    public Stream<StageRun> offeredRuns(ObjectId pipeline, String stage) {
        return workers(pipeline, stage)
                .flatMap(worker -> worker.held.values().stream())
                .filter(Offer::isLive)
                .map(offer -> offer.run);
    }

    @Override
    public long askingWorkers(Pipeline pipeline) {
        return all().stream()
                .filter(crew -> crew.pipeline.equals(pipeline) && crew.queue() != null)
                .flatMap(crew -> crew.workers.stream())
                .filter(worker -> worker.window > 0)
                .count();
    }

    @Override
    public int heldTasks() {
        return all().stream()
                .flatMap(crew -> crew.workers.stream())
                .mapToInt(worker -> worker.held.size())
                .sum();
    }

    @Override
    public StageKey key(Pipeline pipeline, Instance instance, String stage) {
        return new TaskKeys(pipeline, this).of(instance, stage);
    }

    @Override
    public @Nullable String unservedStage(Pipeline pipeline) {
        return new TaskKeys(pipeline, this).unservedStage();
    }
}
