/**
 * Answers Kafka's requests on consumer groups and offsets, after the check of rights and topics.
 */
@NullMarked
package io.hadron.kafka.group;

import org.jspecify.annotations.NullMarked;
