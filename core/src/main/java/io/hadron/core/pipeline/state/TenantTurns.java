package io.hadron.core.pipeline.state;

import io.hadron.core.rows.RowKey;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Objects;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * Chooses the queued instance that gets the next free place: the oldest one of the next tenant, in
 * the order of their hashes, that is below its limit. Instances without a tenant count as the
 * tenant 0. Part of the stored format.
 */
final class TenantTurns {
    private static final int MOST_CANDIDATES = 1_024;

    /** A revision, or a copied instance, has had tenants. */
    boolean used;

    /** The tenant that got the last place. */
    long last;

    /** The resident queued instances that have a tenant. */
    private final TreeSet<RowKey> queued = new TreeSet<>();

    private final Map<Long, Integer> running = new TreeMap<>();
    private final InstanceTable table;
    private int runningWithTenant;

    /**
     * Once a search has found no tenant, only these can have a turn; null = any. It saves reads,
     * and changes no choice.
     */
    private @Nullable TreeSet<Long> candidates;

    TenantTurns(InstanceTable table) {
        this.table = table;
    }

    static RowKey key(PipelineInstance instance) {
        return new RowKey(instance.tenant(), 0, instance.offset);
    }

    int queued() {
        return queued.size();
    }

    void enqueue(PipelineInstance instance) {
        if (instance.tenant() != 0) {
            used = true;
            queued.add(key(instance));
        }
        mayHaveTurn(instance.tenant());
    }

    void dequeue(PipelineInstance instance) {
        queued.remove(key(instance));
    }

    void count(long tenant, int sign) {
        if (tenant != 0) {
            running.merge(tenant, sign, (a, b) -> a + b == 0 ? null : a + b);
            runningWithTenant += sign;
        }
        if (sign < 0) {
            mayHaveTurn(tenant);
        }
    }

    int running(long tenant) {
        return tenant == 0 ? table.running - runningWithTenant : running.getOrDefault(tenant, 0);
    }

    private void mayHaveTurn(long tenant) {
        if (candidates != null && candidates.add(tenant) && candidates.size() > MOST_CANDIDATES) {
            candidates = null;
        }
    }

    /** The limit of a tenant may have changed. */
    void reconsider() {
        candidates = null;
    }

    /** Returns the tenant and the offset of the next instance, or null. */
    @Nullable RowKey next(int most) {
        if (candidates != null) {
            return nextOf(candidates, most);
        }
        RowKey next = search(last + 1, -1, most);
        next = next != null ? next : search(0, last + 1, most);
        candidates = next == null ? new TreeSet<>() : null;
        return next;
    }

    private @Nullable RowKey nextOf(NavigableSet<Long> tenants, int most) {
        while (!tenants.isEmpty()) {
            long tenant = Objects.requireNonNullElse(tenants.higher(last), tenants.first());
            RowKey next = search(tenant, tenant + 1, most);
            if (next != null) {
                return next;
            }
            tenants.remove(tenant);
        }
        return null;
    }

    /**
     * Looks at the tenants from one up to, but without, another. They are compared without sign.
     */
    private @Nullable RowKey search(long from, long to, int most) {
        RowKey end = new RowKey(to, 0, 0);
        RowKey next = first(new RowKey(from, 0, 0), end);
        while (next != null && running(next.first()) >= most) {
            next = first(new RowKey(next.first() + 1, 0, 0), end);
        }
        return next;
    }

    private @Nullable RowKey first(RowKey from, RowKey end) {
        long plain = from.first() == 0 ? table.firstQueuedWithoutTenant() : -1;
        RowKey resident = plain >= 0 ? RowKey.of(plain) : queued.ceiling(from);
        RowKey bound = resident != null && resident.isBelow(end) ? resident : end;
        RowKey row = table.rows.queued.ceiling(from, bound);
        return row != null ? row : bound.equals(end) ? null : bound;
    }
}
