package io.hadron.kafka.records;

import io.hadron.control.share.Team;
import io.hadron.core.partition.Resumption;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.SequencedMap;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Remembers the oldest refused batch of each producer. If the partition does not know the producer,
 * the batches behind that one must not overtake it. Thread-safe.
 */
final class FirstBatches {
    private static final int MOST = 10_000;

    /** By then the batch is stored on another node, or given up. */
    private static final long LONGEST_WAIT_NANOS = TimeUnit.MINUTES.toNanos(1);

    /**
     * @param topic the hash of the name or id in the request
     */
    record Key(Team team, long producerId, int epoch, int topic, int partition) {}

    /**
     * @param first whether no batch before this sequence can be stored
     */
    private record Awaited(int sequence, boolean first, long sinceNanos) {}

    private final Map<Team, SequencedMap<Key, Awaited>> failed = new HashMap<>();
    private final LongSupplier nanos;

    /** A former leader keeps its entries for good, so stored batches look here without the lock. */
    private final Set<Key> keys = ConcurrentHashMap.newKeySet();

    FirstBatches() {
        this(System::nanoTime);
    }

    FirstBatches(LongSupplier nanos) {
        this.nanos = nanos;
    }

    boolean isEmpty() {
        return keys.isEmpty();
    }

    /** Notes a refusal after which the producer sends the batch again. */
    synchronized void failed(Key key, int sequence) {
        Awaited known = get(key);
        if (known == null || !holdsBack(known, sequence)) {
            put(key, sequence, isFirst(known, sequence));
        }
    }

    /** Notes a final refusal. Some clients go on with the sequence after the batch. */
    synchronized void invalid(Key key, int sequence, int records) {
        if (isFirst(get(key), sequence)) {
            put(key, (sequence + records) & Integer.MAX_VALUE, true);
        } else if (resumption(key, sequence) == Resumption.REPEATED) {
            remove(key);
        }
    }

    void stored(Key key, int sequence) {
        if (keys.contains(key)) {
            settle(key, sequence);
        }
    }

    private synchronized void settle(Key key, int sequence) {
        Awaited known = get(key);
        if (known != null && !isAfter(known.sequence, sequence)) {
            remove(key);
        }
    }

    /**
     * Whether the producer's very first batch has failed. Those behind it are only out of order,
     * which clients mend by a retry; {@code UNKNOWN_PRODUCER_ID} can stop librdkafka for good.
     */
    synchronized boolean isMissing(Key key) {
        Awaited known = get(key);
        return known != null && known.first;
    }

    synchronized Resumption resumption(Key key, int sequence) {
        Awaited known = get(key);
        if (known != null && known.sequence == sequence) {
            return known.first ? Resumption.AFTER_INVALID : Resumption.REPEATED;
        }
        if (known != null && holdsBack(known, sequence)) {
            return known.first ? Resumption.NEVER : Resumption.BEHIND_REFUSED;
        }
        return Resumption.FIRST_TRY;
    }

    private boolean holdsBack(Awaited known, int sequence) {
        return isAfter(sequence, known.sequence)
                && nanos.getAsLong() - known.sinceNanos < LONGEST_WAIT_NANOS;
    }

    /** Sequences have 31 bits, and wrap around. */
    private static boolean isAfter(int sequence, int other) {
        return ((sequence - other) << 1) > 0;
    }

    private static boolean isFirst(@Nullable Awaited known, int sequence) {
        return sequence == 0 || (known != null && known.first && known.sequence == sequence);
    }

    private @Nullable Awaited get(Key key) {
        Map<Key, Awaited> own = failed.get(key.team());
        return own == null ? null : own.get(key);
    }

    /** When full, forgets the oldest producer of the team that has the most. */
    private synchronized void put(Key key, int sequence, boolean first) {
        remove(key);
        failed.computeIfAbsent(key.team(), _ -> new LinkedHashMap<>())
                .put(key, new Awaited(sequence, first, nanos.getAsLong()));
        keys.add(key);
        if (keys.size() > MOST) {
            remove(
                    Collections.max(failed.values(), Comparator.comparingInt(Map::size))
                            .sequencedKeySet()
                            .getFirst());
        }
    }

    private synchronized void remove(Key key) {
        Map<Key, Awaited> own = failed.get(key.team());
        if (own != null && own.remove(key) != null) {
            keys.remove(key);
            if (own.isEmpty()) {
                failed.remove(key.team());
            }
        }
    }
}
