/** Kills a node with many partitions, and measures how long its clients wait. */
@NullMarked
package io.hadron.bench.restart;

import org.jspecify.annotations.NullMarked;
