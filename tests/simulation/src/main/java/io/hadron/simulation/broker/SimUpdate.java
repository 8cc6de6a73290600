package io.hadron.simulation.broker;

import io.hadron.proto.batch.BatchBuilder;
import io.hadron.proto.batch.RecordHeader;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Sets or deletes a key of the compacted stream. A header tells tombstones apart. */
public record SimUpdate(long id, String key, boolean deletes) {

    /** Returns the update in a text, or null for other values. */
    static @Nullable SimUpdate of(String text) {
        if (!text.startsWith("~")) {
            return null;
        }
        String[] parts = text.substring(1).split(" ");
        return new SimUpdate(Long.parseLong(parts[0]), parts[1], Boolean.parseBoolean(parts[2]));
    }

    public static boolean wrote(SimRecords.Fetched record) {
        return !record.headers().isEmpty() && record.headers().getFirst().startsWith("u=");
    }

    /** Returns the update that has written this record. */
    public static SimUpdate of(SimRecords.Fetched record) {
        return Objects.requireNonNull(of(record.headers().getFirst().substring("u=".length())));
    }

    public String text() {
        return "~" + id + " " + key + " " + deletes;
    }

    boolean appendTo(BatchBuilder builder, long timestampMs) {
        return builder.tryAppend(
                timestampMs,
                utf8(key),
                deletes ? null : utf8("v" + id),
                List.of(new RecordHeader("u", utf8(text()))));
    }

    private static byte[] utf8(String text) {
        return text.getBytes(StandardCharsets.UTF_8);
    }
}
