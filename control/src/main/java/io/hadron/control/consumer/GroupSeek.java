package io.hadron.control.consumer;

import io.hadron.control.session.Failures;
import io.hadron.control.session.Reply;
import io.hadron.control.stream.ReadablePartition;
import io.hadron.core.consumer.GroupReport;
import io.hadron.core.consumer.model.ConsumerInput;
import io.hadron.core.consumer.model.ConsumerLimits;
import io.hadron.core.consumer.model.ScreenedRecord;
import io.hadron.core.model.ObjectId;
import io.hadron.core.partition.Intent;
import io.hadron.core.partition.IntentTable;
import io.hadron.proto.ErrorCode;
import io.hadron.proto.FailureCause;
import io.hadron.proto.wire.DelayedResponse;
import io.hadron.proto.wire.Failure;
import io.hadron.proto.wire.SeekReport;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/**
 * One seek of a group on one partition. A seek forward first searches the skipped records for
 * delays, so that the group can keep those messages. A long search takes several requests, and the
 * group moves only with the last one. Shard thread only.
 */
public final class GroupSeek {
    /** The time that one request spends on the search. */
    private static final long SEARCH_MS = 2_000;

    /** The time for which an unfinished search waits for the next request. */
    private static final long PAUSE_MS = 60_000;

    private static final long BUSY_RETRY_MS = 50;
    private static final int BUSY_RETRIES = 20;

    /**
     * An unfinished search. It holds while the group has only moved forward in the same log.
     *
     * @param history the terms of both logs, and the group's epoch
     */
    record Paused(
            List<Long> history,
            long searched,
            List<ScreenedRecord> ahead,
            long damaged,
            long undecided,
            long endMs) {}

    private final ConsumerController controller;
    private final ObjectId group;
    private final boolean keepsDelayed;
    private final Reply<SeekReport> reply;
    private final List<ScreenedRecord> ahead = new ArrayList<>();
    private final DelayedMessages delays;
    private long target;
    private long deadlineMs;
    private List<Long> history = List.of();
    private long damaged;
    private long damageStep = 1;
    private int busyReads;

    /** Records that the search has passed while their transactions were open. */
    private long passedUndecided;

    public GroupSeek(
            ConsumerController controller,
            ObjectId group,
            boolean keepsDelayed,
            Reply<SeekReport> reply) {
        this.controller = controller;
        this.group = group;
        this.keepsDelayed = keepsDelayed;
        this.reply = reply;
        this.delays = new DelayedMessages(controller, group);
    }

    /** Moves the group, and reports when that is durable. */
    public void to(long offset) {
        target = offset;
        deadlineMs = controller.leader().nowMs() + SEARCH_MS;
        GroupReport report = GroupOperations.report(controller, group, reply);
        if (report == null) {
            return;
        }
        history = history(report);
        Paused paused = controller.pausedSeeks.remove(group);
        if (paused == null || !paused.history.equals(history) || paused.searched > target) {
            search(0);
            return;
        }
        ahead.addAll(paused.ahead);
        damaged = paused.damaged;
        passedUndecided = paused.undecided;
        search(paused.searched);
    }

    private List<Long> history(GroupReport report) {
        return List.of(
                controller.partition().log().term(), controller.log().term(), report.epoch());
    }

    private void search(long searched) {
        GroupReport report = GroupOperations.report(controller, group, reply);
        if (report == null) {
            return;
        }
        long from = delays.nextUnread(report, searched);
        boolean late = controller.leader().nowMs() >= deadlineMs;
        boolean full = report.delayedCount() + ahead.size() >= ConsumerLimits.FREE_DELAYED;
        if (from >= target
                || target > controller.partition().log().committedEnd()
                || (!keepsDelayed && (late || full))) {
            move(from);
        } else if (full && !ahead.isEmpty()) {
            reply.fail(
                    refusal(
                                    ErrorCode.INVALID_REQUEST,
                                    "it cannot keep more than "
                                            + ConsumerLimits.FREE_DELAYED
                                            + " delayed messages",
                                    "Choose an earlier position")
                            .build());
        } else if (late) {
            pause(report, from);
        } else {
            delays.list(from, Reply.of(this::found, failure -> unreadable(from, failure)));
        }
    }

    /** Keeps the results so far for the next request. */
    private void remember(GroupReport report, long searched) {
        Map<ObjectId, Paused> all = controller.pausedSeeks;
        long endMs = controller.leader().nowMs() + PAUSE_MS;
        all.put(
                group,
                new Paused(
                        history,
                        searched,
                        ahead,
                        damaged,
                        undecided(report.head(), searched),
                        endMs));
        controller
                .partition()
                .shard()
                .schedule(PAUSE_MS, () -> all.values().removeIf(each -> each.endMs <= endMs));
    }

