package io.hadron.operations.page;

import io.hadron.client.Fault;
import io.hadron.client.HadronException;
import io.hadron.client.Message;
import io.hadron.client.StartAt;
import io.hadron.operations.data.RecordCopy;
import io.hadron.operations.data.RecordFilter;
import io.hadron.proto.ErrorCode;
import org.jspecify.annotations.Nullable;

/**
 * The records that a caller wants.
 *
 * @param partition null = all
 * @param from counts only without a cursor
 * @param previewBytes the length to which contents are cut, or {@link RecordCopy#WHOLE}
 */
public record Selection(
        String stream,
        @Nullable Integer partition,
        StartAt from,
        @Nullable Cursor cursor,
        RecordFilter filter,
        int previewBytes) {
    private static final int MOST_RECORD_BYTES = 8 << 20;

    /** Returns the record as it is shown, or a stand-in if it is too large. */
    Message limited(Message stored) {
        Message message = filter.shown(stored);
        boolean fits = RecordCopy.contentBytes(message, previewBytes) <= MOST_RECORD_BYTES;
        return fits ? message : RecordCopy.tooLarge(stream, message.partition(), message.offset());
    }

    /** Only a preview may show a stand-in. Other callers would take it for the record. */
    boolean refuses(Message message) {
        return previewBytes == RecordCopy.WHOLE
                && message instanceof RecordCopy copy
                && copy.isTooLarge();
    }

    HadronException refusal(Message message) {
        return HadronException.of(
                Fault.of(
                                ErrorCode.RECORD_TOO_LARGE,
                                "the record "
                                        + stream
                                        + "/"
                                        + message.partition()
                                        + "/"
                                        + message.offset()
                                        + ", or its batch, is larger than 8 MiB")
                        .withAdvice(
                                "Read it with the command line or the Java client. With preview=1024, reading goes on past it."));
    }
}
