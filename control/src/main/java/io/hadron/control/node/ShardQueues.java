package io.hadron.control.node;

import io.hadron.control.log.Arrivals;
import io.hadron.control.log.LogServices;
import io.hadron.control.log.MalformedMessageException;
import io.hadron.control.log.PeerPayload;
import io.hadron.control.log.ReplicaLog;
import io.hadron.control.session.Payload;
import io.hadron.control.shard.Shard;
import io.hadron.core.model.ControlGroup;
import io.hadron.core.model.NodeId;
import io.hadron.core.replication.PeerMessage;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/**
 * Assigns control groups to shards, and passes messages and connections of other nodes to their
 * logs. A message never overtakes a designation that waits in the shard's queue. Thread-safe.
 */
public final class ShardQueues {
    private final List<DesignationQueue> queues = new ArrayList<>();
    private final List<PeerChanges> peerChanges = new ArrayList<>();
    private final Map<Long, DesignationQueue> places = new ConcurrentHashMap<>();
    private final Partitions partitions;

    ShardQueues(
            List<? extends Shard> shards,
            Partitions partitions,
            ReplicaLifecycle replicas,
            LogServices logs,
            BackgroundPace pace) {
        this.partitions = partitions;
        for (Shard shard : shards) {
            queues.add(new DesignationQueue(shard, partitions, replicas, logs, pace));
            peerChanges.add(new PeerChanges(shard, partitions, pace));
        }
    }

    /** Returns the group's queue, and remembers it for messages that name only the group's id. */
    DesignationQueue place(ControlGroup group) {
        DesignationQueue queue = of(group);
        places.put(group.id().value(), queue);
        return queue;
    }

    /** Forgets a group. Returns its queue, or any queue if the group had none. */
    DesignationQueue remove(long group) {
        return Objects.requireNonNullElse(places.remove(group), queues.getFirst());
    }

    void clear() {
        queues.forEach(queue -> queue.shard().execute(queue::clear));
    }

    /** Returns true if designations wait for their turn. */
    public boolean isBusy() {
        for (int i = 0; i < queues.size(); i++) {
            if (queues.get(i).isBusy()) {
                return true;
            }
        }
        return false;
    }

    /** Returns the queue in which a designation of the group may wait, or null. */
    private @Nullable DesignationQueue busyQueue(long group) {
        return isBusy() ? places.get(group) : null;
    }

    void hurry(long group) {
        for (int i = 0; i < peerChanges.size(); i++) {
            peerChanges.get(i).hurry(group);
        }
        DesignationQueue queue = busyQueue(group);
        if (queue != null) {
            queue.shard().execute(() -> queue.advance(group));
        }
    }

    DesignationQueue of(ControlGroup group) {
        int hash = Long.hashCode(group.stream().value() * 31 + group.partition());
        return queues.get(Math.floorMod(hash, queues.size()));
    }

    /**
     * Passes a message of another node to the group's log, and takes over its payload. Messages for
     * groups that are not designated here are dropped; the sender repeats them. Called on the
     * connection's thread.
     *
     * @throws MalformedMessageException if the payload does not match the message; the connection
     *     should be closed
     */
    public void received(NodeId from, long group, PeerMessage message, @Nullable Payload bytes)
            throws MalformedMessageException {
        DesignationQueue queue = busyQueue(group);
        if (queue != null) {
            PeerPayload checked = Arrivals.check(message, bytes);
            queue.shard().execute(() -> queue.received(from, group, message, checked));
            return;
        }
        ReplicaLog log = partitions.log(group);
        if (log == null) {
            if (bytes != null) {
                bytes.release();
            }
            return;
        }
        PeerPayload payload = Arrivals.check(message, bytes);
        Runnable task = () -> log.received(from, message, payload);
        if (payload instanceof PeerPayload.Records) {
            log.shard().executeHere(task);
        } else {
            log.shard()
                    .execute(task); // may read from disk, so it must run on the shard's own thread
        }
    }

    /** Reports that a node was connected, reconnected or disconnected. */
    public void peerChanged(NodeId peer, boolean up) {
        peerChanges.forEach(changes -> changes.changed(peer, up));
    }
}
