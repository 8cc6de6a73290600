/**
 * Fills the mirrors that a node leads. A Java client reads the source of each link, and the batches
 * enter through the door.
 */
@NullMarked
package io.hadron.links;

import org.jspecify.annotations.NullMarked;
