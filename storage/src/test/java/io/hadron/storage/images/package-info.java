/**
 * Records the system calls of a real store, builds the disks that power cuts and damage could leave
 * of them, and checks each against the writes that the store had acknowledged by then.
 */
@NullMarked
package io.hadron.storage.images;

import org.jspecify.annotations.NullMarked;
