/**
 * Streams as Kafka's topics: their names, ids and leaders, and the requests that create, change and
 * delete them.
 */
@NullMarked
package io.hadron.kafka.topic;

import org.jspecify.annotations.NullMarked;
