package io.hadron.control.consumer;

import io.hadron.control.session.Failures;
import io.hadron.control.session.Reply;
import io.hadron.control.stream.ReadRules;
import io.hadron.control.stream.ReadablePartition;
import io.hadron.control.stream.RecordAudience;
import io.hadron.core.cluster.planner.LetterStreams;
import io.hadron.core.consumer.GroupReport;
import io.hadron.core.consumer.model.BlockedLane;
import io.hadron.core.consumer.model.GroupStatus;
import io.hadron.core.consumer.model.OffsetFate;
import io.hadron.core.model.OpenTransactions;
import io.hadron.core.model.Ordering;
import io.hadron.core.model.SchemaObject.GroupInfo;
import io.hadron.core.partition.Intent;
import io.hadron.core.partition.IntentTable;
import io.hadron.core.text.Plural;
import io.hadron.proto.TransactionIds;
import io.hadron.proto.wire.BlockedKey;
import io.hadron.proto.wire.ExplainResponse;
import io.hadron.proto.wire.Failure;
import io.hadron.proto.wire.GroupPartition;
import java.time.Instant;
import java.util.List;
import java.util.OptionalLong;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Explains the state of messages in a group. Shard thread only. */
public record Explanations(ConsumerController controller, GroupInfo group) {
    private static final int NAMED_KEYS = 3;
    private static final long COUNT_PATIENCE_MS = 1_000;

    public void explain(long offset, boolean withKey, Reply<ExplainResponse> reply) {
        if (fateOf(offset) instanceof OffsetFate.AheadOfHead ahead
                && controller.partition().isTiered(ahead.head())) {
            // These questions load the catalogs that count the records before the offset.
            ReadRules reads = new ReadRules(controller.partition());
            long deadlineMs = reads.deadlineAfter(COUNT_PATIENCE_MS);
            reads.hiddenFrom(
                    ahead.head(),
                    deadlineMs,
                    _ ->
                            reads.hiddenFrom(
                                    offset,
                                    deadlineMs,
                                    _ -> explainCounted(offset, withKey, reply)));
        } else {
            explainCounted(offset, withKey, reply);
        }
    }

    private void explainCounted(long offset, boolean withKey, Reply<ExplainResponse> reply) {
        if (!RecordLookup.mayLackRecords(controller.partition())) {
            explainKept(offset, withKey, reply);
            return;
        }
        RecordLookup.find(
                controller.partition(),
                offset,
                found -> {
                    if (found.absent() && isSkippedWithoutRecord(fateOf(offset))) {
                        reply.answer(
                                answer(
                                        "REMOVED",
                                        "key compaction has removed it, or it was no record for consumers"));
                    } else {
                        explainKept(offset, withKey, reply);
                    }
                },
                _ -> explainKept(offset, withKey, reply));
    }

    private static boolean isSkippedWithoutRecord(@Nullable OffsetFate fate) {
        return switch (fate) {
            case null -> false;
            case OffsetFate.AheadOfHead _,
                    OffsetFate.Waiting _,
                    OffsetFate.BehindKey _,
                    OffsetFate.Delayed _,
                    OffsetFate.Finished _ ->
                    true;
            case OffsetFate.InFlight _,
                    OffsetFate.LockedBy _,
                    OffsetFate.DeadLettering _,
                    OffsetFate.Undecided _,
                    OffsetFate.BelowFirstOffset _ ->
                    false;
        };
    }

