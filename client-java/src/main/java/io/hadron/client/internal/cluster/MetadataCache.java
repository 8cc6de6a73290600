package io.hadron.client.internal.cluster;

import io.hadron.client.NodeAddress;
import io.hadron.client.internal.net.NodeRoutes;
import io.hadron.proto.wire.MetadataResponse;
import io.hadron.proto.wire.NodeInfo;
import io.hadron.proto.wire.StreamInfo;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/**
 * Cached metadata of streams and nodes. Concurrent lookups of one stream share a request. Runs on
 * the event loop.
 */
final class MetadataCache {
    private static final int SHARED_ENTRIES = 64;
    private static final long PRUNE_MS = 1_000;

    private final Lane lane;
    private final Map<StreamName, StreamEntry> streams = new HashMap<>();
    private long nodesVersion;
    private boolean pruning;

    MetadataCache(Lane lane) {
        this.lane = lane;
    }

    private StreamEntry entry(StreamName name) {
        if (!pruning && streams.size() > SHARED_ENTRIES && lane.isShared()) {
            pruning = true;
            lane.later(PRUNE_MS, this::prune);
        }
        return streams.computeIfAbsent(name, n -> new StreamEntry(lane, this, n));
    }

    /** The caller of a gateway chooses the names, and must not fill the node's heap with them. */
    private void prune() {
        pruning = false;
        streams.values().removeIf(StreamEntry::isUnused);
    }

    CompletableFuture<StreamInfo> stream(StreamName name) {
        return entry(name).info();
    }

    /** Returns the cached metadata; null = none. */
    @Nullable StreamInfo known(StreamName name) {
        StreamEntry entry = streams.get(name);
        return entry == null ? null : entry.known();
    }

    /** Marks the stream's metadata as possibly outdated, after a failure. */
    void doubt(StreamName name) {
        StreamEntry entry = streams.get(name);
        if (entry != null) {
            entry.doubt();
        }
    }

    /** Stores the leader that a node named in an error. */
    void hint(StreamName name, int partition, String leader, long term) {
        StreamEntry entry = streams.get(name);
        if (entry != null) {
            entry.hint(partition, leader, term);
        }
    }

    /**
     * Keeps a stream's metadata up to date from now on.
     *
     * @param partition partition, from 0; -1 = any partition
     * @param action runs after every change of the partition's leader
     */
    void listen(StreamName name, int partition, Runnable action) {
        entry(name).listen(partition, action);
    }

    void unlisten(StreamName name, Runnable action) {
        StreamEntry entry = streams.get(name);
        if (entry != null) {
            entry.unlisten(action);
        }
    }

    /** Updates the streams that are cached. */
    void learnStreams(MetadataResponse response) {
        for (StreamInfo info : response.getStreamsList()) {
            StreamEntry entry = streams.get(new StreamName(info.getNamespace(), info.getName()));
            if (entry != null) {
                entry.learn(info);
            }
        }
    }

    /** Learns the nodes' addresses from a response, unless a newer response was already seen. */
    void learnNodes(MetadataResponse response) {
        // A push leaves out an unchanged list.
        if (response.getNodesCount() == 0 || response.getVersion() < nodesVersion) {
            return;
        }
        nodesVersion = response.getVersion();
        Map<String, NodeAddress> nodes = new HashMap<>();
        for (NodeInfo node : response.getNodesList()) {
            if (lane.isShared()) {
                nodes.put(node.getId(), NodeRoutes.standIn(node.getId()));
            } else if (!node.getHost().isEmpty() && node.getPort() > 0 && node.getPort() < 65_536) {
                nodes.put(node.getId(), new NodeAddress(node.getHost(), node.getPort()));
            }
        }
        lane.links().learn(nodes);
    }

    void close() {
        streams.values().forEach(StreamEntry::close);
    }
}
