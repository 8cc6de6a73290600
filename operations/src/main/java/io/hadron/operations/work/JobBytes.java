package io.hadron.operations.work;

import io.hadron.client.Event;
import io.hadron.operations.FailureKind;
import io.hadron.operations.OperationFailure;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import org.jspecify.annotations.Nullable;

/**
 * The frame of the records of a job: a version byte, then fields in the forms of {@code
 * DataOutput}.
 */
final class JobBytes {
    private static final int VERSION = 1;
    private static final int LONGEST_TEXT = 4_000;

    interface Writing {
        void to(DataOutputStream out) throws IOException;
    }

    interface Reading<T> {
        T from(DataInputStream in) throws IOException;
    }

    private JobBytes() {}

    static Event event(Writing fields) {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        bytes.write(VERSION);
        try {
            fields.to(new DataOutputStream(bytes));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return Event.record(null, bytes.toByteArray());
    }

    static <T> T read(byte @Nullable [] record, Reading<T> fields) {
        if (record == null || record.length == 0 || record[0] != VERSION) {
            throw unreadable(null);
        }
        try {
            return fields.from(
                    new DataInputStream(new ByteArrayInputStream(record, 1, record.length - 1)));
        } catch (IOException | IllegalArgumentException e) {
            throw unreadable(e);
        }
    }

    static String shortened(String text) {
        return text.length() <= LONGEST_TEXT ? text : text.substring(0, LONGEST_TEXT) + "...";
    }

    private static OperationFailure unreadable(@Nullable Exception cause) {
        return new OperationFailure(
                FailureKind.FAILED,
                "a record of the job has a format that this version does not know",
                "upgrade this program",
                cause);
    }
}