    private void explainKept(long offset, boolean withKey, Reply<ExplainResponse> reply) {
        OffsetFate fate = fateOf(offset);
        ReadablePartition partition = controller.partition();
        if (fate == null) {
            reply.fail(
                    controller
                            .channels()
                            .starting(group.id(), "the group is not ready on this partition"));
            return;
        }
        Failure stall = stall(fate);
        ExplainResponse plain =
                withLimit(withCause(describe(fate, group, partition, offset), stall), fate);
        if (withKey && fate instanceof OffsetFate.BehindKey behind) {
            String first = stateOf(behind.first());
            RecordLookup.find(
                    partition,
                    offset,
                    found ->
                            reply.answer(
                                    plain.toBuilder()
                                            .setText(
                                                    "key "
                                                            + found.key()
                                                            + ": "
                                                            + plain.getText()
                                                            + " ("
                                                            + first
                                                            + ")")
                                            .build()),
                    _ -> reply.answer(plain));
        } else if (fate instanceof OffsetFate.Finished
                && !partition.intents().isDropped(offset)
                && (!group.spec().types().isEmpty() || hasUnmatched())) {
            RecordLookup.find(
                    partition,
                    offset,
                    RecordAudience.ofGroup(partition, group.id()),
                    found -> reply.answer(found.unmatched() ? unmatched() : plain),
                    _ -> reply.answer(plain));
        } else if (plain.getReason().equals("AHEAD")
                || (fate instanceof OffsetFate.Waiting due
                        && due.attempts() == 0
                        && DelayedMessages.mayBeCopied(partition))) {
            RecordLookup.find(
                    partition,
                    offset,
                    RecordAudience.ofGroup(partition, group.id()),
                    found -> reply.answer(byRecord(found, offset, plain)),
                    failure -> reply.answer(stall == null ? withCause(plain, failure) : plain));
        } else {
            reply.answer(plain);
        }
    }

    private ExplainResponse byRecord(RecordLookup.Found found, long offset, ExplainResponse plain) {
        ReadablePartition partition = controller.partition();
        if (found.absent()) {
            return answer(
                    "FINISHED",
                    "its transaction was rolled back, or it is no record for consumers");
        }
        if (found.unmatched()) {
            return unmatched();
        }
        return found.dueMs() > controller.leader().wallMs()
                ? describe(new OffsetFate.Delayed(found.dueMs()), group, partition, offset)
                : plain;
    }

    private boolean hasUnmatched() {
        GroupStatus status = controller.machine().status(group.id());
        return status != null && status.counters().unmatched() > 0;
    }

    private ExplainResponse unmatched() {
        List<String> types = group.spec().types();
        return answer(
                "UNMATCHED",
                (types.isEmpty() ? "it" : "its type is none of " + types + ", or it")
                        + " was redriven for another group, so the group passes it over");
    }

    private boolean isPostponed(long offset) {
        GroupReport report = controller.machine().report(group.id());
        return report != null && report.isPostponed(offset);
    }

    /** Returns the failed read that holds up a message, or null. */
    private @Nullable Failure stall(OffsetFate fate) {
        if (fate instanceof OffsetFate.DeadLettering) {
            return controller.deadLetterProblem(group.id());
        }
        return fate instanceof OffsetFate.AheadOfHead
                        || fate instanceof OffsetFate.Waiting
                        || fate instanceof OffsetFate.BehindKey
                ? controller.readProblem(group.id())
                : null;
    }

    private ExplainResponse withLimit(ExplainResponse plain, OffsetFate fate) {
        String cause =
                fate instanceof OffsetFate.AheadOfHead || fate instanceof OffsetFate.Waiting
                        ? controller.limitCause(group.id())
                        : null;
        return cause == null
                ? plain
                : plain.toBuilder().setText(plain.getText() + "; " + cause).build();
    }

    private static ExplainResponse withCause(ExplainResponse plain, @Nullable Failure cause) {
        return cause == null
                        || !(Failures.isOfTier(cause) || plain.getReason().equals("DEAD_LETTERING"))
                ? plain
                : plain.toBuilder().setText(plain.getText() + "; " + cause.getMessage()).build();
    }

    /**
     * Adds the keys that wait for the oldest messages. A key whose record cannot be read stays
     * without its name.
     */
    void addBlockedKeys(
            GroupReport report, GroupPartition.Builder figures, long deadlineMs, Runnable then) {
        for (BlockedLane lane : report.blockedLanes(NAMED_KEYS)) {
            long sinceMs = controller.machine().toWall(lane.sinceMs());
            figures.addBlockedKeys(
                    BlockedKey.newBuilder()
                            .setOffset(lane.first())
                            .setBehind(lane.behind())
                            .setSinceMs(sinceMs)
                            .setStuckSinceMs(stuckSinceMs(fateOf(lane.first()), sinceMs))
                            .setState(stateOf(lane.first())));
        }
        nameKeys(figures, 0, deadlineMs, then);
    }

