/**
 * Finds the code that a document names: built in, given at the start, or pushed. Each version of a
 * plugin is loaded once, and unloaded after its last use.
 */
@NullMarked
package io.hadron.worker.load;

import org.jspecify.annotations.NullMarked;
