/**
 * A store's directory apart from its data: paths, lock, identity, free space, and the evidence of
 * how it was stopped.
 */
@NullMarked
package io.hadron.storage.files;

import org.jspecify.annotations.NullMarked;
