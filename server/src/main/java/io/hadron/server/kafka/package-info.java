/** The interfaces between a node and its Kafka listener, which lives in a module of its own. */
@NullMarked
package io.hadron.server.kafka;

import org.jspecify.annotations.NullMarked;
