package io.hadron.worker.job;

import io.hadron.operations.work.Task;
import io.hadron.operations.work.TaskResult;
import io.hadron.plugin.Split;
import io.hadron.worker.plan.Fields;
import io.hadron.worker.plan.SplitBytes;
import io.hadron.worker.turn.Turn;
import java.time.Duration;
import java.util.List;

/**
 * Consecutive inputs of a job, as the data of a task. The listing commits them in pages, since one
 * transaction cannot hold a message for each of 100,000 tasks.
 *
 * @param first the number of the first input
 */
record Inputs(long first, List<Split> splits) {
    /** The kind of the task that turns a page into single tasks. */
    static final String RELEASE = "release";

    static Inputs of(Task task) {
        Fields.In in = new Fields.In(task.data());
        return new Inputs(in.number(), in.list(SplitBytes::read));
    }

    Task asPage() {
        return Task.of(RELEASE, RELEASE + "-" + first, encode());
    }

    void release(Turn turn) {
        for (int i = 0; i < splits.size(); i++) {
            Split split = splits.get(i);
            turn.schedule(
                    Task.of(
                            TaskResult.KIND,
                            split.id(),
                            new Inputs(first + i, List.of(split)).encode()),
                    Duration.ZERO);
        }
    }

    private byte[] encode() {
        return new Fields.Out().number(first).list(splits, SplitBytes::write).done();
    }
}