    /** In a backlog all keys wait long, although their first messages keep changing. */
    private long stuckSinceMs(@Nullable OffsetFate first, long waitingSinceMs) {
        if (first instanceof OffsetFate.Waiting due
                && due.attempts() == 0
                && due.notBeforeMs() == 0) {
            return 0;
        }
        return first instanceof OffsetFate.InFlight flight && flight.attempt() == 1
                ? Math.max(waitingSinceMs, controller.machine().toWall(flight.sinceMs()))
                : waitingSinceMs;
    }

    private void nameKeys(
            GroupPartition.Builder figures, int index, long deadlineMs, Runnable then) {
        if (index == figures.getBlockedKeysCount()) {
            then.run();
            return;
        }
        BlockedKey.Builder key = figures.getBlockedKeysBuilder(index);
        ReadablePartition partition = controller.partition();
        Consumer<Consumer<String>> lookup =
                name ->
                        RecordLookup.find(
                                partition,
                                key.getOffset(),
                                found -> name.accept(found.key()),
                                _ -> name.accept(""));
        Consumer<String> named =
                name -> {
                    key.setKey(name);
                    nameKeys(figures, index + 1, deadlineMs, then);
                };
        if (!partition.isTiered(key.getOffset())) {
            lookup.accept(named);
        } else if (deadlineMs == ReadRules.AT_ONCE) {
            named.accept("");
        } else {
            new ReadRules(partition).ask(deadlineMs, "", lookup, named);
        }
    }

    private @Nullable OffsetFate fateOf(long offset) {
        return controller.isLeading() ? controller.machine().explain(group.id(), offset) : null;
    }

    private Instant time(long machineMs) {
        return Instant.ofEpochMilli(controller.machine().toWall(machineMs));
    }

    private String stateOf(long offset) {
        OffsetFate fate = fateOf(offset);
        return fate == null ? "" : describe(fate, group, controller.partition(), offset).getText();
    }

    private ExplainResponse describe(
            OffsetFate fate, GroupInfo group, ReadablePartition partition, long offset) {
        IntentTable intents = partition.intents();
        return switch (fate) {
            case OffsetFate.Undecided _ -> undecided(intents.undecidedAt(offset));
            case OffsetFate.AheadOfHead _ when intents.undecidedAt(offset) != null ->
                    undecided(intents.undecidedAt(offset));
            case OffsetFate.AheadOfHead _, OffsetFate.Finished _ when intents.isDropped(offset) ->
                    answer("FINISHED", "its transaction was rolled back, so it is never delivered");
            case OffsetFate.BehindKey behind -> behindKey(behind);
            case OffsetFate.Delayed delayed ->
                    answer(
                            "DELAYED",
                            "its publisher has delayed it until "
                                    + Instant.ofEpochMilli(delayed.dueMs()));
            case OffsetFate.Waiting due when isPostponed(offset) && due.notBeforeMs() > 0 ->
                    answer(
                            "WAITING",
                            "a handler has postponed it; it comes again at "
                                    + time(due.notBeforeMs())
                                    + ", after "
                                    + Plural.of(due.attempts(), "failed attempt")
                                    + (due.paused() ? "; the group is paused" : ""));
            case OffsetFate.Waiting due when due.attempts() == 0 ->
                    answer(
                            "WAITING",
                            due.paused()
                                    ? "is due, but the group is paused"
                                    : group.spec().mirror()
                                            ? "is not finished at the mirror's source"
                                            : "is due, and waits for a member");
            case OffsetFate.LockedBy lock ->
                    answer(
                            "LOCKED",
                            "its ack is part of transaction "
                                    + TransactionIds.text(lock.transaction())
                                    + ", which has not ended",
                            lock.transaction());
            case OffsetFate.BelowFirstOffset below ->
                    answer(
                            "REMOVED",
                            "retention has removed it; the first offset still there is "
                                    + below.firstOffset());
            case OffsetFate.AheadOfHead ahead -> ahead(ahead, offset);
            case OffsetFate.InFlight flight ->
                    answer(
                            "IN_FLIGHT",
                            "member "
                                    + flight.member()
                                    + " holds it since "
                                    + time(flight.sinceMs())
                                    + ", attempt "
                                    + flight.attempt());
            case OffsetFate.Waiting waiting ->
                    answer(
                            "WAITING",
                            "waits for redelivery after "
                                    + Plural.of(waiting.attempts(), "attempt")
                                    + (waiting.notBeforeMs() > 0
                                            ? ", not before " + time(waiting.notBeforeMs())
                                            : "")
                                    + (waiting.paused() ? "; the group is paused" : ""));
            case OffsetFate.DeadLettering letter ->
                    answer(
                            "DEAD_LETTERING",
                            "given up after "
                                    + Plural.of(letter.attempts(), "attempt")
                                    + " ("
                                    + letter.cause()
                                    + "); its copy is not confirmed yet");
            case OffsetFate.Finished _ ->
                    answer(
                            "FINISHED",
                            "the group is done with it, usually through an ack. It does not record"
                                    + " whether the message was acked, rejected, dead-lettered,"
                                    + " cancelled, or not meant for consumers"
                                    + (LetterStreams.target(partition.metadata(), group) == null
                                                    || group.name().name().isOwned()
                                            ? ""
                                            : "; see hadron dlq show " + group.name()));
        };
    }

