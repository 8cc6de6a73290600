/**
 * Reads a Kafka cluster for a link: metadata, batches with their offsets, and the offsets of
 * groups. It sends no request that changes the cluster.
 */
@NullMarked
package io.hadron.links.kafka;

import org.jspecify.annotations.NullMarked;
