/**
 * Slows down callers that exceed their quota on this node. Bytes are charged when they pass, so a
 * record of any size gets through; the debt delays the next ones. Nothing here waits while it holds
 * a buffer of the node. Locks are taken in the order channel, connection, account, bucket.
 */
@NullMarked
package io.hadron.server.quota;

import org.jspecify.annotations.NullMarked;
