package io.hadron.core.pipeline.state;

import io.hadron.core.pipeline.model.StageRunFlag;
import java.util.ArrayList;
import java.util.List;

/** A stage with {@code each}. Its state sums up those of its items. */
public final class FanOutStageRun extends StageRun {
    /** The stage has the first of these states that an item has. */
    private static final List<State> UNDONE =
            List.of(
                    State.TAKEN,
                    State.READY,
                    State.SLEEPING,
                    State.PENDING,
                    State.PARKED,
                    State.WAITING,
                    State.FAILED,
                    State.STOPPED);

    private final List<StageRun> items;

    FanOutStageRun(PipelineInstance instance, int stage, long sinceMs, int count) {
        super(instance, stage, sinceMs);
        state = State.PENDING;
        items = new ArrayList<>(count);
        for (int i = 0; i < count; i++) {
            StageRun task = new StageRun(instance, stage, sinceMs);
            task.item = (short) i;
            task.state = State.PENDING;
            items.add(task);
        }
    }

    @Override
    public List<StageRun> tasks() {
        return items;
    }

    @Override
    public boolean has(State wanted) {
        for (StageRun task : items) {
            if (task.state == wanted) {
                return true;
            }
        }
        return false;
    }

    @Override
    public boolean gives(int output) {
        return state == State.DONE || has(State.DONE);
    }

    @Override
    boolean hasMarked(StageRunFlag mark) {
        for (StageRun task : items) {
            if (task.is(mark)) {
                return true;
            }
        }
        return false;
    }

    public int count(State wanted) {
        return (int) items.stream().filter(task -> task.state == wanted).count();
    }

    /** Brings the state in line with the items. */
    void sum() {
        state = UNDONE.stream().filter(this::has).findFirst().orElse(State.DONE);
    }
}