    private ExplainResponse behindKey(OffsetFate.BehindKey behind) {
        String text = "waits since " + time(behind.sinceMs()) + " for offset " + behind.first();
        return answer("BEHIND_KEY", text).toBuilder().setBlockedBy(behind.first()).build();
    }

    private ExplainResponse ahead(OffsetFate.AheadOfHead ahead, long offset) {
        ReadablePartition partition = controller.partition();
        String reason = ahead.paused() ? "PAUSED" : "AHEAD";
        long end = partition.log().committedEnd();
        if (offset >= end) {
            return answer(reason, "no record has this offset yet: the partition ends at " + end);
        }
        long transaction = obstacle(group, partition.intents(), ahead.head(), offset);
        return answer(
                reason,
                "not handed out yet: the group's head is "
                        + ahead.head()
                        + ", "
                        + recordsBetween(partition, ahead.head(), offset)
                        + " before it"
                        + (transaction == 0
                                ? ""
                                : "; the group waits for transaction "
                                        + TransactionIds.text(transaction))
                        + (ahead.paused() ? "; the group is paused" : "")
                        + (lacksMember() ? "; no consumer is connected" : ""),
                transaction);
    }

    private boolean lacksMember() {
        GroupStatus status = controller.machine().status(group.id());
        return status != null && status.members().isEmpty() && !group.spec().mirror();
    }

    private static ExplainResponse undecided(@Nullable Intent intent) {
        return answer(
                "UNDECIDED",
                "it is delivered if "
                        + (intent == null
                                ? "its transaction"
                                : "transaction " + TransactionIds.text(intent.transaction()))
                        + " commits",
                intent == null ? 0 : intent.transaction());
    }

    private static String recordsBetween(ReadablePartition partition, long from, long to) {
        if (partition.isTiered(from)) {
            OptionalLong all = partition.visible().knownHiddenFrom(from);
            OptionalLong later = partition.visible().knownHiddenFrom(to);
            return all.isEmpty() || later.isEmpty()
                    ? "at most " + Plural.of(to - from, "record")
                    : Plural.of(to - from - all.getAsLong() + later.getAsLong(), "record");
        }
        return (from < partition.visible().compactedTo() ? "at most " : "")
                + Plural.of(partition.visible().recordsBetween(from, to), "record");
    }

    /** Returns the open transaction that keeps an ordered group from reaching the offset, or 0. */
    private static long obstacle(GroupInfo group, IntentTable intents, long head, long offset) {
        boolean strict =
                group.spec().delivery().maxInFlight() == 1
                        && group.spec().ordering() == Ordering.NONE;
        Intent intent = intents.undecidedFrom(strict ? head - 1 : head);
        boolean waits = strict || group.spec().openTransactions() == OpenTransactions.WAIT;
        return waits && intent != null && intent.from() < offset ? intent.transaction() : 0;
    }

    private static ExplainResponse answer(String reason, String text) {
        return answer(reason, text, 0);
    }

    private static ExplainResponse answer(String reason, String text, long transaction) {
        return ExplainResponse.newBuilder()
                .setReason(reason)
                .setText(text)
                .setTransaction(transaction)
                .build();
    }
}
