/**
 * A small certificate authority in a folder, for clusters that have none. A running node does not
 * use it.
 */
@NullMarked
package io.hadron.server.certs;

import org.jspecify.annotations.NullMarked;
