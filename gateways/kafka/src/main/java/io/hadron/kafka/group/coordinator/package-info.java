/**
 * Runs Kafka's group coordinator as a library, on the partitions of {@code _hadron/kafka-groups}.
 */
@NullMarked
package io.hadron.kafka.group.coordinator;

import org.jspecify.annotations.NullMarked;
