/**
 * Fills the mirrors that a node leads. The source of a link is Hadron or Kafka, and the batches
 * enter through the door.
 */
@NullMarked
package io.hadron.links;

import org.jspecify.annotations.NullMarked;
