/**
 * The requests that write, read, find and delete records. Batches and offsets pass unchanged, so
 * Kafka's clients and native ones name a record alike.
 */
@NullMarked
package io.hadron.kafka.records;

import org.jspecify.annotations.NullMarked;
