/** Measures the direct memory of a client, in a process of its own. */
@NullMarked
package io.hadron.bench.memory;

import org.jspecify.annotations.NullMarked;
