package io.hadron.operations.worker;

import io.hadron.core.model.WorkerLevel;
import io.hadron.operations.OneOf;
import io.hadron.operations.work.Report;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * A worker, as of its last report.
 *
 * @param namespace the namespace that it works for
 * @param name by default the name of its host
 * @param state whether it lives
 * @param labels by which documents choose it
 * @param slots the most tasks at a time
 * @param running the slots in use
 * @param draining whether it finishes its tasks in order to stop
 * @param stopped whether it has stopped cleanly
 * @param instance a random id of the process, since two workers may have one name
 * @param startedAt the start of the process
 * @param reportedAt the time of its last report, by the cluster's clock
 * @param silentMs the time since that report
 * @param work the connectors and unfinished jobs that match its labels; empty if it is dead
 */
public record WorkerRow(
        String namespace,
        String name,
        WorkerState state,
        Map<String, String> labels,
        int slots,
        int running,
        boolean draining,
        boolean stopped,
        String instance,
        Instant startedAt,
        Instant reportedAt,
        long silentMs,
        List<Work> work) {

    /**
     * A connector or a job on one worker.
     *
     * @param kind the kind of its document
     * @param name its name in the namespace
     * @param state its state on this worker
     * @param running its tasks that run here now
     * @param records since the worker's start
     * @param error null while it is RUNNING
     */
    public record Work(
            @OneOf({"Connector", "Job"}) String kind,
            String name,
            Report.Health state,
            int running,
            long records,
            @Nullable String error) {

        static Work of(Report.Work work) {
            return new Work(
                    work.kind(),
                    work.name(),
                    work.health(),
                    work.tasks().size(),
                    work.records(),
                    work.error().isEmpty() ? null : work.error());
        }
    }

    static WorkerRow of(String namespace, Heard worker) {
        Report report = worker.report();
        boolean alive = worker.isAlive();
        WorkerState living =
                report.state() == Report.State.LOW_MEMORY
                        ? WorkerState.LOW_MEMORY
                        : WorkerState.ALIVE;
        Map<String, String> labels = new TreeMap<>(report.labels());
        labels.remove(WorkerLevel.LABEL);
        return new WorkerRow(
                namespace,
                report.name(),
                alive ? living : WorkerState.DEAD,
                labels,
                report.slots(),
                alive ? report.running() : 0,
                alive && report.state() == Report.State.DRAINING,
                report.state() == Report.State.STOPPED,
                report.instance(),
                Instant.ofEpochMilli(report.startedMs()),
                Instant.ofEpochMilli(worker.atMs()),
                worker.silentMs(),
                alive ? report.work().stream().map(Work::of).toList() : List.of());
    }
}
