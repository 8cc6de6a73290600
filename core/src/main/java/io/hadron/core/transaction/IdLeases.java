package io.hadron.core.transaction;

import java.util.ArrayDeque;
import java.util.BitSet;
import java.util.Deque;
import java.util.Map;
import java.util.OptionalLong;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** Leases reserved ids to the channels of one term, so that a client begins without a message. */
public final class IdLeases {
    /** The number of ids in a lease. */
    public static final int SIZE = 1_024;

    private static final int RESERVED_AT_ONCE = 64 * SIZE;

    /** A channel that takes a further lease loses its oldest one. */
    private static final int PER_CHANNEL = 8;

    private record Lease(long channel, long first, BitSet used) {}

    private final DecisionTable table;
    private final TreeMap<Long, Lease> byFirst = new TreeMap<>();
    private final TreeMap<Long, Deque<Lease>> byChannel = new TreeMap<>();
    private long next;
    private long requestedEnd;

    IdLeases(DecisionTable table) {
        this.table = table;
        this.next = table.reservedEnd();
        this.requestedEnd = next;
    }

    /** Returns the first id of a new lease, or an empty result until more ids are reserved. */
    OptionalLong lease(long channel) {
        if (next + SIZE > table.reservedEnd()) {
            return OptionalLong.empty();
        }
        Lease lease = new Lease(channel, next, new BitSet());
        next += SIZE;
        byFirst.put(lease.first(), lease);
        Deque<Lease> own = byChannel.computeIfAbsent(channel, _ -> new ArrayDeque<>());
        own.add(lease);
        if (own.size() > PER_CHANNEL) {
            byFirst.remove(own.remove().first());
        }
        return OptionalLong.of(lease.first());
    }

    /** Returns the next reservation once half of the last one is used, otherwise null. */
    TransactionEntry.@Nullable Reserved reservation() {
        if (requestedEnd - next >= RESERVED_AT_ONCE / 2) {
            return null;
        }
        requestedEnd = next + RESERVED_AT_ONCE;
        return new TransactionEntry.Reserved(requestedEnd);
    }

    /** Gives up all ids up to this one that are not leased. */
    void skipPast(long id) {
        next = Math.max(next, id + 1);
    }

    /**
     * Whether this leader answers for the id. Only a committed reservation excludes later leaders.
     */
    boolean covers(long id) {
        return id < Math.min(next, table.reservedEnd());
    }

    boolean isUnused(long id) {
        return unused(id) != null;
    }

    OptionalLong channelOf(long unusedId) {
        Lease lease = unused(unusedId);
        return lease == null ? OptionalLong.empty() : OptionalLong.of(lease.channel());
    }

    /** Uses an id for a new transaction. Returns false if the channel may not. */
    boolean use(long channel, long id) {
        Lease lease = unused(id);
        if (lease == null || lease.channel() != channel) {
            return false;
        }
        revoke(id);
        return true;
    }

    /** Makes sure that no transaction begins with this id. */
    void revoke(long id) {
        Lease lease = unused(id);
        if (lease != null) {
            lease.used().set((int) (id - lease.first()));
        }
    }

    private @Nullable Lease unused(long id) {
        Map.Entry<Long, Lease> found = byFirst.floorEntry(id);
        // The outcome of an id from a very old lease would be forgotten too soon.
        if (found == null
                || id - found.getKey() >= SIZE
                || id < next - DecisionTable.KEPT_IDS / 8) {
            return null;
        }
        return found.getValue().used().get((int) (id - found.getKey())) ? null : found.getValue();
    }

    void close(long channel) {
        Deque<Lease> own = byChannel.remove(channel);
        if (own != null) {
            own.forEach(lease -> byFirst.remove(lease.first()));
        }
    }
}
