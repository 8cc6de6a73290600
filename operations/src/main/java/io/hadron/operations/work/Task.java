package io.hadron.operations.work;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.hadron.client.Event;
import io.hadron.client.Message;
import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;

/**
 * A message of the stream {@code tasks} or {@code parked}. Its arrays must not change.
 *
 * @param kind the step that handles the task, such as {@code plan} or {@code read}
 * @param id the name in the status
 * @param data the input, which only the handler understands
 * @param checkpoint the position after the last committed turn; empty at first
 * @param failures the failed turns in a row
 * @param lostLeases the leases that earlier messages of this task have lost in a row
 * @param error the cause of the last failure, without secrets; empty after a success
 */
@SuppressWarnings("ArrayRecordComponent") // a copy for each turn would be waste
public record Task(
        String kind,
        String id,
        byte[] data,
        byte[] checkpoint,
        int failures,
        int lostLeases,
        String error) {
    private static final byte VERSION = 1;
    private static final int SHOWN_BYTES = 200;

    /** A task that has had no turn. */
    public static Task of(String kind, String id, byte[] data) {
        return new Task(kind, id, data, new byte[0], 0, 0, "");
    }

    /** The task after a successful turn. */
    public Task at(byte[] next) {
        return new Task(kind, id, data, next, 0, 0, "");
    }

    /** The task after a failed turn. */
    public Task failed(String cause) {
        return new Task(kind, id, data, checkpoint, Math.max(failures, failures + 1), 0, cause);
    }

    public Task withLostLeases(int count) {
        return new Task(kind, id, data, checkpoint, failures, count, error);
    }

    /** The checkpoint for people: the text itself if it is short, else its size. */
    public String checkpointText() {
        if (checkpoint.length <= SHOWN_BYTES) {
            String text = new String(checkpoint, UTF_8);
            if (text.chars().noneMatch(c -> Character.isISOControl(c) || c == 0xfffd)) {
                return text;
            }
        }
        return "(" + checkpoint.length + " bytes)";
    }

    public Event event() {
        return Event.record(null, encode());
    }

    /** A version byte, the two counts, and five fields that each follow their length. */
    public byte[] encode() {
        byte[][] fields = {
            kind.getBytes(UTF_8), id.getBytes(UTF_8), data, checkpoint, error.getBytes(UTF_8)
        };
        int size = 1 + 2 * Integer.BYTES;
        for (byte[] field : fields) {
            size += Integer.BYTES + field.length;
        }
        ByteBuffer out = ByteBuffer.allocate(size).put(VERSION).putInt(failures).putInt(lostLeases);
        for (byte[] field : fields) {
            out.putInt(field.length).put(field);
        }
        return out.array();
    }

    /** As {@link #decode(byte[])}, for the value of a message. */
    public static Task decode(Message message) {
        byte[] value = message.value();
        return decode(value == null ? new byte[0] : value);
    }

    /** Throws {@link IllegalArgumentException} unless the bytes are a task of a known version. */
    public static Task decode(byte[] bytes) {
        ByteBuffer in = ByteBuffer.wrap(bytes);
        try {
            byte version = in.get();
            if (version != VERSION) {
                throw new IllegalArgumentException(
                        "The record is no task, or has the newer format "
                                + version
                                + ". Upgrade this program.");
            }
            int failures = in.getInt();
            int lostLeases = in.getInt();
            return new Task(
                    text(in), text(in), field(in), field(in), failures, lostLeases, text(in));
        } catch (BufferUnderflowException e) {
            throw new IllegalArgumentException("The record is no task: it ends too early.", e);
        }
    }

    private static String text(ByteBuffer in) {
        return new String(field(in), UTF_8);
    }

    private static byte[] field(ByteBuffer in) {
        int length = in.getInt();
        if (length < 0 || length > in.remaining()) {
            throw new BufferUnderflowException();
        }
        byte[] bytes = new byte[length];
        in.get(bytes);
        return bytes;
    }
}
