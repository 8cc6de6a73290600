package io.hadron.server.kafka;

import io.hadron.control.session.BufferPool;
import io.hadron.core.cluster.MetadataView;
import io.hadron.core.model.NodeId;
import io.hadron.server.api.Api;
import io.hadron.server.api.calls.ServingWaiter;
import io.hadron.server.config.ServerConfig;
import io.hadron.server.metrics.BrokerMetrics;
import java.util.UUID;

/** The node, as its Kafka listener sees it. Thread-safe. */
public interface KafkaHost {
    /** The node property with the host and port for Kafka's clients. Absent without a listener. */
    String ADDRESS_PROPERTY = "kafkaAddress";

    ServerConfig config();

    NodeId self();

    UUID clusterId();

    /** The door. A client's request goes through the connection of that client. */
    Api api();

    /** The metadata as this node has it, not filtered by rights. */
    MetadataView metadata();

    /** Tells of changes of the metadata. */
    ServingWaiter watch();

    BufferPool buffers();

    BrokerMetrics metrics();
}
