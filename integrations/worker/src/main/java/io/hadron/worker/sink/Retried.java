package io.hadron.worker.sink;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.hadron.client.Message;
import io.hadron.core.model.Owned;
import io.hadron.plugin.Fatal;
import io.hadron.proto.batch.RecordHeader;
import io.hadron.proto.batch.WorkIds;
import java.nio.ByteBuffer;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * A parked record that has come back through {@code tasks}, with the position and the headers that
 * it had in the input.
 */
record Retried(
        Message copy,
        String stream,
        int partition,
        long offset,
        Identity identity,
        List<RecordHeader> headers)
        implements Message {
    private static final String PREFIX = "hadron-dl-";

    /** The origin and the work id of the original, from which its idempotency key follows. */
    record Identity(long origin, @Nullable String work) {}

    /**
     * Each parking appends its headers, and the input may itself hold dead letters. The last
     * headers that name another stream than {@code tasks} count.
     *
     * @throws Fatal if the copy is incomplete
     */
    static Retried of(Message copy) {
        List<RecordHeader> all = copy.headers();
        Map<String, String> marks = new HashMap<>();
        for (int i = all.size() - 1; i >= 0; i--) {
            String name = all.get(i).key();
            byte[] value = all.get(i).value();
            if (name.startsWith(PREFIX) && value != null) {
                String text = new String(value, UTF_8);
                marks.put(name.substring(PREFIX.length()), text);
                if (name.equals(PREFIX + "stream")
                        && !text.equals(copy.stream())
                        && !isTasks(text)) {
                    return restore(copy, text, marks, all.subList(0, i));
                }
                if (name.equals(PREFIX + "stream")) {
                    // These describe the copy in tasks, and the original may have neither.
                    marks.remove("origin");
                    marks.remove("work");
                }
            }
        }
        throw incomplete();
    }

    /** The stream had another name before a restore or a promotion. */
    private static boolean isTasks(String stream) {
        return Owned.part(stream.substring(stream.indexOf('/') + 1)) == Owned.TASKS;
    }

    private static Retried restore(
            Message copy, String stream, Map<String, String> marks, List<RecordHeader> headers) {
        String partition = marks.getOrDefault("partition", "");
        String offset = marks.getOrDefault("offset", "");
        String origin = marks.getOrDefault("origin", "0");
        if (marks.containsKey("lost")
                || !origin.matches("[0-9a-f]{1,16}")
                || marks.containsKey("truncated")
                || !partition.matches("\\d{1,9}")
                || !offset.matches("\\d{1,18}")) {
            throw incomplete();
        }
        return new Retried(
                copy,
                stream,
                Integer.parseInt(partition),
                Long.parseLong(offset),
                new Identity(Long.parseUnsignedLong(origin, 16), marks.get("work")),
                headers);
    }

    private static Fatal incomplete() {
        return new Fatal(
                "The parked copy lacks a part of its record, so it is not sent. Publish the record to the input again.");
    }

    @Override
    public long originId() {
        return identity.origin();
    }

    @Override
    public String workId() {
        UUID work = WorkIds.parse(identity.work());
        return work == null ? recordId() : WorkIds.text(work);
    }

    @Override
    public long term() {
        return copy.term();
    }

    @Override
    public long timestamp() {
        return copy.timestamp();
    }

    @Override
    public @Nullable ByteBuffer keyBuffer() {
        return copy.keyBuffer();
    }

    @Override
    public @Nullable ByteBuffer valueBuffer() {
        return copy.valueBuffer();
    }

    @Override
    public String toString() {
        return stream + "/" + partition + "/" + offset;
    }
}
