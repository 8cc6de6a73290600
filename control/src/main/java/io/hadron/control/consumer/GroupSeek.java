package io.hadron.control.consumer;

import io.hadron.control.session.Reply;
import io.hadron.control.stream.StreamController;
import io.hadron.core.consumer.ConsumerInput;
import io.hadron.core.consumer.ConsumerLimits;
import io.hadron.core.consumer.GroupReport;
import io.hadron.core.consumer.ScreenedRecord;
import io.hadron.core.model.ObjectId;
import io.hadron.core.partition.Intent;
import io.hadron.proto.ErrorCode;
import io.hadron.proto.wire.DelayedResponse;
import io.hadron.proto.wire.Failure;
import io.hadron.proto.wire.SeekReport;
import java.util.ArrayList;
import java.util.List;

/**
 * One seek of a group on one partition. A seek forward first searches the skipped records for
 * delays, so that the group can keep those messages. Shard thread only.
 */
public final class GroupSeek {
    /** A backlog may be too large to read. The report names the offsets that were not searched. */
    private static final long SEARCH_MS = 2_000;

    private final ConsumerController controller;
    private final ObjectId group;
    private final boolean keepsDelayed;
    private final Reply<SeekReport> reply;
    private final List<ScreenedRecord> ahead = new ArrayList<>();
    private final DelayedMessages delays;
    private long target;
    private long deadlineMs;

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
        search(0);
    }

    private void search(long searched) {
        GroupReport report = GroupOperations.report(controller, group, reply);
        if (report == null) {
            return;
        }
        long from = delays.nextUnread(report, searched);
        if (from >= target
                || target > controller.partition().log().committedEnd()
                || controller.leader().nowMs() >= deadlineMs
                || report.delayedCount() + ahead.size() >= ConsumerLimits.FREE_DELAYED) {
            move(from);
            return;
        }
        delays.list(from, Reply.of(this::found, failure -> unreadable(from, failure)));
    }

    private void found(DelayedResponse page) {
        for (int i = 0; i < page.getOffsetsCount() && page.getOffsets(i) < target; i++) {
            ahead.add(
                    new ScreenedRecord(
                            page.getOffsets(i), ScreenedRecord.NO_LANE, page.getDueMs(i)));
        }
        controller.partition().shard().execute(() -> search(page.getNext()));
    }

    /** A seek is the way past a damaged batch, so damage must not stop it. */
    private void unreadable(long from, Failure failure) {
        if (ErrorCode.of(failure.getCode()) == ErrorCode.STORAGE_DAMAGED) {
            move(from);
        } else {
            reply.fail(failure);
        }
    }

    private void move(long searched) {
        GroupReport report = GroupOperations.report(controller, group, reply);
        if (report == null) {
            return;
        }
        StreamController partition = controller.partition();
        long head = report.head();
        ahead.removeIf(record -> !report.isUnscreened(record.offset()));
        GroupReport.Before before = report.before(target);
        long undecided = before.undecided();
        for (Intent intent = partition.intents().undecidedFrom(head);
                intent != null && intent.from() < target;
                intent = partition.intents().undecidedFrom(intent.to())) {
            undecided += Math.max(0, Math.min(target, intent.to()) - Math.max(head, intent.from()));
        }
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
                        .setUndecided(undecided)
                        .setLocked(report.lockedCount())
                        .setUnread(Math.max(0, target - delays.nextUnread(report, searched)))
                        .build();
        GroupOperations.change(
                controller,
                new ConsumerInput.Seek(group, target, keepsDelayed, ahead),
                Reply.of(_ -> reply.answer(result), reply::fail));
    }
}
