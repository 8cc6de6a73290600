/**
 * The cleaner of a node. It carries out the passes of key compaction in short steps, away from the
 * shards.
 */
@NullMarked
package io.hadron.control.compaction;

import org.jspecify.annotations.NullMarked;
