package io.hadron.client.internal.consume;

import io.hadron.client.HadronException;
import io.hadron.proto.batch.BatchCodec;
import io.hadron.proto.batch.BatchFormatException;
import io.hadron.proto.batch.BatchProblem;
import io.hadron.proto.batch.Origins;
import io.hadron.proto.batch.RecordView;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The batches that one frame brought to a reader. Decoded under the lock of the {@link ReadInbox}.
 */
final class ReadPush {
    /** The shortage of a batch that will never fit. */
    static final long TOO_LARGE = Long.MAX_VALUE;

    /**
     * The size of a batch is known only after decompression, so one batch at a time is not paid
     * for.
     */
    private static final Object UNPAID = new Object();

    private final ReadSession session;
    private final Deque<HeldBatch> batches;
    private final long committedEnd;
    private final Origins origins;
    private final int bytes;
    private final ReadAccount.@Nullable Loan loan;
    private long nextOffset;
    private long shortage;
    private @Nullable HadronException failure;
    private @Nullable RecordView next;

    ReadPush(
            ReadSession session,
            io.hadron.proto.wire.ReadPush header,
            List<HeldBatch> batches,
            int bytes,
            ReadAccount.@Nullable Loan loan) {
        this.session = session;
        this.nextOffset = header.getOffset();
        this.committedEnd = header.getCommittedEnd();
        this.origins = Origins.decode(header.getOrigins().asReadOnlyByteBuffer());
        this.batches = new ArrayDeque<>(batches);
        this.bytes = bytes;
        this.loan = loan;
    }

    /** Stands for a push that was dropped for lack of memory. */
    static ReadPush refused(ReadSession session, long neededBytes) {
        var header = io.hadron.proto.wire.ReadPush.newBuilder().setOffset(-1).setCommittedEnd(-1);
        ReadPush push = new ReadPush(session, header.build(), List.of(), 0, null);
        push.shortage = neededBytes;
        return push;
    }

    /** Stands for batches that the node cannot read. */
    static ReadPush failed(ReadSession session, HadronException why) {
        ReadPush push = refused(session, 0);
        push.failure = why;
        return push;
    }

    @Nullable HadronException failure() {
        return failure;
    }

    /** Returns the memory without which the next batch cannot be read; 0 = none is missing. */
    long shortage() {
        return shortage;
    }

    void release() {
        if (loan != null) {
            loan.release();
        }
    }

    ReadSession session() {
        return session;
    }

    long committedEnd() {
        return committedEnd;
    }

    long originAt(long offset) {
        return origins.at(offset);
    }

    int bytes() {
        return bytes;
    }

    /** Returns the first offset that was not passed yet. */
    long nextOffset() {
        return nextOffset;
    }

    /** Returns the next record without removing it; null after the last one. */
    @Nullable RecordView peek(BatchCodec codec) {
        while (next == null && !batches.isEmpty()) {
            HeldBatch batch = batches.getFirst();
            if (loan != null && batch.isPacked() && !unpack(batch, loan)) {
                return null;
            }
            next = batch.recordFrom(nextOffset, codec);
            if (next == null) {
                nextOffset = Math.max(nextOffset, batches.removeFirst().lastOffset() + 1);
            }
        }
        return next;
    }

    private boolean unpack(HeldBatch batch, ReadAccount.Loan payer) {
        synchronized (UNPAID) {
            // A codec that stays open would keep native memory for each reader.
            try (BatchCodec codec = new BatchCodec()) {
                long needed =
                        (long) bytes
                                + batch.unpack(nextOffset, codec, payer.largestUnpacked(bytes));
                shortage = payer.covers(needed) ? 0 : needed;
            } catch (BatchFormatException e) {
                if (e.problem() != BatchProblem.UNCOMPRESSED_TOO_LARGE) {
                    throw e;
                }
                shortage = TOO_LARGE;
            }
        }
        return shortage == 0;
    }

    /** Removes and returns the record that {@link #peek} returns. */
    ReceivedMessage take(BatchCodec codec) {
        RecordView record = peek(codec);
        if (record == null) {
            throw new IllegalStateException("no record is left");
        }
        HeldBatch batch = batches.getFirst();
        List<String> names = session.streamNames();
        String addressee = names.isEmpty() ? null : batch.addresseeOf(record, names);
        long origin = originAt(record.offset());
        ReceivedMessage message =
                addressee == null
                        ? new ReceivedMessage(session.source(), batch.leaderEpoch(), origin, record)
                        : new AddressedMessage(
                                session.source(), batch.leaderEpoch(), origin, record, addressee);
        nextOffset = message.offset() + 1;
        next = null;
        return message;
    }
}
