package io.hadron.server.link;

import io.hadron.control.session.BufferPool;
import io.hadron.core.cluster.MetadataView;
import io.hadron.core.model.NodeId;
import io.hadron.server.api.Api;
import io.hadron.server.api.calls.ServingWaiter;
import io.hadron.server.api.link.LinkAccess;
import io.hadron.server.config.ServerConfig;
import io.hadron.server.metrics.BrokerMetrics;

/** The node, as the copier of its links sees it. Thread-safe. */
public record LinkHost(
        ServerConfig config,
        Api api,
        ServingWaiter watch,
        BufferPool buffers,
        BrokerMetrics metrics) {
    public NodeId self() {
        return LinkAccess.of(api).node().self();
    }

    /** The metadata as this node has it, not filtered by rights. */
    public MetadataView metadata() {
        return watch.current();
    }
}
