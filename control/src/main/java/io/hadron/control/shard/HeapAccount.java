package io.hadron.control.shard;

import io.hadron.control.share.Shares;
import io.hadron.control.share.Team;
import io.hadron.core.cluster.machine.HeapNeed;
import io.hadron.core.cluster.placement.ReplicaCost;
import io.hadron.core.model.NamespaceName;
import io.hadron.core.pipeline.view.ListHeapBudget;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicLongArray;

/**
 * Counts the heap that the state of all replicas on a node takes, and tells leaders how much they
 * may add. All state shares 2/3 of the heap that the replicas themselves leave. Each use may have
 * 1/16 of the heap in any case, so that no use stops another one. Some room is kept for namespaces
 * that hold little. Any thread.
 */
@SuppressWarnings("EnumOrdinal") // arrays keep the shares of 100,000 replicas small
public final class HeapAccount {
    /** State below this size is never refused or given up: that would free too little. */
    public static final long SMALL_BYTES = 64 << 10;

    private static final int USES = Use.values().length;

    /** The figures of all replicas that have used nothing yet. Never written. */
    private static final long[] UNUSED = new long[USES];

    /**
     * Within the last eighth of the backlogs, a holder may have this fraction of the free bytes.
     */
    private static final int SHARE = 16;

    /** Lists may always take this fraction of the heap. */
    private static final int LIST_SHARE = 32;

    /** The sizes of replicas are published in steps of this many bytes. */
    private static final long STEP_BYTES = 8 << 10;

    private static final long LARGE_PAYLOAD_BYTES = 32 << 20;

    /** The kinds of state. */
    public enum Use {
        /** Open instances, outputs on their way, and waiting messages. */
        BACKLOG,
        /** Not taken yet: the later stages and the snapshots of the backlog. */
        RESERVED,
        HISTORY,
        CACHE,
        IDS,
        PRODUCERS,
        TRANSACTIONS
    }

    private final AtomicLongArray used = new AtomicLongArray(USES);
    private final AtomicLong replicas = new AtomicLong();
    private final AtomicLong pipelines = new AtomicLong();
    private final AtomicLong unloaded = new AtomicLong();
    private final AtomicLong loading = new AtomicLong();
    private final Map<Long, Long> byGroup = new ConcurrentHashMap<>();
    private final ByteQueue largeWrites = new ByteQueue(LARGE_PAYLOAD_BYTES);
    private final ByteQueue largeSends = new ByteQueue(LARGE_PAYLOAD_BYTES);
    private final ByteQueue largeOutputs = new ByteQueue(LARGE_PAYLOAD_BYTES);
    private final Map<NamespaceName, Tenant> tenants = new ConcurrentHashMap<>();

    /** Its limit follows from the heap, so each question brings it. */
    private final Shares copies = new Shares(Long.MAX_VALUE);

    private volatile boolean partial;

    /**
     * The records that pipelines keep in their logs.
     *
     * @param pipelines each counts once for each of its partitions
     */
    public record Payloads(long openBytes, long historyBytes, long pipelines) {}

    /** The bytes of all replicas of one namespace. */
    private static final class Tenant {
        final AtomicLongArray used = new AtomicLongArray(USES);

        final AtomicLong rows = new AtomicLong();
        final AtomicLong rowBytes = new AtomicLong();
        final AtomicLong openPayloads = new AtomicLong();
        final AtomicLong historyPayloads = new AtomicLong();
        final AtomicLong pipelines = new AtomicLong();

        /** Guarded by the map's lock for the namespace. */
        int replicas;
    }

    /** The bytes of one replica. Shard thread only. */
    public final class Share {
        private final long group;
        private final NamespaceName namespace;
        private final Tenant tenant;
        private long[] own = UNUSED;
        private long sum;
        private long rows;
        private long rowBytes;
        private long openPayloads;
        private long historyPayloads;
        private int ownPipelines;
        private boolean closed;

        private Share(long group, NamespaceName namespace) {
            this.namespace = namespace;
            this.tenant =
                    tenants.compute(
                            namespace,
                            (_, known) -> {
                                Tenant joined = known == null ? new Tenant() : known;
                                joined.replicas++;
                                return joined;
                            });
            this.group = group;
        }

        @SuppressWarnings("ReferenceEquality") // only the shared array must be replaced
        public void set(Use use, long bytes) {
            long change = bytes - own[use.ordinal()];
            if (change == 0 || closed) {
                return;
            }
            if (own == UNUSED) {
                own = new long[USES];
            }
            own[use.ordinal()] = bytes;
            add(use, change);
            tenant.used.addAndGet(use.ordinal(), change);
            long before = sum / STEP_BYTES;
            sum += change;
            long steps = sum / STEP_BYTES;
            if (steps != before) {
                byGroup.compute(group, (_, _) -> steps == 0 ? null : steps * STEP_BYTES);
            }
        }

