package io.hadron.control.stream;

import io.hadron.control.log.StoredState;
import io.hadron.core.model.FeatureLevel;
import io.hadron.core.model.ScheduleSpec;
import io.hadron.proto.batch.BatchReader;
import io.hadron.proto.batch.BatchView;
import io.hadron.proto.batch.Compression;
import io.hadron.proto.batch.ReservedHeaders;
import io.hadron.storage.StoreOp;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.time.DateTimeException;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.Collections;
import java.util.Deque;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * The last due time of each schedule whose events a mirror has copied. A copied batch has no
 * producer, so the producer table cannot tell it. A state key is "d" and the schedule's name. Shard
 * thread only.
 */
public final class CopiedTimes {
    /** Begins the CloudEvents source of a schedule. */
    public static final String SOURCE = "/schedules/";

    private static final String PREFIX = "d";

    /** Any publisher can imitate an event, which must neither fill the heap nor stop a schedule. */
    private static final int MOST_NAMES = 2 * ScheduleSpec.MAX_SCHEDULES;

    private static final long MOST_AHEAD_MS = 60_000;

    private record Event(long offset, String schedule, long dueMs) {}

    private final StreamController partition;
    private final Map<String, Long> committed = new TreeMap<>();
    private final Deque<Event> uncommitted = new ArrayDeque<>(1);

    CopiedTimes(StreamController partition) {
        this.partition = partition;
    }

    /** Returns null if the state has no times. */
    static @Nullable CopiedTimes load(StreamController partition, StoredState state) {
        CopiedTimes times = new CopiedTimes(partition);
        state.forEach(
                key(""),
                (key, value) -> {
                    if (value.length != Long.BYTES) {
                        throw new IllegalArgumentException(
                                "the stored time of a schedule is malformed");
                    }
                    times.committed.put(
                            new String(key, StandardCharsets.UTF_8).substring(PREFIX.length()),
                            ByteBuffer.wrap(value).getLong());
                    return true;
                });
        return times.committed.isEmpty() ? null : times;
    }

    long lastMs(String schedule) {
        return committed.getOrDefault(schedule, 0L);
    }

    /** Registers a copied batch. */
    void logged(BatchView batch) {
        if (batch.isControl()
                || batch.recordCount() != 1
                || batch.compression() != Compression.NONE
                || batch.sizeBytes() > ScheduleSpec.EVENT_SIZE.bytes()) {
            return;
        }
        BatchReader reader = BatchRecords.open(batch);
        String source = reader.next() ? text(reader.record().header("ce_source")) : "";
        long dueMs =
                source.startsWith(SOURCE)
                        ? dueMs(text(reader.record().header(ReservedHeaders.ID)))
                        : 0;
        if (dueMs > 0 && dueMs <= partition.clock().wallMs() + MOST_AHEAD_MS) {
            uncommitted.add(
                    new Event(
                            batch.baseOffset(),
                            source.substring(source.lastIndexOf('/') + 1),
                            dueMs));
        }
    }

    private static long dueMs(String id) {
        try {
            return Instant.parse(id).toEpochMilli();
        } catch (DateTimeException | ArithmeticException e) {
            return 0; // a triggered event settles no time
        }
    }

    /** Writes at once, so no checkpoint passes an event whose time is not stored. */
    void committed(long end) {
        while (!uncommitted.isEmpty() && uncommitted.element().offset < end) {
            Event event = uncommitted.remove();
            if (partition.metadata().featureLevel() >= FeatureLevel.SURVIVAL) {
                store(event);
            }
        }
    }

    private void store(Event event) {
        long group = partition.log().group();
        long dueMs = committed.merge(event.schedule, event.dueMs, Math::max);
        partition
                .shard()
                .write(
                        new StoreOp.PutState(
                                group,
                                key(event.schedule),
                                ByteBuffer.allocate(Long.BYTES).putLong(dueMs).array()));
        if (committed.size() > MOST_NAMES) {
            String oldest =
                    Collections.min(committed.entrySet(), Map.Entry.comparingByValue()).getKey();
            committed.remove(oldest);
            partition.shard().write(new StoreOp.DeleteState(group, key(oldest)));
        }
    }

    void cut(long newEnd) {
        uncommitted.removeIf(event -> event.offset >= newEnd);
    }

    private static String text(@Nullable ByteBuffer header) {
        return header == null ? "" : StandardCharsets.UTF_8.decode(header).toString();
    }

    private static byte[] key(String schedule) {
        return (PREFIX + schedule).getBytes(StandardCharsets.UTF_8);
    }
}
