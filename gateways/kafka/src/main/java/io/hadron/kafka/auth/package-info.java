/** SASL. Takes the token out of a client's messages, and leaves its check to the node's door. */
@NullMarked
package io.hadron.kafka.auth;

import org.jspecify.annotations.NullMarked;
