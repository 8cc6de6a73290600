/** The requests about Kafka's groups, and the place where their coordinator attaches. */
@NullMarked
package io.hadron.server.api.kafkagroup;

import org.jspecify.annotations.NullMarked;
