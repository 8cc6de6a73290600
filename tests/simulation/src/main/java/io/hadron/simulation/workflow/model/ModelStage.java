package io.hadron.simulation.workflow.model;

import io.hadron.core.pipeline.view.InstanceView.StageState;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** A stage that has begun, or was stopped. A wait has one task, which no worker gets. */
final class ModelStage {
    /** A stage has the first of these states that one of its tasks has. */
    private static final List<StageState> PRECEDENCE =
            List.of(
                    StageState.RUNNING,
                    StageState.READY,
                    StageState.PENDING,
                    StageState.WAITING,
                    StageState.PARKED,
                    StageState.FAILED,
                    StageState.STOPPED);

    static final class Item {
        StageState state;
        int attempts;
        Map<String, List<String>> outputs = Map.of();

        Item(StageState state) {
            this.state = state;
        }
    }

    final List<Item> items = new ArrayList<>();

    /** False if the stage was stopped before it began. */
    final boolean ran;

    long limitMs = Long.MAX_VALUE;
    ModelWaits.@Nullable Kept event;

    ModelStage(int count, StageState state) {
        this.ran = state != StageState.STOPPED;
        for (int i = 0; i < count; i++) {
            items.add(new Item(state));
        }
    }

    StageState state() {
        for (StageState state : PRECEDENCE) {
            if (has(state)) {
                return state;
            }
        }
        return StageState.DONE;
    }

    boolean has(StageState state) {
        for (Item item : items) {
            if (item.state == state) {
                return true;
            }
        }
        return false;
    }

    boolean hasTask() {
        return has(StageState.READY) || has(StageState.RUNNING);
    }

    void change(StageState from, StageState to) {
        items.stream().filter(item -> item.state == from).forEach(item -> item.state = to);
    }

    /** Stops the tasks that have not ended and are not at a worker. */
    void stop() {
        for (Item item : items) {
            if (!hasEnded(item.state) && item.state != StageState.RUNNING) {
                item.state = StageState.STOPPED;
            }
        }
    }

    /** The instance has ended. A rerun begins the open tasks again. */
    void abandon() {
        items.replaceAll(item -> hasEnded(item.state) ? item : new Item(StageState.PENDING));
    }

    private static boolean hasEnded(StageState state) {
        return state == StageState.DONE
                || state == StageState.FAILED
                || state == StageState.STOPPED;
    }

    List<String> values(String output) {
        return items.stream()
                .flatMap(item -> item.outputs.getOrDefault(output, List.of()).stream())
                .toList();
    }
}
