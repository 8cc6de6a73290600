package io.hadron.operations.group;

import io.hadron.client.StartAt;
import io.hadron.client.admin.DelayedMessage;
import io.hadron.client.admin.GroupInfo;
import io.hadron.client.admin.ObjectRef;
import io.hadron.client.admin.PartitionOffsets;
import io.hadron.client.admin.SeekOptions;
import io.hadron.client.admin.SeekResult;
import io.hadron.client.internal.ClientTools;
import io.hadron.client.internal.admin.ExplainedMessage;
import io.hadron.client.internal.admin.SurveyedGroups;
import io.hadron.core.model.OwnLetters;
import io.hadron.core.text.Plural;
import io.hadron.operations.Call;
import io.hadron.operations.FailureKind;
import io.hadron.operations.OperationFailure;
import io.hadron.operations.Report;
import io.hadron.operations.data.Starts;
import io.hadron.operations.deadletter.LetterOwner;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Shows and steers consumer groups. A report falls short if a partition has not answered. */
public final class GroupOperations {

    private GroupOperations() {}

    /** Lists the groups of a namespace; empty = all. */
    public static Report<List<GroupRow>> list(Call call, String namespace) {
        SurveyedGroups all = ClientTools.of(call.admin()).causes().groups(namespace);
        return KafkaGroups.addTo(rows(all.groups(), all), call, namespace);
    }

    /** Lists the groups of a stream. */
    public static Report<List<GroupRow>> listOf(Call call, ObjectRef stream) {
        SurveyedGroups all = ClientTools.of(call.admin()).causes().groups(stream.namespace());
        List<GroupInfo> own =
                all.groups().stream()
                        .filter(group -> group.stream().equals(stream.name()))
                        .toList();
        return KafkaGroups.addTo(rows(own, all), call, stream);
    }

    private static Report<List<GroupRow>> rows(List<GroupInfo> shown, SurveyedGroups all) {
        return report(
                shown.stream().map(group -> row(group, all)).toList(),
                shown.stream().flatMap(group -> tierNotes(group, all).stream()).toList(),
                shown);
    }

    private static GroupFigures figures(GroupInfo group, SurveyedGroups all) {
        GroupFigures figures = GroupFigures.of(group);
        return all.knowsLag(group) ? figures : figures.withUnknownLag();
    }

    private static List<String> tierNotes(GroupInfo group, SurveyedGroups all) {
        String subject = "warning: group " + group.namespace() + "/" + group.name() + ": ";
        List<String> notes = new ArrayList<>();
        for (GroupInfo.Partition partition : group.partitions()) {
            String problem = all.readProblems().get(partition);
            // All partitions give the same cause for a limit.
            if (problem != null && !notes.contains(subject + problem)) {
                notes.add(subject + problem);
            }
        }
        if (!all.knowsLag(group)) {
            notes.add(
                    subject
                            + "the tier has not told its lag, so partitions show an upper bound and no age; see hadron tier status");
        }
        return notes;
    }

    /** The group of a redrive has no consumer that could lag. */
    private static GroupRow row(GroupInfo group, SurveyedGroups all) {
        GroupFigures figures = figures(group, all);
        return GroupRow.of(
                group, LetterOwner.isMemory(group, all.groups()) ? figures.withoutLag() : figures);
    }

    public static Report<GroupDetails> describe(Call call, String name) {
        SurveyedGroups found = ClientTools.of(call.admin()).causes().group(name);
        GroupInfo group = found.groups().getFirst();
        long missed =
                group.partitions().stream().anyMatch(part -> part.totals().skipped() > 0)
                        ? call.admin().missedTombstones(name)
                        : 0;
        return report(
                        GroupDetails.of(group, figures(group, found), found::totalsOf),
                        tierNotes(group, found),
                        List.of(group))
                .withNoteIf(
                        missed > 0,
                        "warning: key compaction removed tombstones before the group had them: "
                                + missed
                                + ". Empty its table, and fill it again: hadron group seek "
                                + name
                                + " --to first");
    }

    public static Report<GroupDetails> pause(Call call, String name) {
        GroupInfo paused = call.admin().pause(name);
        call.say("Members still process the messages that they hold, up to their maxInFlight.");
        ShareGroupTopics.sayOthers(call, paused.namespace(), paused.name());
        return report(paused);
    }

    public static Report<GroupDetails> resume(Call call, String name) {
        GroupInfo resumed = call.admin().resume(name);
        ShareGroupTopics.sayOthers(call, resumed.namespace(), resumed.name());
        return report(resumed);
    }

    /** Moves a group in one partition; null = in all. */
    public static Report<MovedGroup> seek(
            Call call,
            String name,
            StartAt start,
            @Nullable Integer partition,
            boolean dropDelayed) {
        checkSeek(call, name, start, partition);
        SeekResult result =
                call.admin()
                        .seek(
                                name,
                                start,
                                new SeekOptions(partition == null ? -1 : partition, dropDelayed));
        MovedGroup moved =
                new MovedGroup(
                        GroupDetails.of(result.group()), result.keptDelayed(), result.warnings());
        List<String> notes = new ArrayList<>();
        result.warnings().forEach(warning -> notes.add("warning: " + warning));
        if (result.keptDelayed() > 0) {
            notes.add(
                    Plural.of(result.keptDelayed(), "delayed message")
                            + " before the new position will still come when due; --drop-delayed skips delayed"
                            + " messages too");
        }
        ShareGroupTopics.sayOthers(call, result.group().namespace(), result.group().name());
        return report(moved, notes, List.of(result.group()));
    }

