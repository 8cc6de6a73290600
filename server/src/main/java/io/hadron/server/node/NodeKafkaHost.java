package io.hadron.server.node;

import io.hadron.control.session.BufferPool;
import io.hadron.core.cluster.MetadataView;
import io.hadron.core.model.NodeId;
import io.hadron.server.api.Api;
import io.hadron.server.api.calls.ServingWaiter;
import io.hadron.server.config.ServerConfig;
import io.hadron.server.kafka.KafkaHost;
import io.hadron.server.metrics.BrokerMetrics;
import java.util.UUID;

/** Shows a node to its Kafka listener. */
record NodeKafkaHost(
        ServerConfig config,
        NodeIdentity identity,
        Api api,
        ServingWaiter watch,
        BufferPool buffers,
        BrokerMetrics metrics)
        implements KafkaHost {
    @Override
    public NodeId self() {
        return identity.self();
    }

    @Override
    public UUID clusterId() {
        return identity.cluster();
    }

    @Override
    public MetadataView metadata() {
        return watch.current();
    }
}