        /**
         * As {@link HeapAccount#room}. The namespace leaves 1/15 of its backlog to others, however
         * many pipelines, groups and partitions it has.
         */
        public long room(long heapBytes, long ownBytes) {
            long held =
                    tenant.used.get(Use.BACKLOG.ordinal())
                            + tenant.used.get(Use.RESERVED.ordinal());
            return roomBeside(heapBytes, ownBytes, held / 15);
        }

        /**
         * As {@link HeapAccount#admits}. A full use has a further 1/64 of the heap for the
         * namespaces that hold little of it, and each gets a quarter of that.
         */
        public boolean admits(long heapBytes, Use use, long bytes) {
            return HeapAccount.this.admits(heapBytes, use, bytes)
                    || (!partial
                            && !namespace.equals(NamespaceName.SYSTEM)
                            && tenant.used.get(use.ordinal()) + bytes <= heapBytes / 256
                            && HeapAccount.this.admits(heapBytes, use, bytes - heapBytes / 64));
        }

        /** Counts the state that has moved from the heap to the disk. */
        public void setRows(long count, long bytes) {
            if ((count != rows || bytes != rowBytes) && !closed) {
                tenant.rows.addAndGet(count - rows);
                rows = count;
                tenant.rowBytes.addAndGet(bytes - rowBytes);
                rowBytes = bytes;
            }
        }

        /** Counts the records that the replica's pipelines keep in its log. */
        public void setPayloads(long openBytes, long historyBytes, int count) {
            if (!closed && (count + ownPipelines > 0 || openBytes != openPayloads)) {
                tenant.openPayloads.addAndGet(openBytes - openPayloads);
                tenant.historyPayloads.addAndGet(historyBytes - historyPayloads);
                tenant.pipelines.addAndGet(count - ownPipelines);
                openPayloads = openBytes;
                historyPayloads = historyBytes;
                ownPipelines = count;
            }
        }

        public Payloads namespacePayloads() {
            return new Payloads(
                    tenant.openPayloads.get(),
                    tenant.historyPayloads.get(),
                    tenant.pipelines.get());
        }

        public long namespaceRowBytes() {
            return tenant.rowBytes.get();
        }

        /** Tells whether the namespace has more rows than the heap could hold as instances. */
        public boolean rowsExceed(long heapBytes, long instanceBytes) {
            return tenant.rows.get() * instanceBytes
                    > Math.clamp(forState(heapBytes), heapBytes / 16, mostBacklog(heapBytes));
        }

        public long bytes() {
            return sum;
        }

        /** Closes the share of a replica whose state, of about this size, does not fit the heap. */
        public void giveUp(long neededBytes) {
            if (!closed) {
                close();
                unloaded.addAndGet(neededBytes);
            }
        }

        public void close() {
            if (!closed) {
                for (Use use : Use.values()) {
                    set(use, 0);
                }
                setRows(0, 0);
                setPayloads(0, 0, 0);
                replicas.decrementAndGet();
                tenants.computeIfPresent(
                        namespace, (_, left) -> --left.replicas == 0 ? null : left);
                closed = true;
            }
        }
    }

    public Share open(long group, NamespaceName namespace) {
        replicas.incrementAndGet();
        return new Share(group, namespace);
    }

    /** Counts a change of state that only a leader holds. */
    public void add(Use use, long bytes) {
        used.addAndGet(use.ordinal(), bytes);
    }

    public long used(Use use) {
        return used.get(use.ordinal());
    }

    private long used() {
        long sum = 0;
        for (int use = 0; use < USES; use++) {
            sum += used.get(use);
        }
        return sum;
    }

    /** Sets whether replicas are still to be opened. All free heap is kept for their state. */
    public void setPartial(boolean opening) {
        partial = opening;
    }

    public boolean isPartial() {
        return partial;
    }

    private long free(long heapBytes) {
        return partial ? 0 : forState(heapBytes) - used();
    }

    private long forState(long heapBytes) {
        return (heapBytes - ReplicaCost.ofReplicas(replicas.get())) / 3 * 2;
    }

    /** Tells whether a use may grow by these bytes. */
    public boolean admits(long heapBytes, Use use, long bytes) {
        return used(use) + bytes <= heapBytes / 16 || bytes <= free(heapBytes);
    }

