package io.hadron.core.partition;

import io.hadron.core.machine.StateTable;
import io.hadron.core.model.KafkaMarker;
import java.nio.ByteBuffer;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.SequencedMap;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.LongPredicate;
import org.jspecify.annotations.Nullable;

/**
 * The last committed marker of each of Kafka's transactional producers, in one replica of a
 * partition. A message about that transaction or an earlier one is late, and must have no effect.
 */
public final class LastMarkers {
    private static final int ROW_BYTES = 160;
    private static final int EXPIRED_AT_ONCE = 1_000;
    private static final long HOUR_MS = 3_600_000;
    private static final long WEEK_MS = 7 * 24 * HOUR_MS;

    private record Row(KafkaMarker marker, long sinceMs) {}

    private final StateTable stored;

    /** By producer id, oldest first. */
    private final SequencedMap<Long, Row> rows = new LinkedHashMap<>();

    private final Set<Long> unstored = new TreeSet<>();

    public LastMarkers(StateTable stored) {
        this.stored = stored;
    }

    /** Loads one stored row. Its age restarts, since an earlier clock may have been wrong. */
    public void restore(byte[] value, long nowMs) {
        KafkaMarker marker = KafkaMarker.decode(ByteBuffer.wrap(value));
        rows.put(marker.producer().id(), new Row(marker, nowMs));
    }

    public void committed(KafkaMarker marker, long nowMs) {
        rows.putLast(marker.producer().id(), new Row(marker, nowMs));
        unstored.add(marker.producer().id());
    }

    public @Nullable KafkaMarker of(long producerId) {
        Row row = rows.get(producerId);
        return row == null ? null : row.marker();
    }

    public boolean hasEnded(long producerId, long number) {
        KafkaMarker last = of(producerId);
        return last != null && number <= last.number();
    }

    /**
     * Forgets the markers of idle producers after seven days, or after an hour if the heap is full.
     */
    public void expire(long nowMs, boolean heapFull, LongPredicate active) {
        long beforeMs = nowMs - (heapFull ? HOUR_MS : WEEK_MS);
        List<Long> old =
                rows.values().stream()
                        .takeWhile(row -> row.sinceMs() < beforeMs)
                        .map(row -> row.marker().producer().id())
                        .filter(id -> !active.test(id))
                        .limit(EXPIRED_AT_ONCE)
                        .toList();
        old.forEach(rows::remove);
        unstored.addAll(old);
    }

    /** Writes the changes since the last call. */
    public void store() {
        for (long producerId : unstored) {
            KafkaMarker marker = of(producerId);
            if (marker == null) {
                stored.delete(producerId);
            } else {
                stored.put(producerId, marker.encode());
            }
        }
        unstored.clear();
    }

    public long heapBytes() {
        return (long) ROW_BYTES * rows.size();
    }
}
