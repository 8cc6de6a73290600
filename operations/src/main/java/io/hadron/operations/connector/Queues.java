package io.hadron.operations.connector;

import io.hadron.client.HadronException;
import io.hadron.client.Message;
import io.hadron.client.StartAt;
import io.hadron.client.admin.DelayedMessage;
import io.hadron.client.admin.GroupInfo;
import io.hadron.client.admin.PipelineInfo;
import io.hadron.client.internal.ClientTools;
import io.hadron.client.internal.admin.SurveyedGroups;
import io.hadron.core.model.Owned;
import io.hadron.operations.Call;
import io.hadron.operations.FailureKind;
import io.hadron.operations.OperationFailure;
import io.hadron.operations.work.Document;
import io.hadron.operations.work.OwnedReader;
import io.hadron.operations.work.Progress;
import io.hadron.proto.ErrorCode;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.NavigableSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.function.ToLongFunction;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/** Reads the groups and streams that a connector owns. */
record Queues(Call call, Document connector) {
    static final String PLANNER = "plan";
    private static final int MOST_TASKS = 100;

    /** Reads the figures, and up to {@code mostParked} parked tasks. */
    Stored read(int mostParked) {
        if (connector.spec().stage() != null) {
            return ofStage();
        }
        GroupInfo parked = group(Owned.PARKED);
        List<TaskRow> rows = new ArrayList<>();
        ifAllowed(() ->
                parked(
                        parked,
                        mostParked,
                        message -> rows.add(TaskRow.parked(connector, message))));
        return connector.owns(Owned.INPUT)
                ? ofSink(parked.lag(), rows)
                : ofSource(parked.lag(), rows);
    }

    private Stored ofStage() {
        String name = connector.namespace() + "/" + connector.spec().pipeline();
        PipelineInfo pipeline = call.admin().pipelines().describe(name);
        if (!pipeline.unanswered().isEmpty()) {
            throw unanswered(pipeline.unanswered().values().iterator().next());
        }
        Stored.Counts counts =
                pipeline.stages().stream()
                        .filter(stage -> stage.name().equals(connector.spec().stageName()))
                        .map(stage ->
                                new Stored.Counts(
                                        stage.done(),
                                        stage.waiting() + stage.backingOff() + stage.inFlight(),
                                        stage.parked()))
                        .findFirst()
                        .orElse(new Stored.Counts(0, 0, 0));
        return new Stored(
                group(Owned.TASKS).paused(),
                counts,
                0,
                0,
                List.of(),
                pipeline.paused()
                        ? "Its pipeline is paused. Resume it: hadron pipeline resume " + name
                        : heldUp("Its pipeline", pipeline.problems().stream()));
    }

    private Stored ofSink(long parked, List<TaskRow> rows) {
        SurveyedGroups survey =
                ClientTools.of(call.admin()).causes().group(connector.owned(Owned.INPUT));
        GroupInfo input = complete(survey.groups().getFirst());
        GroupInfo retried = group(Owned.TASKS);
        long records =
                total(input, GroupInfo.Totals::acked) + total(retried, GroupInfo.Totals::acked);
        String obstacle =
                input.partitions().stream()
                        .map(GroupInfo.Partition::deadLetterProblem)
                        .filter(problem -> !problem.isEmpty())
                        .map(problem -> "A record cannot be parked: " + problem)
                        .findFirst()
                        .orElseGet(
                                () -> heldUp("Its input", survey.readProblems().values().stream()));
        return new Stored(
                input.paused() || retried.paused(),
                new Stored.Counts(records, input.lag() + retried.lag(), parked),
                0,
                total(input, GroupInfo.Totals::skipped),
                rows,
                obstacle);
    }

    private static String heldUp(String subject, Stream<String> causes) {
        return causes.sorted()
                .findFirst()
                .map(cause -> subject + " is held up: " + cause)
                .orElse("");
    }

    private static long total(GroupInfo group, ToLongFunction<GroupInfo.Totals> figure) {
        return group.partitions().stream().map(GroupInfo.Partition::totals).mapToLong(figure).sum();
    }

