package io.hadron.control.log;

import io.hadron.control.shard.Shard;
import io.hadron.core.model.NodeId;
import io.hadron.core.replication.PeerMessage;
import io.hadron.storage.SpaceState;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;

/**
 * Keeps the log for replicas that get a state with rows, until they have caught up. Such a copy
 * takes longer than the time between two snapshots. Without the hold, each copy would end below the
 * low mark, and begin anew. Shard thread only.
 */
final class TrimHold {
    /** A replica without progress for this long holds nothing. */
    private static final long IDLE_NANOS = TimeUnit.SECONDS.toNanos(60);

    private static final long CHECK_MS = 1_000;

    private record Need(long from, long sinceNanos) {}

    private final ReplicaLog log;
    private Map<NodeId, Need> needs = Map.of();
    private long wanted;
    private boolean isWatched;
    private boolean isClosed;

    TrimHold(ReplicaLog log) {
        this.log = log;
    }

    /** A replica has made progress, and needs the log from this offset on. */
    void keep(NodeId replica, long from) {
        if (needs.isEmpty()) {
            needs = new TreeMap<>(); // most logs never need one
        }
        needs.put(replica, new Need(from, log.shard().nanoTime()));
    }

    void received(NodeId from, PeerMessage message) {
        Need need = needs.get(from);
        if (need != null
                && message instanceof PeerMessage.EntriesAck ack
                && ack.term() == log.term()) {
            if (ack.verifiedEnd() >= log.committedEnd()) {
                needs.remove(from);
            } else if (ack.verifiedEnd() > need.from) {
                keep(from, ack.verifiedEnd());
            }
        }
    }

    /** Returns how far the log may be trimmed now. The rest follows later. */
    long limit(long lowMark) {
        wanted = Math.max(wanted, lowMark);
        if (needs.isEmpty()) {
            return lowMark;
        }
        Shard shard = log.shard();
        boolean isFull = shard.store().health().space() == SpaceState.FULL;
        needs.values().removeIf(need -> isFull || shard.nanoTime() - need.sinceNanos > IDLE_NANOS);
        long allowed = needs.values().stream().mapToLong(Need::from).reduce(lowMark, Math::min);
        if (allowed < lowMark && !isWatched) {
            isWatched = true;
            shard.schedule(CHECK_MS, this::trimAgain);
        }
        return allowed;
    }

    private void trimAgain() {
        isWatched = false;
        if (!isClosed) {
            log.trim(wanted);
        }
    }

    void close() {
        isClosed = true;
    }
}
