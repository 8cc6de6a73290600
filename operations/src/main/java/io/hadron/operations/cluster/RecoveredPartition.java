package io.hadron.operations.cluster;

import java.util.List;

/**
 * A partition that was restored from one copy.
 *
 * @param partition such as {@code shop/orders/0}
 * @param leader the node whose copy is kept
 * @param term its new term
 * @param lost the data that may be lost, for people
 */
public record RecoveredPartition(String partition, String leader, long term, List<String> lost) {}
