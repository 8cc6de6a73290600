package io.hadron.worker.plan;

import io.hadron.client.Message;
import io.hadron.client.Reader;
import io.hadron.client.StartAt;
import io.hadron.client.admin.Admin;
import io.hadron.client.admin.PartitionOffsets;
import io.hadron.core.model.Owned;
import io.hadron.core.model.WorkSpec;
import io.hadron.operations.work.CatchUp;
import io.hadron.operations.work.Document;
import io.hadron.operations.work.Progress;
import io.hadron.operations.work.Task;
import io.hadron.plugin.Split;
import io.hadron.worker.context.Scope;
import io.hadron.worker.turn.Turn;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;

/** Runs the {@link Planner} of a connector on its owned streams. */
public final class PlanTurns implements AutoCloseable {
    private static final long TRIM_NANOS = Duration.ofSeconds(5).toNanos();

    /** Shards go on if lost leases park the planner, so their turns trim now and then, too. */
    private static final long UNPLANNED_TRIM_NANOS = Duration.ofMinutes(10).toNanos();

    private static final int MAX_FOLDED = 1_000_000;

    private final Scope scope;
    private final Lister source;
    private final Function<List<Split>, Task> taskOf;
    private final String seenName;
    private final String progress;
    private final SeenStream seen;
    private final TaskGroup group;
    private volatile long trimmedNanos = System.nanoTime() - TRIM_NANOS;

    /** The function makes the task that reads a pack of files, or one shard. */
    public PlanTurns(Scope scope, Lister source, Function<List<Split>, Task> taskOf) {
        this.scope = scope;
        this.source = source;
        this.taskOf = taskOf;
        Document document = scope.document();
        seenName = document.owned(Owned.SEEN);
        progress = document.owned(Owned.PROGRESS);
        seen = new SeenStream(scope.client(), seenName, document.spec().maxFiles());
        group = new TaskGroup(scope.client(), document.group(), document.owned(Owned.TASKS));
    }

    public void run(Turn turn) throws InterruptedException {
        Task task = turn.task();
        PlanState state = PlanState.decode(task.data());
        trim(state);
        WorkSpec spec = scope.document().spec();
        Planner.Step step =
                new Planner(new Streams(turn), spec.parallel(), spec.poll()).turn(state);
        turn.alive();

        step.tasks().forEach(splits -> turn.schedule(taskOf.apply(splits), Duration.ZERO));
        PlanState after = step.state();
        if (!after.sum().equals(state.sum())) {
            turn.publish(progress, new Progress.Total(after.sum(), after.progress()).event());
            // Only a new total may replace the records before it.
            turn.afterCommit(() -> trim(progress, after.progress()));
        }
        Exception failure = step.failure();
        if (failure == null) {
            turn.schedule(
                    Task.of(task.kind(), task.id(), after.encode()),
                    Duration.ofMillis(step.delayMs()));
        } else {
            turn.fail(
                    new Task(
                            task.kind(),
                            task.id(),
                            after.encode(),
                            task.checkpoint(),
                            task.failures(),
                            0,
                            ""),
                    failure);
        }
    }

    /** Adds the turn's count of records, and the end of a shard, to its transaction. */
    public void count(Turn turn, List<Split> ended) {
        if (System.nanoTime() - trimmedNanos >= UNPLANNED_TRIM_NANOS) {
            trimmedNanos = System.nanoTime();
            turn.afterCommit(group::trim);
        }
        String shard = ended.stream().filter(Lineage::isShard).map(Split::id).findAny().orElse("");
        if (turn.emitted() > 0 || !shard.isEmpty()) {
            turn.publish(
                    progress,
                    new Progress.Read(turn.emitted(), System.currentTimeMillis(), shard).event());
        }
    }

    /** The stream {@code seen} keeps the ids of trimmed records. */
    private void trim(PlanState committed) {
        if (System.nanoTime() - trimmedNanos >= TRIM_NANOS) {
            trimmedNanos = System.nanoTime();
            group.trim();
            trim(seenName, committed.seen());
        }
    }

    private void trim(String stream, long before) {
        Admin admin = scope.client().admin();
        if (before - admin.offsets(stream, StartAt.first()).getFirst().lowMark()
                >= TaskGroup.LEAST_TRIM) {
            admin.trim(stream, 0, before);
        }
    }

    @Override
    public void close() {
        seen.close();
    }

    private final class Streams implements Planner.World {
        private final Turn turn;

        Streams(Turn turn) {
            this.turn = turn;
        }

        @Override
        public void list() throws Exception {
            seen.list(source, turn::alive);
            long end = seenOffsets(StartAt.latest()).committedEnd();
            // After maxFiles was lowered, a listing of known files notices nothing.
            if (seen.limit(end) < end) {
                throw new SeenStream.Full(scope.document().spec().maxFiles());
            }
        }

        @Override
        public SeenStream.Page seen(long from, int maxSplits) {
            long limit = seen.limit(seenOffsets(StartAt.latest()).committedEnd());
            SeenStream.Page page = seen.read(from, maxSplits);
            return new SeenStream.Page(
                    page.splits().stream().filter(listed -> listed.offset() < limit).toList(),
                    Math.clamp(limit, from, page.next()));
        }

        @Override
        public long seenFrom(long offset) {
            PartitionOffsets rest = seenOffsets(StartAt.offset(offset));
            return Math.clamp(seen.limit(rest.committedEnd()) - offset, 0, rest.records());
        }

        private PartitionOffsets seenOffsets(StartAt start) {
            return scope.client().admin().offsets(seenName, start).getFirst();
        }

        @Override
        public Planner.Folded fold(long from, Progress.Sum sum) {
            Progress.Sum total = sum;
            List<String> ended = new ArrayList<>();
            long end =
                    scope.client()
                            .admin()
                            .offsets(progress, StartAt.latest())
                            .getFirst()
                            .committedEnd();
            if (from >= end) {
                return new Planner.Folded(sum, ended, from);
            }
            try (Reader reader = CatchUp.open(scope.client(), progress, from)) {
                while (reader.position(0) < Math.min(end, from + MAX_FOLDED)) {
                    // The open transaction of a frozen worker must not hold up the planner.
                    Message message = CatchUp.next(reader, Duration.ofSeconds(1));
                    if (message == null) {
                        break;
                    }
                    if (Progress.decode(message.value()) instanceof Progress.Read read) {
                        total = total.plus(read);
                        if (!read.endedShard().isEmpty()) {
                            ended.add(read.endedShard());
                        }
                    }
                }
                return new Planner.Folded(total, ended, Math.max(from, reader.position(0)));
            }
        }

        @Override
        public Planner.Load load() {
            return group.load();
        }
    }
}
