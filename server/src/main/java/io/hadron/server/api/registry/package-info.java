/** The request that passes schemas of the node's registry on to readers. */
@NullMarked
package io.hadron.server.api.registry;

import org.jspecify.annotations.NullMarked;
