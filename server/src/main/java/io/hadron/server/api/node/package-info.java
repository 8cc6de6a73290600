/** The operations on nodes and on the cluster. */
@NullMarked
package io.hadron.server.api.node;

import org.jspecify.annotations.NullMarked;
