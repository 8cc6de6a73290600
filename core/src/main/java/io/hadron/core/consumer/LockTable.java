package io.hadron.core.consumer;

import io.hadron.core.consumer.model.OffsetRanges;
import io.hadron.core.machine.Invariant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/**
 * The messages of one group whose acks are part of open transactions. A locked message stays in its
 * delivery, even when the member or the term is gone.
 */
final class LockTable {
    /** Consecutive locked offsets of the delivery with this number. */
    record Lock(long transaction, long number, long from, long to) {
        OffsetRanges offsets() {
            return OffsetRanges.of(from, to);
        }
    }

    private final TreeMap<Long, Lock> byOffset = new TreeMap<>();
    private final TreeMap<Long, TreeMap<Long, Lock>> byTransaction = new TreeMap<>();
    private final TreeMap<Long, Long> byDelivery = new TreeMap<>();
    private long count;

    void add(Lock lock) {
        Invariant.check(!touches(lock.offsets()), "offset %d is locked twice", lock.from());
        byOffset.put(lock.from(), lock);
        byTransaction
                .computeIfAbsent(lock.transaction(), _ -> new TreeMap<>())
                .put(lock.from(), lock);
        changeCount(lock.number(), lock.to() - lock.from());
    }

    void remove(Lock lock) {
        byOffset.remove(lock.from());
        byTransaction.computeIfPresent(
                lock.transaction(),
                (_, own) -> own.remove(lock.from()) != null && own.isEmpty() ? null : own);
        changeCount(lock.number(), lock.from() - lock.to());
    }

    private void changeCount(long number, long change) {
        count += change;
        byDelivery.merge(number, change, (a, b) -> a + b == 0 ? null : a + b);
    }

    /** Unlocks offsets that the group no longer has. */
    void drop(long from, long to) {
        for (Lock lock : overlapping(from, to)) {
            remove(lock);
            if (lock.from() < from) {
                add(new Lock(lock.transaction(), lock.number(), lock.from(), from));
            }
            if (lock.to() > to) {
                add(new Lock(lock.transaction(), lock.number(), to, lock.to()));
            }
        }
    }

    /** Returns the locks that contain offsets of the range, in order. */
    List<Lock> overlapping(long from, long to) {
        if (count == 0) {
            return List.of();
        }
        Map.Entry<Long, Lock> before = byOffset.floorEntry(from);
        long start = before != null && before.getValue().to() > from ? before.getKey() : from;
        return new ArrayList<>(byOffset.subMap(start, to).values());
    }

    boolean touches(OffsetRanges ranges) {
        for (int i = 0; count > 0 && i < ranges.size(); i++) {
            Map.Entry<Long, Lock> last = byOffset.lowerEntry(ranges.to(i));
            if (last != null && last.getValue().to() > ranges.from(i)) {
                return true;
            }
        }
        return false;
    }

    /** Returns the offsets within the ranges that are not locked. */
    OffsetRanges unlocked(OffsetRanges ranges) {
        return touches(ranges)
                ? ranges.minus(offsets(overlapping(ranges.first(), ranges.end())))
                : ranges;
    }

    static OffsetRanges offsets(List<Lock> sorted) {
        OffsetRanges.Builder offsets = OffsetRanges.builder();
        sorted.forEach(lock -> offsets.add(lock.from(), lock.to()));
        return offsets.build();
    }

    /** Returns the locks of a transaction, in order. */
    List<Lock> of(long transaction) {
        TreeMap<Long, Lock> own = byTransaction.get(transaction);
        return own == null ? List.of() : new ArrayList<>(own.values());
    }

    Collection<Lock> all() {
        return byOffset.values();
    }

    Set<Long> transactions() {
        return byTransaction.keySet();
    }

    long count() {
        return count;
    }

    long countOf(long delivery) {
        return byDelivery.getOrDefault(delivery, 0L);
    }
}
