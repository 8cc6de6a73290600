package io.hadron.operations.cluster;

import com.fasterxml.jackson.annotation.JsonUnwrapped;
import io.hadron.client.admin.ClusterStatus;

/**
 * A node that hands over its replicas and leaders.
 *
 * @param empty whether it has none left
 */
public record DrainingNode(@JsonUnwrapped NodeRow node, boolean empty) {
    static DrainingNode of(ClusterStatus.Node node) {
        return new DrainingNode(NodeRow.of(node), node.replicas() == 0 && node.leaders() == 0);
    }
}
