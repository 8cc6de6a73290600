/** Kills a node with many waiting instances, and measures how long an approval waits. */
@NullMarked
package io.hadron.bench.waiting;

import org.jspecify.annotations.NullMarked;
