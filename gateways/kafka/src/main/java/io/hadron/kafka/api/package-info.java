/**
 * The listener as its handlers see it. An {@link io.hadron.kafka.api.Area} registers handlers, and
 * each handler ends an {@link io.hadron.kafka.api.Exchange}.
 */
@NullMarked
package io.hadron.kafka.api;

import org.jspecify.annotations.NullMarked;
