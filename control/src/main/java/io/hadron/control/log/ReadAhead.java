package io.hadron.control.log;

import io.hadron.control.shard.Shard;
import io.hadron.core.model.NodeId;
import io.hadron.core.replication.ReplicationEffect.ReadEntries;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;

/**
 * Reads a group's log for other replicas. Entries in memory are returned at once. Disk reads use
 * one {@link ReadLane} per replica, which reads ahead. Shard thread only.
 */
final class ReadAhead {
    /** A lane without requests for this long is dropped. */
    private static final long UNUSED_MS = 5_000;

    private final ReplicaLog log;
    private final Shard shard;
    private final LogServices services;
    private Map<NodeId, ReadLane> lanes = Collections.emptyMap();
    private long term;
    private boolean watched;

    ReadAhead(ReplicaLog log, Shard shard, LogServices services) {
        this.log = log;
        this.shard = shard;
        this.services = services;
    }

    /**
     * Drops all lanes when the term changes: the entries that they hold may have been truncated.
     */
    void inTerm(long now) {
        if (now != term) {
            term = now;
            close();
        }
    }

    /**
     * Reads whole batches like {@link LogReader#read}, up to about one message.
     *
     * @param then receives the result on the shard, unless the term ends first or the replica
     *     requests something else
     */
    void read(ReadEntries read, Consumer<LogRead> then) {
        ReadLane lane = lanes.get(read.to());
        if (lane != null && lane.serves(read, then)) {
            return;
        }
        ReadLane.Part part = new ReadLane.Part(read.from(), then);
        DiskReads all = services.catchUp();
        DiskReads reads = log.isCached() ? all.behind(read.to()) : all;
        boolean fromMemory =
                services.reader()
                        .read(
                                log,
                                read.from(),
                                read.limit(),
                                services.host().sizes().messageBytes(),
                                reads,
                                part);
        if (!fromMemory) {
            if (lanes.isEmpty()) {
                lanes = new HashMap<>(); // most logs never need one
            }
            lanes.computeIfAbsent(read.to(), to -> new ReadLane(log, services, reads, this::read))
                    .begin(part, read, then);
            watch();
        }
    }

    private void watch() {
        if (!watched) {
            watched = true;
            shard.schedule(UNUSED_MS, this::forgetUnused);
        }
    }

    private void forgetUnused() {
        watched = false;
        lanes.values().removeIf(lane -> !lane.isUsed());
        if (!lanes.isEmpty()) {
            watch();
        }
    }

    /** Drops all lanes, with their entries and pending requests. */
    void close() {
        List<ReadLane> all = new ArrayList<>(lanes.values());
        lanes.clear();
        all.forEach(ReadLane::drop);
    }
}
