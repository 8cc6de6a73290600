/**
 * The interfaces between a node and the copier of its links. The copier is in another module, so
 * that the server does not need the client.
 */
@NullMarked
package io.hadron.server.link;

import org.jspecify.annotations.NullMarked;
