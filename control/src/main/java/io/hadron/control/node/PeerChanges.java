package io.hadron.control.node;

import io.hadron.control.consumer.ConsumerController;
import io.hadron.control.log.ReplicaLog;
import io.hadron.control.shard.Shard;
import io.hadron.control.stream.ReadablePartition;
import io.hadron.core.model.NodeId;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.SequencedSet;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Tells the logs of a shard that a node was connected or disconnected. Logs in use hear of it at
 * once, so their questions reach a starting node first. Many idle logs follow in slices. Dormant
 * ones hear of it when they wake. Shard thread only.
 */
final class PeerChanges {
    private static final class Round {
        private final SequencedSet<ReplicaLog> logs = new LinkedHashSet<>();
        private final boolean up;

        Round(boolean up) {
            this.up = up;
        }
    }

    private final Shard shard;
    private final Partitions partitions;
    private final BackgroundPace pace;

    /** A later change of a node replaces the rest of its round. */
    private final Map<NodeId, Round> rounds = new ConcurrentHashMap<>();

    PeerChanges(Shard shard, Partitions partitions, BackgroundPace pace) {
        this.shard = shard;
        this.partitions = partitions;
        this.pace = pace;
    }

    /** Thread-safe. */
    void changed(NodeId peer, boolean up) {
        shard.execute(() -> begin(peer, up));
    }

    /**
     * Ends the wait of a control group that a client asks for, and of its consumers. Thread-safe.
     */
    void hurry(long group) {
        ReplicaLog log = rounds.isEmpty() ? null : partitions.log(group);
        if (log != null && log.shard().equals(shard)) {
            shard.execute(() -> {
                catchUp(log);
                ConsumerController consumers = partitions.consumersOf(group);
                if (consumers != null) {
                    catchUp(consumers.log());
                }
            });
        }
    }

    private void catchUp(ReplicaLog log) {
        rounds.forEach((peer, round) -> {
            if (round.logs.remove(log)) {
                log.peer(peer, round.up);
            }
        });
    }

    private void begin(NodeId peer, boolean up) {
        List<ReplicaLog> logs = partitions.logs();
        Round round = new Round(up);
        for (ReplicaLog log : logs) {
            if (!log.shard().equals(shard) || skipsDormant(log)) {
                continue;
            }
            if (logs.size() <= pace.few() || log.isInUse()) {
                log.peer(peer, up);
            } else {
                round.logs.add(log);
            }
        }

        rounds.remove(peer);
        if (!round.logs.isEmpty()) {
            rounds.put(peer, round);
            // The logs in use get a head start, which grows with the flood of messages behind them.
            shard.schedule(
                    round.logs.size() / pace.slice() * pace.pauseMs(), () -> slice(peer, round));
        }
    }

    private boolean skipsDormant(ReplicaLog log) {
        ConsumerController consumers = partitions.peekConsumers(log.group());
        ReadablePartition partition =
                consumers == null ? partitions.peek(log.group()) : consumers.partition();
        if (partition == null || log.isInUse() || !partition.dormancy().isDormant()) {
            return false;
        }
        partition.dormancy().setMissedPeers(true);
        return true;
    }

    private void slice(NodeId peer, Round round) {
        if (round.equals(rounds.get(peer))) {
            for (int i = 0; i < pace.slice() && !round.logs.isEmpty(); i++) {
                round.logs.removeFirst().peer(peer, round.up);
            }
            if (!round.logs.isEmpty()) {
                pace.later(shard, () -> slice(peer, round));
            } else {
                rounds.remove(peer);
            }
        }
    }
}
