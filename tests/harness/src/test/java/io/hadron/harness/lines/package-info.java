/** Tests of the checker of lines. */
@NullMarked
package io.hadron.harness.lines;

import org.jspecify.annotations.NullMarked;
