/**
 * Runs the decisions and codecs of the cluster controller for a large cluster, in one process,
 * without network and disk.
 */
@NullMarked
package io.hadron.bench.scale;

import org.jspecify.annotations.NullMarked;
