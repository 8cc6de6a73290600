package io.hadron.kafka.topic;

import io.hadron.core.cluster.MetadataView;
import io.hadron.core.model.NodeId;
import io.hadron.core.model.NodeInfo;
import io.hadron.core.model.NodeProfile;
import io.hadron.server.config.HostPort;
import io.hadron.server.kafka.KafkaHost;
import java.util.List;
import java.util.stream.Stream;
import org.apache.kafka.common.Node;
import org.jspecify.annotations.Nullable;

/** The nodes as Kafka's brokers. A node is a broker while it is up and has a Kafka listener. */
public final class Brokers {
    private static final String ADDRESS = KafkaHost.ADDRESS_PROPERTY;

    private Brokers() {}

    public static List<Node> all(MetadataView view) {
        return view.nodes().stream()
                .flatMap(node -> Stream.ofNullable(find(view, node.id())))
                .toList();
    }

    /** Returns null if the node is down or has no listener. */
    public static @Nullable Node find(MetadataView view, NodeId id) {
        NodeInfo node = view.node(id);
        return node == null || !node.isUp() ? null : of(node);
    }

    /** Returns null if the node has no listener. */
    static @Nullable Node of(NodeInfo node) {
        String address = node.properties().get(ADDRESS);
        if (address == null) {
            return null;
        }
        try {
            HostPort at = HostPort.parse(ADDRESS, address);
            return new Node(node.id().value(), at.host(), at.port(), rack(node));
        } catch (IllegalArgumentException e) {
            return null; // an operator can set the property to any text
        }
    }

    /** Kafka's rack is the widest domain of failure, which is usually a zone. */
    private static @Nullable String rack(NodeInfo node) {
        String zone = node.profile().zone();
        return zone.isEmpty() ? node.properties().get(NodeProfile.RACK) : zone;
    }
}
