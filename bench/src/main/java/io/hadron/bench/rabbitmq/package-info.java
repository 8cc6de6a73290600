/**
 * The load drivers for RabbitMQ. They need its stream client, which is fetched only for a
 * comparison: the distribution does not contain that library.
 */
@NullMarked
package io.hadron.bench.rabbitmq;

import org.jspecify.annotations.NullMarked;
