/**
 * Runs a sink: takes messages within a window, writes them in batches, retries in place, and parks
 * single records.
 */
@NullMarked
package io.hadron.worker.sink;

import org.jspecify.annotations.NullMarked;
