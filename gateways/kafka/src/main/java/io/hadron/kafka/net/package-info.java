/**
 * The connections of Kafka's clients: frames, their limits, the order of answers, and quotas. The
 * state of a connection belongs to its event loop.
 */
@NullMarked
package io.hadron.kafka.net;

import org.jspecify.annotations.NullMarked;
