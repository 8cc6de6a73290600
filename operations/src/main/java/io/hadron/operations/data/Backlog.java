package io.hadron.operations.data;

import io.hadron.client.Message;
import io.hadron.client.Reader;
import io.hadron.client.ReaderBuilder;
import io.hadron.client.admin.PartitionOffsets;
import io.hadron.operations.Call;
import io.hadron.operations.OperationFailure;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Predicate;

/**
 * Reads all records that are on a stream when a command starts. Ignores records published later, so
 * that the command ends on a busy stream too. Fails if not all records arrive in time.
 */
public final class Backlog {
    private static final Duration POLL = Duration.ofMillis(50);

    private final String stream;
    private final Map<Integer, Long> ends;
    private final Duration patience;

    /**
     * Creates a backlog.
     *
     * @param ends offset after the last record, by partition
     * @param patience longest wait for the next record
     */
    Backlog(String stream, Map<Integer, Long> ends, Duration patience) {
        this.stream = stream;
        this.ends = new TreeMap<>(ends);
        this.patience = patience;
    }

    /** Like the method above, but only for some partitions. */
    public static void read(
            Call call,
            String stream,
            ReaderBuilder from,
            List<PartitionOffsets> offsets,
            Predicate<Message> wantsMore) {
        Map<Integer, Long> ends = new TreeMap<>();
        for (PartitionOffsets one : offsets) {
            if (Math.max(one.offset(), one.lowMark()) < one.committedEnd()) {
                ends.put(one.partition(), one.committedEnd());
            }
        }
        if (ends.isEmpty()) {
            return;
        }
        int[] partitions = ends.keySet().stream().mapToInt(Integer::intValue).toArray();
        try (Reader reader = from.partitions(partitions).open()) {
            new Backlog(stream, ends, call.timeout()).read(reader, wantsMore);
        }
    }

    void read(Reader reader, Predicate<Message> wantsMore) {
        long heardNanos = System.nanoTime();
        while (!ends.isEmpty()) {
            Message message = reader.poll(POLL);
            Long end = message == null ? null : ends.get(message.partition());
            if (message != null && end != null && message.offset() < end) {
                heardNanos = System.nanoTime();
                if (message.offset() == end - 1) {
                    ends.remove(message.partition());
                }
                if (!wantsMore.test(message)) {
                    return;
                }
                // the last offsets may hold no record, only control batches
            } else if (passedEnds(reader)) {
                heardNanos = System.nanoTime();
            } else if (System.nanoTime() - heardNanos > patience.toNanos()) {
                throw incomplete(reader);
            }
        }
    }

    private boolean passedEnds(Reader reader) {
        return ends.entrySet().removeIf(end -> reader.position(end.getKey()) >= end.getValue());
    }

    private OperationFailure incomplete(Reader reader) {
        return LateRecords.failure(
                reader,
                "not all of "
                        + stream
                        + " was read: no record came from partition "
                        + ends.keySet().iterator().next()
                        + " for "
                        + patience.toMillis()
                        + " ms",
                "wait longer with --timeout, or check its leaders: hadron describe Stream/"
                        + stream);
    }
}
