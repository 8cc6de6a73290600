package io.hadron.operations.cluster;

/**
 * The moves that spread replicas and leaders evenly.
 *
 * @param changes the number of moves that were started
 * @param done whether no further move is needed
 */
public record RebalanceResult(int changes, boolean done) {}
