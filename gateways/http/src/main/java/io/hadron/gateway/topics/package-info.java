/** Sends messages and requests to topics, and listens to them. */
@NullMarked
package io.hadron.gateway.topics;

import org.jspecify.annotations.NullMarked;
