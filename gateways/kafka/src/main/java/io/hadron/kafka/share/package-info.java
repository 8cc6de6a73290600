/**
 * Kafka's share groups, which are native consumer groups. A share session is a member that pulls,
 * with one delivery channel for each partition. Sessions live on their connection's event loop.
 */
@NullMarked
package io.hadron.kafka.share;

import org.jspecify.annotations.NullMarked;