    /** Tells the lag that {@link #seek} would leave, and changes nothing. */
    public static Report<SeekPreview> previewSeek(
            Call call, String name, StartAt start, @Nullable Integer partition) {
        GroupInfo group = checkSeek(call, name, start, partition);
        List<PartitionOffsets> targets =
                call.admin().offsets(group.namespace() + "/" + group.stream(), start);
        List<SeekPreview.Move> rows = new ArrayList<>();
        long total = 0;
        for (GroupInfo.Partition now : group.partitions()) {
            PartitionOffsets target = targets.get(now.index());
            boolean moves = partition == null || partition == now.index();
            if (moves
                    && (target.offset() < target.lowMark()
                            || target.offset() > target.committedEnd())) {
                throw OperationFailure.usage(
                        "partition " + now.index() + " has no offset " + target.offset(),
                        "choose one from " + target.lowMark() + " to " + target.committedEnd());
            }
            long newLag = moves ? target.records() : now.lag();
            total += newLag;
            long head = now.offsets().head();
            long offset = moves ? target.offset() : head;
            rows.add(new SeekPreview.Move(now.index(), head, offset, now.lag(), newLag, null));
        }
        return report(new SeekPreview(group.lag(), total, rows), List.of(), List.of(group));
    }

    private static GroupInfo checkSeek(
            Call call, String name, StartAt start, @Nullable Integer partition) {
        GroupInfo group = call.admin().group(name);
        Starts.check(call, "--to", start, group.namespace() + "/" + group.stream());
        int last = group.partitionCount() - 1;
        if (partition != null && (partition < 0 || partition > last)) {
            throw new OperationFailure(
                    FailureKind.NOT_FOUND,
                    "the stream of " + name + " has no partition " + partition,
                    "its partitions are 0 to " + last);
        }
        return group;
    }

    /**
     * Deletes a group, its position and its own dead letters.
     *
     * @param allowDataLoss also if it has own letters that nobody has redriven
     * @param confirm runs if the group exists, and throws to keep it
     */
    public static DeletedGroup delete(
            Call call, ObjectRef ref, boolean allowDataLoss, boolean takeOver, Runnable confirm) {
        String name = ref.namespace() + "/" + ref.name();
        call.admin().group(name);
        long waiting = allowDataLoss ? 0 : LetterOwner.ownLettersToRedrive(call, ref);
        if (waiting > 0) {
            throw new OperationFailure(
                    FailureKind.CONFLICT,
                    "the group "
                            + name
                            + " would lose "
                            + Plural.of(waiting, "dead letter")
                            + " that nobody has redriven",
                    "see them with hadron dlq show "
                            + ref.namespace()
                            + "/"
                            + OwnLetters.nameFor(ref.name())
                            + "; redrive them first, or accept the loss with --allow-data-loss");
        }
        ShareGroupTopics.sayOthers(call, ref.namespace(), ref.name());
        confirm.run();
        call.admin().delete(List.of(ref), true, takeOver).changes().stream()
                .flatMap(change -> change.warnings().stream())
                .forEach(warning -> call.say("warning: " + warning));
        return new DeletedGroup(ref.toString(), true);
    }

    public static Report<List<DelayedRow>> delayed(Call call, String name, int limit) {
        if (limit < 1 || limit == Integer.MAX_VALUE) {
            throw OperationFailure.usage(
                    "--limit " + limit + " is out of range", "for instance --limit 100");
        }
        List<DelayedMessage> found = call.admin().delayed(name, limit + 1);
        return Report.of(found.stream().limit(limit).map(DelayedRow::of).toList())
                .withNoteIf(found.size() > limit, "More messages are delayed; --limit shows them.");
    }

    public static CancelledMessage cancelDelayed(
            Call call, String name, int partition, long offset) {
        call.admin().cancelDelayed(name, partition, offset);
        return new CancelledMessage(name, partition, offset, true);
    }

    /** Explains the state of a message in a group. */
    public static MessageExplanation explain(
            Call call, String name, String stream, int partition, long offset) {
        ExplainedMessage found =
                ClientTools.of(call.admin())
                        .causes()
                        .explain(stream, partition, offset, name.substring(name.indexOf('/') + 1));
        return new MessageExplanation(
                stream,
                partition,
                offset,
                name,
                found.reason(),
                found.text(),
                found.blockedBy(),
                found.transaction());
    }

    private static Report<GroupDetails> report(GroupInfo group) {
        return report(GroupDetails.of(group), List.of(), List.of(group));
    }

    /** Adds a warning for each partition that did not answer. */
    private static <T> Report<T> report(T json, List<String> notes, List<GroupInfo> groups) {
        List<String> all = new ArrayList<>(notes);
        for (GroupInfo group : groups) {
            for (GroupInfo.Unanswered none : group.unanswered()) {
                all.add(
                        "warning: group "
                                + group.namespace()
                                + "/"
                                + group.name()
                                + ": no answer for partition "
                                + none.partition()
                                + (none.node().isEmpty() ? "" : " from node " + none.node())
                                + ": "
                                + none.message());
            }
        }
        return Report.of(json, all)
                .withShortfallIf(all.size() > notes.size(), FailureKind.UNAVAILABLE);
    }
}
