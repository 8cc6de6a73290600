package io.hadron.worker.changes;

import io.hadron.client.Message;
import io.hadron.client.Reader;
import io.hadron.client.StartAt;
import io.hadron.client.admin.PartitionOffsets;
import io.hadron.client.internal.ClientTools;
import io.hadron.client.internal.admin.PartitionHistory;
import io.hadron.core.model.Owned;
import io.hadron.operations.work.CatchUp;
import io.hadron.operations.work.Task;
import io.hadron.plugin.Fatal;
import io.hadron.plugin.Settings;
import io.hadron.plugin.Split;
import io.hadron.plugin.Start;
import io.hadron.worker.context.Scope;
import io.hadron.worker.plan.FirstPlan;
import io.hadron.worker.plan.PlanTurns;
import io.hadron.worker.turn.TaskHandler;
import io.hadron.worker.turn.Turn;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.locks.ReentrantLock;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** The one task that filters a stream. A planner starts it, and trims and counts for it. */
public final class ChangesTasks implements TaskHandler {
    private static final Duration IDLE = Duration.ofMillis(250);

    private final Scope scope;
    private final PlanTurns planner;
    private final RevisionTable table;
    private final ChangeRule rule;
    private final String input;
    private final StuckInput stuck;
    private final InputHold hold;

    /** A turn that has lost its lease may still run beside its successor. */
    private final ReentrantLock tableLock = new ReentrantLock();

    public ChangesTasks(Scope scope) {
        this.scope = scope;
        Settings config = scope.context().config();
        rule =
                new ChangeRule(
                        config.text("id"),
                        config.text("revision"),
                        RevisionFormat.of(config.text("format", "number")),
                        config.text("changed", ""),
                        config.text("timeFormat", ""));
        input = scope.document().namespace() + "/" + scope.document().spec().reads();
        stuck = new StuckInput(scope, input);
        hold = new InputHold(scope);
        table = new RevisionTable(scope.client(), scope.document().owned(Owned.TABLE));
        planner =
                new PlanTurns(
                        scope,
                        found -> found.add(Split.endless(Place.KIND)),
                        _ -> firstPlace().task());
    }

    @Override
    public void run(Turn turn) throws InterruptedException {
        Task task = turn.task();
        switch (task.kind()) {
            case FirstPlan.PLAN -> planner.run(turn);
            case Place.KIND -> filter(turn, Place.of(task));
            case Unread.KIND -> {
                if (task.error().isEmpty()) {
                    turn.afterCommit(
                            () -> scope.activity().warn("dismissed the unread input " + task.id()));
                } else {
                    turn.fail(task, new Fatal(task.error())); // a skip has moved it, not a retry
                }
            }
            default ->
                    throw new IllegalStateException(
                            "This worker knows no task of the kind "
                                    + task.kind()
                                    + ". Upgrade the worker.");
        }
    }

    private Place firstPlace() {
        Start start = scope.context().start();
        long id = inputId();
        List<PartitionHistory> histories =
                histories(
                        start.kind() == Start.Kind.FIRST
                                ? StartAt.first()
                                : StartAt.time(start.time()));
        return Place.at(
                id,
                histories.stream().map(each -> each.offsets().offset()).toList(),
                histories,
                RevisionTable.Mark.EMPTY);
    }

    private List<PartitionHistory> histories(StartAt start) {
        return ClientTools.of(scope.client().admin()).histories(input, start);
    }

    private long inputId() {
        return scope.client().admin().metadata(List.of(input)).getFirst().id();
    }

    private int largestOutput() {
        String output = scope.document().namespace() + "/" + scope.document().spec().output();
        return scope.client().admin().metadata(List.of(output)).getFirst().maxRecordBytes();
    }

    private void filter(Turn turn, Place place) throws InterruptedException {

        long id = inputId();
        List<Long> offsets = new ArrayList<>();
        Map<Integer, Long> behind = new HashMap<>();
        List<PartitionHistory> histories = histories(StartAt.first());
        for (PartitionHistory history : histories) {
            PartitionOffsets partition = history.offsets();
            int index = partition.partition();
            long offset = place.next(id, history);
            if (offset < partition.lowMark()) {
                String range =
                        input + "/" + index + "/" + offset + " to " + (partition.lowMark() - 1);
                Unread.park(
                        turn,
                        range,
                        "The records "
                                + range
                                + " were deleted before they were read. Raise the input's retention.",
                        null);
            }
            offsets.add(Math.max(offset, partition.lowMark()));
            if (offsets.getLast() != partition.committedEnd()) {
                behind.put(index, offsets.getLast());
            }
        }
        stuck.note(behind);
        Place from = Place.at(id, offsets, histories, place.table());
        turn.afterCommit(() -> hold.follow(offsets));
        if (behind.isEmpty()) {
            turn.schedule(from.task(), IDLE);
            return;
        }
        tableLock.lockInterruptibly();
        try {
            read(turn, from, histories);
        } finally {
            tableLock.unlock();
        }
    }

    private void read(Turn turn, Place from, List<PartitionHistory> histories) {
        ChangeFilter filter =
                new ChangeFilter(
                        turn,
                        rule,
                        table.load(from.table(), turn),
                        ChangeFilter.MAX_IDS,
                        largestOutput());
        List<Long> offsets = new ArrayList<>(from.offsets());
        Fatal stop = null;
        try (Reader reader = open(from)) {
            Message message = CatchUp.next(reader, Duration.ofSeconds(1));
            while (message != null) {
                filter.add(message);
                offsets.set(message.partition(), message.offset() + 1);
                message = filter.full() ? null : CatchUp.next(reader, Duration.ofMillis(20));
            }
            // The reader may also have passed offsets that hold no record.
            for (int i = 0; i < offsets.size(); i++) {
                offsets.set(i, Math.max(offsets.get(i), reader.position(i)));
            }
        } catch (Fatal e) {
            stop = e;
        }
        Task next =
                Place.at(
                                from.streamId(),
                                offsets,
                                histories,
                                table.store(from.table(), filter.changed(), turn))
                        .task();
        planner.count(turn, List.of());
        turn.afterCommit(() -> filter.counts().forEach(scope.activity()::count));
        if (stop == null) {
            turn.schedule(next, Duration.ZERO);
        } else {
            turn.fail(next, stop);
        }
    }

    private Reader open(Place from) {
        int count = from.offsets().size();
        Map<Integer, Long> starts =
                IntStream.range(0, count)
                        .boxed()
                        .collect(Collectors.toMap(index -> index, from.offsets()::get));
        // The first partition answers first, and could fill every turn.
        int shift = ThreadLocalRandom.current().nextInt(count);
        return scope.client()
                .reader(input)
                .streamId(from.streamId())
                .partitions(
                        IntStream.range(0, count).map(index -> (index + shift) % count).toArray())
                .offsets(starts)
                .bufferBytes(2 << 20)
                .open();
    }

    @Override
    public void close() {
        stuck.close();
        planner.close();
    }
}
