/**
 * The application of {@code hadron demo kafka}. Its code uses Kafka's Java client, and nothing of
 * Hadron.
 */
@NullMarked
package io.hadron.cli.demo.kafka;

import org.jspecify.annotations.NullMarked;
