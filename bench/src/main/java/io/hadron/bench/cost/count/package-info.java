/** Counts the work of a node's process, thread by thread. Linux only. */
@NullMarked
package io.hadron.bench.cost.count;

import org.jspecify.annotations.NullMarked;
