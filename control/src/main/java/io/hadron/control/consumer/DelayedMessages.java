package io.hadron.control.consumer;

import io.hadron.control.session.Failures;
import io.hadron.control.session.Reply;
import io.hadron.control.shard.StoredBatch;
import io.hadron.control.stream.BatchRecords;
import io.hadron.control.stream.PartitionTier;
import io.hadron.control.stream.ReadablePartition;
import io.hadron.core.consumer.GroupReport;
import io.hadron.core.consumer.model.ConsumerInput;
import io.hadron.core.consumer.model.ScreenedRecord;
import io.hadron.core.model.ObjectId;
import io.hadron.core.model.SchemaObject;
import io.hadron.core.partition.IntentTable;
import io.hadron.proto.ErrorCode;
import io.hadron.proto.batch.BatchReader;
import io.hadron.proto.batch.BatchView;
import io.hadron.proto.wire.DelayedResponse;
import java.util.List;

/**
 * Lists and cancels the delayed messages of a group. The group knows the ones that it has screened;
 * the others are read from the log. Shard thread only.
 */
public record DelayedMessages(ConsumerController controller, ObjectId group) {
    private static final int PAGE = 10_000;

    /**
     * Reports the next delayed messages from an offset on. The page may be empty although more
     * follow.
     */
    public void list(long from, Reply<DelayedResponse> reply) {
        GroupReport report = GroupOperations.report(controller, group, reply);
        if (report == null) {
            return;
        }
        ReadablePartition partition = controller.partition();
        DelayedResponse.Builder page =
                DelayedResponse.newBuilder().setCommittedEnd(partition.log().committedEnd());
        long unread = nextUnread(report, from);
        if (from < unread) {
            List<ScreenedRecord> found =
                    report.delayed(from, PAGE).stream()
                            .filter(record -> record.offset() < unread)
                            .toList();
            found.forEach(record -> page.addOffsets(record.offset()).addDueMs(record.dueMs()));
            reply.answer(
                    page.setNext(found.size() == PAGE ? found.getLast().offset() + 1 : unread)
                            .build());
            return;
        }
        PartitionTier tier = partition.tier();
        if (tier == null || !partition.isTiered(from)) {
            read(from, report, page, reply);
            return;
        }
        // The catalogs know the pieces with delays, so the others are never downloaded.
        tier.nextWithDelays(
                from,
                Reply.of(
                        next -> {
                            if (next > from) {
                                reply.answer(page.setNext(next).build());
                            } else {
                                read(from, report, page, reply);
                            }
                        },
                        reply::fail));
    }

    private void read(
            long from,
            GroupReport report,
            DelayedResponse.Builder page,
            Reply<DelayedResponse> reply) {
        ReadablePartition partition = controller.partition();
        RecordLookup.read(
                partition,
                from,
                partition.log().sizes().messageBytes(),
                batches -> {
                    page.setNext(Math.max(from, partition.firstOffset()));
                    batches.forEach(batch -> addAhead(page, batch, report));
                    reply.answer(page.build());
                },
                reply::fail);
    }

    /** Returns the next offset whose delay must be read from the log. */
    long nextUnread(GroupReport report, long from) {
        return mayBeCopied(controller.partition())
                ? report.nextUnscreened(from)
                : Math.max(from, report.head());
    }

    /** Copied progress lacks the delays of the messages below its head. */
    static boolean mayBeCopied(ReadablePartition partition) {
        SchemaObject.StreamInfo stream = partition.metadata().stream(partition.place().stream());
        return stream != null && (stream.spec().isMirror() || stream.copy().promotedFrom() != null);
    }

    private void addAhead(DelayedResponse.Builder page, StoredBatch batch, GroupReport report) {
        // The page is full, or ends within an earlier batch.
        if (page.getOffsetsCount() >= PAGE || page.getNext() < batch.baseOffset()) {
            return;
        }
        BatchView view = BatchRecords.view(batch);
        long end = batch.lastOffset() + 1;
        if (view.hasDelays() && BatchRecords.count(batch) > 0 && isVisible(batch.baseOffset())) {
            end = Math.min(end, page.getNext() + PAGE);
            BatchReader records = BatchRecords.open(view, page.getNext(), end);
            while (records.next()) {
                long offset = records.record().offset();
                long dueMs = KeyAndDelayReader.dueMs(view, records.record());
                if (dueMs > controller.leader().wallMs()
                        && (report.isUnscreened(offset) || report.isDelayed(offset))) {
                    page.addOffsets(offset).addDueMs(dueMs);
                }
            }
        }
        page.setNext(end);
    }

    private boolean isVisible(long offset) {
        IntentTable intents = controller.partition().intents();
        return intents.undecidedAt(offset) == null && !intents.isDropped(offset);
    }

    public void cancel(long offset, Reply<DelayedResponse> reply) {
        RecordLookup.find(
                controller.partition(),
                offset,
                found -> {
                    if (found.dueMs() > 0 && isVisible(offset)) {
                        GroupOperations.change(
                                controller,
                                new ConsumerInput.CancelDelayed(
                                        group,
                                        offset,
                                        found.dueMs() > controller.leader().wallMs()
                                                ? found.dueMs()
                                                : 0),
                                Reply.of(
                                        _ -> reply.answer(DelayedResponse.getDefaultInstance()),
                                        reply::fail));
                    } else {
                        reply.fail(
                                Failures.of(
                                        ErrorCode.NOT_DELAYED,
                                        controller.partition().place()
                                                + " has no delayed record at offset "
                                                + offset));
                    }
                },
                reply::fail);
    }
}
