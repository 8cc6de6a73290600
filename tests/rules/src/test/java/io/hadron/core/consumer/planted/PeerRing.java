package io.hadron.core.consumer.planted;

import io.hadron.core.partition.planted.PartitionPeer;

/** Offends on purpose: with {@link PartitionPeer}, two packages need each other. */
public record PeerRing(PartitionPeer peer) {}
