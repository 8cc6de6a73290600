package io.hadron.control.transaction;

import io.hadron.control.session.Failures;
import io.hadron.proto.ErrorCode;
import io.hadron.proto.TransactionLimits;
import io.hadron.proto.wire.Failure;
import io.hadron.proto.wire.Settlement;
import io.hadron.proto.wire.TxAck;
import org.jspecify.annotations.Nullable;

/** Adds up the requests of one transaction, and checks them against the limits. */
final class TransactionSize {
    /** Keeps an ack within one message between nodes. */
    private static final int ACK_BYTES = 128 << 10;

    private long records;
    private long acks;
    private long bytes;
    private long statements;

    /**
     * Adds a request. Returns the refusal if the transaction is now beyond a limit, otherwise null.
     */
    @Nullable Failure add(TransactionCall call, int participants) {
        for (TransactionCall.CheckedBatch batch : call.batches()) {
            records += batch.info().count();
            bytes += batch.info().sizeBytes();
        }
        for (TxAck ack : call.header().getAcksList()) {
            Settlement messages = ack.getMessages();
            if (messages.getSerializedSize() > ACK_BYTES) {
                return beyond(ACK_BYTES, "bytes in one ack");
            }
            for (int i = 1; i < messages.getRangesCount(); i += 2) {
                acks += Math.clamp(messages.getRanges(i), 0, Integer.MAX_VALUE);
            }
        }
        statements += call.batches().size() + call.header().getAcksCount();
        if (records + acks > TransactionLimits.MESSAGES) {
            return beyond(TransactionLimits.MESSAGES, "records and acks");
        }
        if (bytes > TransactionLimits.BYTES) {
            return beyond(TransactionLimits.BYTES, "bytes");
        }
        if (statements > TransactionLimits.STATEMENTS) {
            return beyond(TransactionLimits.STATEMENTS, "statements");
        }
        return participants > TransactionLimits.PARTICIPANTS
                ? beyond(TransactionLimits.PARTICIPANTS, "partitions")
                : null;
    }

    private static Failure beyond(long limit, String unit) {
        return Failures.of(
                ErrorCode.TRANSACTION_TOO_LARGE, "a transaction has at most " + limit + " " + unit);
    }

    long records() {
        return records;
    }

    long acks() {
        return acks;
    }

    long bytes() {
        return bytes;
    }
}
