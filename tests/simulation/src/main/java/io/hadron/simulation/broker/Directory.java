package io.hadron.simulation.broker;

import io.hadron.core.model.NodeId;
import io.hadron.storage.memory.DiskView;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Finds the nodes of the cluster, their processes and their disks. */
public interface Directory {

    /** All nodes, in ascending order. */
    List<NodeId> nodes();

    /** The current process of a node, or null. */
    @Nullable Broker process(NodeId node);

    /** The data that is durable under the node's sync mode. */
    DiskView durable(NodeId node);

    /** Everything on a node's disk, synced or not. */
    DiskView written(NodeId node);
}
