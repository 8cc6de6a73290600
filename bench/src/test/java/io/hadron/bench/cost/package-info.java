/** Tests of the arithmetic, the output and the options of {@code hadron bench cost}. */
@NullMarked
package io.hadron.bench.cost;

import org.jspecify.annotations.NullMarked;
