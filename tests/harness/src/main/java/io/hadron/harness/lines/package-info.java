/**
 * Files of numbered lines, worker processes that read them into a stream, and the checker of that
 * stream.
 */
@NullMarked
package io.hadron.harness.lines;

import org.jspecify.annotations.NullMarked;
