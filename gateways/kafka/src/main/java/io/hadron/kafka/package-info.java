/** Serves Kafka's protocol. {@link io.hadron.kafka.Areas} lists the parts that answer requests. */
@NullMarked
package io.hadron.kafka;

import org.jspecify.annotations.NullMarked;
