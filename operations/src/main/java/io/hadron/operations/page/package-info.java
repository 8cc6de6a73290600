/**
 * Reads a stream in pages, or follows it. A cursor holds the whole position, so any node can
 * continue.
 */
@NullMarked
package io.hadron.operations.page;

import org.jspecify.annotations.NullMarked;
