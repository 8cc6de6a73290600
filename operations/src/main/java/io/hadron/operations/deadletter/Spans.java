package io.hadron.operations.deadletter;

import io.hadron.client.StartAt;
import io.hadron.client.admin.PartitionOffsets;
import io.hadron.operations.Call;
import io.hadron.operations.OperationFailure;
import java.util.List;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * The offsets of a dead-letter stream that an operation has yet to pass. Their text is its cursor.
 * The ends are fixed at the start, so letters that fail again cannot keep it running.
 */
final class Spans {
    private static final Pattern SPAN =
            Pattern.compile("([0-9]{1,9})\\.([0-9]{1,18})\\.([0-9]{1,18})");

    private final TreeMap<Integer, Span> spans = new TreeMap<>();

    record Span(int partition, long from, long to) {}

    /**
     * Returns the part of a cursor that the stream still has; an empty cursor = the whole stream.
     */
    static Spans of(Call call, String stream, String cursor) {
        return of(call.admin().offsets(stream, StartAt.first()), cursor);
    }

    /** The same for a stream with these offsets. */
    static Spans of(List<PartitionOffsets> present, String cursor) {
        Spans found = new Spans();
        if (cursor.isEmpty()) {
            present.stream()
                    .filter(one -> one.records() > 0)
                    .forEach(one -> found.put(one.partition(), one.lowMark(), one.committedEnd()));
            return found;
        }
        for (String text : cursor.split("_", -1)) {
            Matcher span = SPAN.matcher(text);
            if (!span.matches() || Integer.parseInt(span.group(1)) >= present.size()) {
                throw badCursor();
            }
            PartitionOffsets one = present.get(Integer.parseInt(span.group(1)));
            long to = Long.parseLong(span.group(3));
            if (to > one.committedEnd()) {
                throw badCursor();
            }
            found.put(one.partition(), Math.max(one.lowMark(), Long.parseLong(span.group(2))), to);
        }
        return found;
    }

    static OperationFailure badCursor() {
        return OperationFailure.usage(
                "the cursor does not fit this dead-letter stream",
                "pass the cursor of the last answer unchanged, or begin again without one");
    }

    List<Span> all() {
        return List.copyOf(spans.values());
    }

    boolean isEmpty() {
        return spans.isEmpty();
    }

    boolean contains(Letter letter) {
        Span span = spans.get(letter.partition());
        return span != null && span.from <= letter.offset() && letter.offset() < span.to;
    }

    /** Passes all offsets of a partition below this one. */
    void advance(int partition, long offset) {
        Span span = spans.remove(partition);
        if (span != null) {
            put(partition, Math.max(span.from, offset), span.to);
        }
    }

    private void put(int partition, long from, long to) {
        if (from < to) {
            spans.put(partition, new Span(partition, from, to));
        }
    }

    String cursor() {
        return spans.values().stream()
                .map(span -> span.partition + "." + span.from + "." + span.to)
                .collect(Collectors.joining("_"));
    }
}
