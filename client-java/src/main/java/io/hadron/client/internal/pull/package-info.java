/**
 * Pulling, as far as groups, stages and topics share it: demand, the short buffer, and its memory.
 */
@NullMarked
package io.hadron.client.internal.pull;

import org.jspecify.annotations.NullMarked;
