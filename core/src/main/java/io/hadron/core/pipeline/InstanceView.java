package io.hadron.core.pipeline;

import io.hadron.core.model.QualifiedName;
import io.hadron.core.model.StageSpec;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** An instance, for reading. It is valid until the next change. */
public final class InstanceView {
    private final Instance instance;

    /** The state of a stage within an instance. */
    public enum StageState {
        /** The stage has not begun: stages before it are not done, or the instance does not run. */
        PENDING,
        /** The stage waits for a worker, or for the end of its back-off. */
        READY,
        RUNNING,
        PARKED,
        DONE
    }

    /**
     * One stage.
     *
     * @param atMs the start of a running attempt; for a ready stage, the end of its back-off or 0
     * @param waitsFor the dependencies and stages that are not done
     */
    public record Stage(
            String name,
            StageState state,
            int attempts,
            long atMs,
            String worker,
            List<String> waitsFor,
            List<Place> outputs) {}

    /**
     * An output in its stream. The offset is -1 while it is on its way, and -2 if it is there at an
     * offset that no leader has logged.
     */
    public record Place(String name, QualifiedName stream, int partition, long offset) {}

    InstanceView(Instance instance) {
        this.instance = instance;
    }

    public long offset() {
        return instance.offset;
    }

    public int run() {
        return instance.run;
    }

    public Phase phase() {
        return instance.phase;
    }

    public Graph graph() {
        return instance.graph;
    }

    public long keyHash() {
        return instance.keyHash;
    }

    public Blob root() {
        return instance.root;
    }

    public long startedMs() {
        return instance.startedMs;
    }

    /** Returns the time of the end; for an open instance, the end of its delay or 0. */
    public long timeMs() {
        return instance.timeMs;
    }

    /** Returns the offset of the open instance of the same key just before this one, or -1. */
    public long behind() {
        return instance.before == null ? -1 : instance.before.offset;
    }

    /**
     * Tells whether the stage is ready, running or parked; with {@code parked}, whether it is
     * parked.
     */
    public boolean isAt(String stage, boolean parked) {
        int index = instance.graph.spec().stageIndex(stage);
        StageRun run = index < 0 ? null : instance.runs[index];
        return run != null
                && (parked ? run.state == StageRun.State.PARKED : run.state != StageRun.State.DONE);
    }

    public List<Note> notes() {
        return List.of(instance.notes);
    }

    public List<Stage> stages() {
        return IntStream.range(0, instance.runs.length).mapToObj(this::stage).toList();
    }

    private Stage stage(int index) {
        StageSpec spec = instance.graph.stage(index);
        StageRun run = instance.runs[index];
        if (run == null) {
            return new Stage(spec.name(), StageState.PENDING, 0, 0, "", waitsFor(spec), List.of());
        }
        List<Place> places = new ArrayList<>();
        for (StageRun.Result result : run.results()) {
            StageSpec.Output output = spec.outputs().get(places.size());
            places.add(new Place(output.name(), output.stream(), result.partition, result.offset));
        }
        StageState state =
                switch (run.state) {
                    case READY -> StageState.READY;
                    case TAKEN -> StageState.RUNNING;
                    case PARKED -> StageState.PARKED;
                    case DONE -> StageState.DONE;
                };
        return new Stage(
                spec.name(),
                state,
                run.attempts,
                run.isActive() ? run.dueMs : 0,
                run.worker,
                List.of(),
                places);
    }

    private List<String> waitsFor(StageSpec spec) {
        Predicate<String> open =
                name -> !instance.is(instance.graph.spec().stageIndex(name), StageRun.State.DONE);
        return Stream.concat(
                        spec.after().stream().filter(open),
                        spec.dependencies().stream()
                                .filter(needed -> open.test(needed.stage()))
                                .map(String::valueOf))
                .toList();
    }
}
