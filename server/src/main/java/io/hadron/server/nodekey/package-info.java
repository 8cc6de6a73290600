/**
 * Mutual TLS between the nodes of a cluster. All nodes derive one key from the cluster secret, and
 * trust only that key.
 */
@NullMarked
package io.hadron.server.nodekey;

import org.jspecify.annotations.NullMarked;
