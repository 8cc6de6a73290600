package io.hadron.operations.connector;

import io.hadron.client.HadronException;
import io.hadron.client.Message;
import io.hadron.client.StartAt;
import io.hadron.client.admin.GroupInfo;
import io.hadron.core.model.Owned;
import io.hadron.core.model.TypePattern;
import io.hadron.operations.Call;
import io.hadron.operations.Deadline;
import io.hadron.operations.work.Document;
import io.hadron.operations.work.OwnedReader;
import io.hadron.proto.ErrorCode;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Finds the parked records that a sink can send without breaking the order of their key. From the
 * first parked record of a key on, the input must have exactly the parked ones. That also fails if
 * retention or compaction has deleted one, and perhaps a later record with it.
 */
final class RetryOrderCheck {
    private static final int MOST_RECORDS = 100_000;
    private static final Pattern PLACE = Pattern.compile(".*/(\\d{1,9})/(\\d{1,18})");

    /**
     * @param letter the offset in the stream {@code parked}
     * @param partition with the offset, the place in the input; -1 = unknown
     */
    private record Parked(long letter, int partition, long offset, long timestamp) {
        static Parked of(Message letter) {
            Matcher place = PLACE.matcher(TaskRow.origin(letter));
            boolean known = place.matches();
            return new Parked(
                    letter.offset(),
                    known ? Integer.parseInt(place.group(1)) : -1,
                    known ? Long.parseLong(place.group(2)) : -1,
                    letter.timestamp());
        }

        boolean is(Message record) {
            return record.partition() == partition && record.offset() == offset;
        }

        /** Added partitions move keys, and only time orders the records of two partitions. */
        boolean follows(Message record) {
            return record.partition() == partition
                    ? record.offset() < offset
                    : record.timestamp() < timestamp;
        }
    }

    /** The parked records of one key, and how many of them the input has shown. */
    private static final class Run {
        final List<Parked> parked = new ArrayList<>(1);
        int seen;
        boolean overtaken;

        void note(Message record) {
            if (seen < parked.size() && parked.get(seen).is(record)) {
                seen++;
            } else if (!parked.getFirst().follows(record)) {
                overtaken = true;
            }
        }
    }

    private final Call call;
    private final Document sink;
    private final Map<UUID, Run> runs = new HashMap<>();
    private long oldestMs = Long.MAX_VALUE;
    private String doubt =
            "later records of the same keys have passed, or the input no longer shows whether they have";

    RetryOrderCheck(Call call, Document sink) {
        this.call = call;
        this.sink = sink;
    }

    /** Returns the offsets in {@code parked} of the records with a key that may be sent. */
    Set<Long> inOrder(GroupInfo parked) {
        Queues queues = new Queues(call, sink);
        queues.parked(parked, MOST_RECORDS, this::add);
        if (!runs.isEmpty() && queues.group(Owned.INPUT).paused()) {
            doubt = "the sink is paused, so later records of the same keys could pass";
            return Set.of();
        }
        if (runs.isEmpty() || !readInput()) {
            return Set.of();
        }
        return runs.values().stream()
                .filter(run -> !run.overtaken && run.seen == run.parked.size())
                .flatMap(run -> run.parked.stream())
                .map(Parked::letter)
                .collect(Collectors.toSet());
    }

    /** Says why the other records with a key may not be sent. */
    String doubt() {
        return doubt;
    }

    private void add(Message letter) {
        UUID key = keyOf(letter);
        if (key != null) {
            runs.computeIfAbsent(key, _ -> new Run()).parked.add(Parked.of(letter));
            oldestMs = Math.min(oldestMs, letter.timestamp());
        }
    }

    /** Returns false unless it has reached the end. */
    private boolean readInput() {
        List<TypePattern> types =
                sink.spec().inputTypes().stream().map(TypePattern::parse).toList();
        String input = sink.namespace() + "/" + sink.spec().input();
        StartAt start = StartAt.time(Instant.ofEpochMilli(oldestMs));
        Deadline deadline = Deadline.after(call.timeout().dividedBy(2));
        try (OwnedReader reader = new OwnedReader(call.client(), input, start, call.timeout())) {
            for (Message record = reader.next(); record != null; record = reader.next()) {
                UUID key = keyOf(record);
                Run run = key == null ? null : runs.get(key);
                if (run != null && isTaken(record, types)) {
                    run.note(record);
                }
                if (deadline.isOver()) {
                    doubt = "the search of the input for later records needs a longer --timeout";
                    return false;
                }
            }
            return true;
        } catch (HadronException e) {
            if (e.code() != ErrorCode.BATCH_TOO_LARGE) {
                throw e;
            }
            doubt = "a very large record has ended the search of the input for later records";
            return false;
        }
    }

    private static boolean isTaken(Message record, List<TypePattern> types) {
        String type = record.type();
        return types.isEmpty() || type == null || types.stream().anyMatch(it -> it.matches(type));
    }

    private static @Nullable UUID keyOf(Message record) {
        byte[] key = record.key();
        return key == null ? null : UUID.nameUUIDFromBytes(key);
    }
}
