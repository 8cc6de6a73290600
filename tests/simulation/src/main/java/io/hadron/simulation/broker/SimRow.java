package io.hadron.simulation.broker;

import io.hadron.proto.batch.RecordHeader;
import io.hadron.proto.batch.ReservedHeaders;
import java.nio.charset.StandardCharsets;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A record for an OutTable stream. Its value holds all its fields, so it can be sent wherever other
 * values can.
 *
 * @param dueMs the end of its delay, or 0
 */
public record SimRow(long id, long dueMs) {
    /** The key whose messages fail until the end of the run. */
    public static final String FAILING_KEY = "key0";

    private static final int KEYS = 5;
    private static final int FAILS_FROM_ID = 60;

    /** Returns the row in a value, or null for other values. */
    public static @Nullable SimRow of(String value) {
        int at = value.indexOf('@');
        return value.startsWith("#")
                ? new SimRow(
                        Long.parseLong(value.substring(1, at)),
                        Long.parseLong(value.substring(at + 1)))
                : null;
    }

    public String value() {
        return "#" + id + "@" + dueMs;
    }

    public String key() { // The failing key begins late, so that retention has something to delete.
        return "key" + (id < FAILS_FROM_ID ? 1 + id % (KEYS - 1) : id % KEYS);
    }

    List<RecordHeader> headers() {
        RecordHeader named = header(ReservedHeaders.ID, id);
        return dueMs == 0
                ? List.of(named)
                : List.of(named, header(ReservedHeaders.DELIVER_AT, dueMs));
    }

    private static RecordHeader header(String name, long number) {
        return new RecordHeader(name, Long.toString(number).getBytes(StandardCharsets.UTF_8));
    }
}
