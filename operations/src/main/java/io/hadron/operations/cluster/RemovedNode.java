package io.hadron.operations.cluster;

import java.util.List;

/**
 * A node that has left the cluster for good.
 *
 * @param node its id, which cannot be used again
 * @param removed always true
 * @param lost the data that is lost with it, or needs a recovery
 */
public record RemovedNode(String node, boolean removed, List<String> lost) {}
