package io.hadron.server.topic;

import io.hadron.core.cluster.MetadataView;
import io.hadron.core.model.FeatureLevel;
import io.hadron.core.model.NodeId;
import io.hadron.proto.wire.peer.NodeMessage;
import io.hadron.proto.wire.peer.TopicNews;
import java.util.function.BiConsumer;
import java.util.function.Supplier;

/**
 * The other nodes, as topics see them.
 *
 * @param network messages to a node keep their order, and are lost only with the connection
 */
public record TopicPeers(
        NodeId self, Supplier<MetadataView> metadata, BiConsumer<NodeId, NodeMessage> network) {
    void send(NodeId to, TopicNews.Builder news) {
        network.accept(to, NodeMessage.newBuilder().setTopic(news).build());
    }

    /** Tells whether all nodes know topics. */
    boolean haveTopics() {
        return metadata.get().featureLevel() >= FeatureLevel.PIPELINES;
    }
}