    /**
     * Returns the bytes that a pipeline or group may add to the backlog that it holds. The last
     * eighth is kept for those that hold little, so a stuck one does not stop the others.
     */
    public long room(long heapBytes, long ownBytes) {
        return roomBeside(heapBytes, ownBytes, 0);
    }

    private long roomBeside(long heapBytes, long ownBytes, long keptBytes) {
        long held = used(Use.BACKLOG) + used(Use.RESERVED);
        long limit = Math.clamp(free(heapBytes) + held, heapBytes / 16, mostBacklog(heapBytes));
        long free = limit - held;
        return Math.max(
                0, Math.max(free - limit / 8, (free - keptBytes - SHARE * ownBytes) / (SHARE + 1)));
    }

    /**
     * Returns the bytes that copied backlogs may add. Their source has admitted them, so they may
     * use the reserves too.
     */
    public long copyRoom(long heapBytes) {
        return mostBacklog(heapBytes) - used(Use.BACKLOG);
    }

    /** Counts a change of the sessions in which a team reads the state of pipelines. */
    public void addExport(Team team, long bytes) {
        copies.take(team, bytes);
        add(Use.CACHE, bytes);
    }

    /**
     * Tells whether the team's sessions, without these bytes, are within its share of 1/8 of the
     * heap.
     */
    public boolean admitsExport(long heapBytes, Team team, long exceptBytes) {
        long own = copies.held(team) - exceptBytes;
        return own == 0
                || team.equals(Team.UNLIMITED)
                || Shares.allows(team, own, copies.used() - exceptBytes, heapBytes / 8);
    }

    /** Tells whether the backlogs have grown beyond their limit after they were admitted. */
    public boolean hasOutgrown(long heapBytes) {
        return used(Use.BACKLOG) > mostBacklog(heapBytes) / 5 * 4; // the rest is for snapshots
    }

    /** Returns the heap for the lists of one pipeline on one partition. */
    public ListHeapBudget listRoom(long heapBytes) {
        return new ListHeapBudget(
                part(room(heapBytes, heapBytes)),
                Math.max(1, part(heapBytes / LIST_SHARE)),
                used(Use.BACKLOG) < mostBacklog(heapBytes));
    }

    /** Admits a large read of payloads, if it is the only one or all fit 1/16 of the heap. */
    public boolean tryLoad(long heapBytes, long bytes) {
        long before = loading.get();
        return (before == 0 || before + bytes <= heapBytes / 16)
                && loading.compareAndSet(before, before + bytes);
    }

    public void loaded(long bytes) {
        loading.addAndGet(-bytes);
    }

    /** The large payloads of pipelines on their way into a log. They wait only for this node. */
    public ByteQueue largeWrites() {
        return largeWrites;
    }

    /** The large payloads of pipelines on their way to a worker or a sibling partition. */
    public ByteQueue largeSends() {
        return largeSends;
    }

    /** The large outputs on their way to a stream. They hold back their stages while they wait. */
    public ByteQueue largeOutputs() {
        return largeOutputs;
    }

    /**
     * Returns the heap that the node needs for a large payload. The three queues together hold up
     * to five copies, beside the state.
     */
    public long heapFor(long payloadBytes) {
        return 6 * payloadBytes + used(Use.BACKLOG) + used(Use.HISTORY);
    }

    private static long mostBacklog(long heapBytes) {
        return heapBytes / 16 * 7;
    }

    /**
     * Tells whether the node is about to run out of memory. Its leaders admit less, so the state
     * comes from an older version, a larger heap, or other nodes.
     */
    public boolean isOverfilled(long heapBytes) {
        return used(Use.BACKLOG) + used(Use.HISTORY) > heapBytes / 8 * 5
                || used() - used(Use.RESERVED) + ReplicaCost.ofReplicas(0) / 2 > heapBytes / 8 * 7;
    }

    /** Returns the JVM option for a heap that also holds the state that was given up. */
    public String neededHeap() {
        return HeapNeed.setting(
                ReplicaCost.ofReplicas(replicas.get()) + 2 * (used() + unloaded.get()));
    }

    /** Returns the bytes by control group, without the groups that hold next to nothing. */
    public Map<Long, Long> byGroup() {
        return Map.copyOf(byGroup);
    }

    /** Counts a change of the number of pipelines on the replicas of the node. */
    public void addPipelines(int count) {
        if (count != 0) {
            pipelines.addAndGet(count);
        }
    }

    /** Returns the equal part of these bytes for one pipeline on one partition. */
    public long part(long bytes) {
        return bytes / Math.max(1, pipelines.get());
    }
}
