package io.hadron.server.node;

import io.hadron.control.log.MalformedMessageException;
import io.hadron.control.log.ReplicaLog;
import io.hadron.control.node.Partitions;
import io.hadron.control.node.ReplicaDirector;
import io.hadron.control.node.TransactionRoutes;
import io.hadron.control.session.Payload;
import io.hadron.control.shard.HeapAccount;
import io.hadron.control.shard.Shard;
import io.hadron.control.stream.Compaction;
import io.hadron.core.cluster.leadership.LeaderChoice.LogEnd;
import io.hadron.core.cluster.placement.DiskBudget;
import io.hadron.core.model.ControlGroupId;
import io.hadron.core.model.NodeId;
import io.hadron.core.replication.LogSummary;
import io.hadron.core.replication.PeerMessage;
import io.hadron.proto.frame.FrameException;
import io.hadron.proto.wire.peer.TransactionMessage;
import io.hadron.server.cluster.GroupTraffic;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/** Passes messages of other nodes to the shards of their control groups. Any thread. */
record DirectedTraffic(
        ReplicaDirector director,
        Partitions partitions,
        TransactionRoutes routes,
        Troubles.Disk disk,
        HeapAccount heap,
        DiskGauge gauge)
        implements GroupTraffic {
    @Override
    public void received(NodeId from, long group, PeerMessage message, @Nullable Payload bytes)
            throws FrameException {
        try {
            director.queues().received(from, group, message, bytes);
        } catch (MalformedMessageException e) {
            throw new FrameException("control group " + group + ": " + e.getMessage());
        }
    }

    @Override
    public void confirmed(NodeId from, long group, long copy, int parts) {
        ReplicaLog log = partitions.log(group);
        if (log != null) {
            log.shard().execute(() -> log.confirmed(from, copy, parts));
        }
    }

    @Override
    public void peerChanged(NodeId peer, boolean up) {
        director.queues().peerChanged(peer, up);
    }

    @Override
    public void received(TransactionMessage message) {
        routes.received(message);
    }

    @Override
    public boolean isDiskFull() {
        return disk.isFull().getAsBoolean();
    }

    @Override
    public DiskBudget.Report diskReport() {
        return gauge.report();
    }

    @Override
    public boolean isDiskLow() {
        return disk.isLow().getAsBoolean();
    }

    @Override
    public int failedCompactions() {
        return (int) partitions.all().stream().filter(Compaction::isFailing).count();
    }

    @Override
    public Set<Long> stopped() {
        return partitions.stopped();
    }

    @Override
    public Map<Long, Long> stateBytes() {
        return heap.byGroup();
    }

    @Override
    public CompletableFuture<Map<ControlGroupId, LogState>> survey(
            Collection<ControlGroupId> groups) {
        // A node that still opens replicas refuses some clients, so it should lead no further ones.
        boolean opening = heap.isPartial();
        Map<Shard, List<ReplicaLog>> byShard = new HashMap<>();
        for (ControlGroupId id : groups) {
            ReplicaLog log = partitions.log(id.value());
            // A group that has been given up here must not lead, so its log is not reported.
            if (log != null && !partitions.hasGivenUp(id.value())) {
                byShard.computeIfAbsent(log.shard(), shard -> new ArrayList<>()).add(log);
            }
        }
        Map<ControlGroupId, LogState> found = new ConcurrentHashMap<>();
        List<CompletableFuture<Void>> parts = new ArrayList<>();
        byShard.forEach((shard, logs) -> {
            CompletableFuture<Void> part = new CompletableFuture<>();
            parts.add(part);
            shard.execute(() -> {
                for (ReplicaLog log : logs) {
                    if (opening && !log.isLeader()) {
                        continue;
                    }
                    log.expectHandover(); // every planned move begins with a survey
                    LogSummary summary = log.summary();
                    found.put(
                            new ControlGroupId(log.group()),
                            new LogState(
                                    new LogEnd(summary.lastTerm(), summary.endOffset()),
                                    log.isInUse()));
                }
                part.complete(null);
            });
        });
        return CompletableFuture.allOf(parts.toArray(CompletableFuture<?>[]::new))
                .thenApply(done -> found);
    }
}
