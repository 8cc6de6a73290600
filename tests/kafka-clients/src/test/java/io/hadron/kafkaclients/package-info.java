/**
 * Runs Kafka's clients, frameworks and tools against three nodes, and kills a leader while they
 * work. Each client is a process; its source is in the folder {@code programs}.
 */
@NullMarked
package io.hadron.kafkaclients;

import org.jspecify.annotations.NullMarked;
