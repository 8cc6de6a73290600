package io.hadron.operations.job;

import io.hadron.client.admin.GroupInfo;
import io.hadron.operations.work.Document;
import io.hadron.operations.work.Report;
import io.hadron.operations.work.TaskResult;
import io.hadron.operations.worker.Selector;
import java.util.Collections;
import java.util.List;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The live workers' view of one job.
 *
 * @param busy the names of the workers that run its tasks
 * @param able true if a worker matches the job and does not refuse it
 * @param error the last failure of a task that is tried again
 * @param note the text that the job's code has reported
 * @param obstacle the reason why no worker takes a task, with advice
 */
public record Staff(
        SortedSet<String> busy,
        long running,
        boolean able,
        @Nullable String error,
        @Nullable String note,
        @Nullable String obstacle) {
    static final Staff NONE = new Staff(Collections.emptySortedSet(), 0, false, null, null, null);

    static Staff of(Document job, List<Report> live) {
        List<Report> matching =
                live.stream().filter(worker -> Selector.matches(job, worker)).toList();
        List<Report> able =
                matching.stream()
                        .filter(worker ->
                                work(job, worker)
                                        .noneMatch(work -> work.health() == Report.Health.REFUSED))
                        .toList();
        SortedSet<String> busy = new TreeSet<>();
        long running = 0;
        for (Report worker : able) {
            long tasks =
                    work(job, worker)
                            .flatMap(work -> work.tasks().stream())
                            .filter(task -> task.kind().equals(TaskResult.KIND))
                            .count();
            running += tasks;
            if (tasks > 0) {
                busy.add(worker.name());
            }
        }
        List<Report.Work> all = able.stream().flatMap(worker -> work(job, worker)).toList();
        Stream<String> errors =
                Stream.concat(
                        all.stream()
                                .flatMap(work -> work.tasks().stream())
                                .map(Report.Running::error),
                        all.stream().map(Report.Work::error));
        return new Staff(
                busy,
                running,
                !able.isEmpty(),
                first(errors),
                first(all.stream().map(Report.Work::note)),
                running > 0 ? null : obstacle(job, matching, able));
    }

    /**
     * Returns true if each matching worker with a free slot asks for the job's tasks. Workers find
     * a new job up to a second apart, and the first one would else take all that it can.
     */
    public static boolean hasGathered(JobStreams streams) {
        List<String> members =
                streams.tasks().members().stream().map(GroupInfo.Member::name).toList();
        return streams.liveWorkers().stream()
                .filter(worker ->
                        Selector.matches(streams.job(), worker)
                                && worker.state() == Report.State.ALIVE
                                && worker.running() < worker.slots())
                .allMatch(worker -> members.contains(worker.name()));
    }

    private static @Nullable String obstacle(
            Document job, List<Report> matching, List<Report> able) {
        if (matching.isEmpty()) {
            return "No matching worker is running. Start one: " + Selector.command(job);
        }
        if (able.isEmpty()) {
            Report worker = matching.getFirst();
            return "Worker "
                    + worker.name()
                    + " cannot run the job: "
                    + first(work(job, worker).map(Report.Work::error));
        }
        if (able.stream().allMatch(worker -> worker.state() == Report.State.LOW_MEMORY)) {
            return "All matching workers are low on memory. See hadron worker list.";
        }
        boolean full =
                able.stream()
                        .allMatch(worker ->
                                worker.running() >= worker.slots()
                                        && work(job, worker)
                                                .allMatch(work -> work.tasks().isEmpty()));
        return full
                ? "Other work uses all slots. Wait, or start another worker: "
                        + Selector.command(job)
                : null;
    }

    private static Stream<Report.Work> work(Document job, Report worker) {
        return worker.work().stream().filter(work -> work.id() == job.id());
    }

    private static @Nullable String first(Stream<String> texts) {
        return texts.filter(text -> !text.isEmpty()).findFirst().orElse(null);
    }
}
