package io.hadron.worker.source;

import io.hadron.operations.work.Task;
import io.hadron.plugin.Fatal;
import io.hadron.plugin.Source;
import io.hadron.plugin.Split;
import io.hadron.worker.context.Scope;
import io.hadron.worker.plan.FirstPlan;
import io.hadron.worker.plan.PlanTurns;
import io.hadron.worker.turn.Lazy;
import io.hadron.worker.turn.TaskHandler;
import io.hadron.worker.turn.Turn;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.WeakHashMap;
import org.jspecify.annotations.Nullable;

/** The tasks of a connector with a {@link Source}: one planner, and the tasks that it releases. */
public final class SourceTasks implements TaskHandler {

    private final Lazy<Source> source;
    private final PlanTurns planner;

    /**
     * The split that a pack was reading when its turn was stopped. Weak, since a lost turn never
     * reports.
     */
    private final Map<Task, @Nullable Split> reading =
            Collections.synchronizedMap(new WeakHashMap<>());

    public SourceTasks(Scope scope, Lazy<Source> source) {
        this.source = source;
        planner = new PlanTurns(scope, found -> source.get().list(found), Part::firstTask);
    }

    @Override
    public void run(Turn turn) throws Exception {
        Task task = turn.task();
        switch (task.kind()) {
            case FirstPlan.PLAN -> planner.run(turn);
            case Part.READ -> read(turn, task);
            default ->
                    throw new IllegalStateException(
                            "This worker knows no task of the kind "
                                    + task.kind()
                                    + ". Upgrade the worker.");
        }
    }

    private void read(Turn turn, Task task) throws Exception {
        Source opened;
        try {
            opened = source.get();
        } catch (Fatal e) {
            turn.fail(task, e); // No file is to blame, so the pack stays whole.
            return;
        }
        planner.count(turn, new PackTurn(turn, opened, split -> reading.put(task, split)).run());
        reading.remove(task);
    }

    /** A file that hangs, or throws an error, leaves its pack. */
    @Override
    public void failed(Turn turn, Throwable cause) {
        Split culprit = reading.remove(turn.task());
        boolean blames =
                turn.task().kind().equals(Part.READ)
                        && (culprit != null
                                || cause instanceof Fatal
                                || cause.getCause() instanceof OutOfMemoryError);
        List<Part> parts = blames ? Part.of(turn.task()) : List.of();
        if (parts.size() <= 1) {
            turn.fail(turn.task(), cause);
            return;
        }
        if (culprit == null) {
            // One of the files kills its workers, or has a record that the cluster refuses.
            parts.forEach(part -> turn.schedule(part.alone(), Duration.ZERO));
            return;
        }
        List<Part> rest = new ArrayList<>(parts);
        turn.fail(
                rest.remove(parts.stream().map(Part::split).toList().indexOf(culprit)).alone(),
                cause);
        turn.schedule(Part.task(rest, 0), Duration.ZERO);
    }

    @Override
    public void close() {
        planner.close();
        source.close();
    }
}
