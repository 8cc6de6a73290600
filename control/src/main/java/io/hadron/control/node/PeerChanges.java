package io.hadron.control.node;

import io.hadron.control.log.ReplicaLog;
import io.hadron.control.shard.Shard;
import io.hadron.core.model.NodeId;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;

/**
 * Tells the logs of a shard that a node was connected or disconnected. Logs in use hear of it at
 * once, so their questions reach a starting node first. Many idle logs follow in slices. Shard
 * thread only.
 */
final class PeerChanges {
    private record Round(boolean up, Iterator<ReplicaLog> logs) {}

    private final Shard shard;
    private final Partitions partitions;
    private final BackgroundPace pace;

    /** A later change of a node replaces the rest of its round. */
    private final Map<NodeId, Round> rounds = new HashMap<>();

    PeerChanges(Shard shard, Partitions partitions, BackgroundPace pace) {
        this.shard = shard;
        this.partitions = partitions;
        this.pace = pace;
    }

    /** Thread-safe. */
    void changed(NodeId peer, boolean up) {
        shard.execute(() -> begin(peer, up));
    }

    private void begin(NodeId peer, boolean up) {
        List<ReplicaLog> logs = partitions.logs();
        List<ReplicaLog> idle = new ArrayList<>();
        for (ReplicaLog log : logs) {
            if (!log.shard().equals(shard)) {
                continue;
            }
            if (logs.size() <= pace.few() || log.isInUse()) {
                log.peer(peer, up);
            } else {
                idle.add(log);
            }
        }
        Round round = new Round(up, idle.iterator());
        rounds.remove(peer);
        if (!idle.isEmpty()) {
            rounds.put(peer, round);
            // The logs in use get a head start, which grows with the flood of messages behind them.
            shard.schedule(idle.size() / pace.slice() * pace.pauseMs(), () -> slice(peer, round));
        }
    }

    private void slice(NodeId peer, Round round) {
        if (round.equals(rounds.get(peer))) {
            for (int i = 0; i < pace.slice() && round.logs().hasNext(); i++) {
                round.logs().next().peer(peer, round.up());
            }
            if (round.logs().hasNext()) {
                pace.later(shard, () -> slice(peer, round));
            } else {
                rounds.remove(peer);
            }
        }
    }
}
