/** Writes, reads and deletes the packs of tiered streams, through a port to the bucket. */
@NullMarked
package io.hadron.control.tier;

import org.jspecify.annotations.NullMarked;
