/** Copies partitions with their offsets, for links, backups and restores. Not for applications. */
@NullMarked
package io.hadron.client.internal.copy;

import org.jspecify.annotations.NullMarked;