    private void pause(GroupReport report, long searched) {
        remember(report, searched);
        reply.fail(
                refusal(
                                ErrorCode.LIMIT_EXCEEDED,
                                "the search for delayed messages has reached offset "
                                        + searched
                                        + " of "
                                        + target,
                                "Repeat the seek to continue")
                        .setCause(FailureCause.SEEK_UNFINISHED.name())
                        .build());
    }

    private Failure.Builder refusal(ErrorCode code, String cause, String advice) {
        return Failures.builder(
                        code,
                        "the group has not moved on "
                                + controller.partition().place()
                                + ": "
                                + cause)
                .setAdvice(advice + ", or skip the delayed messages with --drop-delayed.");
    }

    private void found(DelayedResponse page) {
        damageStep = 1;
        busyReads = 0;
        for (int i = 0; i < page.getOffsetsCount() && page.getOffsets(i) < target; i++) {
            ahead.add(
                    new ScreenedRecord(
                            page.getOffsets(i), ScreenedRecord.NO_LANE, page.getDueMs(i)));
        }
        controller.partition().shard().execute(() -> search(page.getNext()));
    }

    /**
     * A seek is the way past a damaged batch, so damage must not stop it. The end of the damage is
     * unknown, so the steps over it double.
     */
    private void unreadable(long from, Failure failure) {
        if (Failures.isOfTier(failure)) {
            unreadableInTier(from, failure);
        } else if (ErrorCode.of(failure.getCode()) == ErrorCode.STORAGE_DAMAGED) {
            long next = Math.min(target, from + damageStep);
            damaged += next - from;
            damageStep *= 2;
            controller.partition().shard().execute(() -> search(next));
        } else if (failure.getCode() == ErrorCode.OVERLOADED.number()
                && busyReads++ < BUSY_RETRIES) {
            // A moment without buffers must not cost the whole search.
            controller.partition().shard().schedule(BUSY_RETRY_MS, () -> search(from));
        } else {
            reply.fail(failure);
        }
    }

    /** The bucket or the file may come back, so their delayed messages are not lost yet. */
    private void unreadableInTier(long from, Failure failure) {
        if (!keepsDelayed) {
            move(from);
            return;
        }
        GroupReport report = GroupOperations.report(controller, group, reply);
        if (report != null) {
            remember(report, from);
            reply.fail(
                    failure.toBuilder()
                            .setMessage(
                                    "the group has not moved, because its delayed messages cannot be searched: "
                                            + failure.getMessage())
                            .setAdvice(
                                    failure.getAdvice()
                                            + " Or skip the delayed messages with --drop-delayed.")
                            .build());
        }
    }

    private long undecided(long from, long to) {
        IntentTable intents = controller.partition().intents();
        long count = 0;
        for (Intent intent = intents.undecidedFrom(from);
                intent != null && intent.from() < to;
                intent = intents.undecidedFrom(intent.to())) {
            count += Math.max(0, Math.min(to, intent.to()) - Math.max(from, intent.from()));
        }
        return Math.max(count, passedUndecided);
    }

    private void move(long searched) {
        GroupReport report = GroupOperations.report(controller, group, reply);
        if (report == null) {
            return;
        }
        ReadablePartition partition = controller.partition();
        long head = report.head();
        ahead.removeIf(record -> !report.isUnscreened(record.offset()));
        GroupReport.Before before = report.before(target);
        long delayed = before.delayed() + ahead.size();
        SeekReport result =
                SeekReport.newBuilder()
                        .setPartition(partition.place().index())
                        .setKeptDelayed(keepsDelayed ? delayed : 0)
                        .setDroppedDelayed(keepsDelayed ? 0 : delayed)
                        .setUnfinished(
                                before.unfinished()
                                        - ahead.stream()
                                                .filter(record -> record.offset() < head)
                                                .count())
                        .setUndecided(before.undecided() + undecided(head, target))
                        .setLocked(report.lockedCount())
                        .setUnread(
                                damaged + Math.max(0, target - delays.nextUnread(report, searched)))
                        .build();
        GroupOperations.change(
                controller,
                new ConsumerInput.Seek(group, target, keepsDelayed, ahead),
                Reply.of(_ -> reply.answer(result), reply::fail));
    }
}