    private Stored ofSource(long parked, List<TaskRow> rows) {
        // A failing task alternates between delayed and outstanding. One look at each could miss
        // it.
        NavigableSet<Long> offsets = new TreeSet<>(delayed());
        GroupInfo group = group(Owned.TASKS);
        offsets.addAll(delayed());
        GroupInfo.Offsets place = group.partitions().getFirst().offsets();
        if (place.oldestOutstanding() >= 0) {
            offsets.add(place.oldestOutstanding());
        }
        LongStream.range(place.head(), place.committedEnd())
                .limit(MOST_TASKS)
                .forEach(offsets::add);
        NavigableMap<Long, TaskRow> waiting = new TreeMap<>();
        ifAllowed(() -> tasksAt(offsets, waiting));
        rows.addAll(waiting.reversed().values());
        boolean plannerIsDue =
                waiting.entrySet().stream()
                        .anyMatch(task ->
                                task.getValue().id().equals(PLANNER)
                                        && (task.getKey() == place.oldestOutstanding()
                                                || task.getKey() >= place.head()));
        Progress.Sum sum = Progress.read(call.client(), connector.owned(Owned.PROGRESS));
        long lag = sum.backlog() + Math.max(0, group.lag() - (plannerIsDue ? 1 : 0));
        return new Stored(
                group.paused(),
                new Stored.Counts(sum.records(), lag, parked),
                sum.lastMs(),
                0,
                rows,
                "");
    }

    private List<Long> delayed() {
        return call.admin().delayed(connector.group(), MOST_TASKS).stream()
                .map(DelayedMessage::offset)
                .toList();
    }

    private void tasksAt(NavigableSet<Long> offsets, Map<Long, TaskRow> found) {
        if (offsets.isEmpty()) {
            return;
        }
        try (OwnedReader reader = reader(Owned.TASKS, offsets.first())) {
            for (Message message = reader.next(); message != null; ) {
                if (offsets.contains(message.offset())) {
                    found.put(message.offset(), TaskRow.waiting(message));
                }
                Long next = offsets.higher(message.offset());
                message = next == null ? null : reader.nextFrom(next);
            }
        }
    }

    /** Passes on the oldest parked messages. */
    void parked(GroupInfo group, int most, Consumer<Message> each) {
        if (group.lag() == 0) {
            return;
        }
        try (OwnedReader reader = reader(Owned.PARKED, firstUnfinished(group))) {
            for (int i = 0; i < most; i++) {
                Message message = reader.next();
                if (message == null) {
                    return;
                }
                each.accept(message);
            }
        } catch (HadronException e) {
            if (e.code() != ErrorCode.BATCH_TOO_LARGE) {
                throw e;
            }
            call.say(
                    "The list ends at a very large record. Read all: hadron peek "
                            + connector.owned(Owned.PARKED)
                            + " --from first");
        }
    }

    static long firstUnfinished(GroupInfo group) {
        GroupInfo.Offsets offsets = group.partitions().getFirst().offsets();
        return offsets.oldestOutstanding() < 0 ? offsets.head() : offsets.oldestOutstanding();
    }

    private OwnedReader reader(Owned part, long offset) {
        return new OwnedReader(
                call.client(), connector.owned(part), StartAt.offset(offset), call.timeout());
    }

    /** Viewers see the counts, but not the tasks that hold records. */
    private void ifAllowed(Runnable read) {
        try {
            read.run();
        } catch (HadronException e) {
            if (e.code() != ErrorCode.FORBIDDEN) {
                throw e;
            }
            call.say(
                    "The tasks of "
                            + connector.ref()
                            + " and their errors are left out: "
                            + e.fault().message());
        }
    }

    /** Fails unless all partitions answer. */
    GroupInfo group(Owned part) {
        return complete(call.admin().group(connector.owned(part)));
    }

    GroupInfo complete(GroupInfo group) {
        if (!group.isComplete()) {
            throw unanswered(group.unanswered().getFirst().message());
        }
        return group;
    }

    private OperationFailure unanswered(String cause) {
        return new OperationFailure(
                FailureKind.UNAVAILABLE,
                "a partition of " + connector.ref() + " has not answered: " + cause,
                "see hadron cluster status, and try again");
    }
}
