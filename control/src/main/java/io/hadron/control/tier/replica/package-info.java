/**
 * One replica's work with the tier: uploads, reads, retention and repair. The partition meets it as
 * {@link io.hadron.control.stream.PartitionTier}. The packs and the bucket, which all replicas of a
 * node share, are in {@code control.tier}.
 */
@NullMarked
package io.hadron.control.tier.replica;

import org.jspecify.annotations.NullMarked;
