/** Tests of the cleaner on three replicas in one thread. */
@NullMarked
package io.hadron.control.compaction;

import org.jspecify.annotations.NullMarked;
