/**
 * Drives the pipelines of a partition: reads events, sends tasks to workers, and writes outputs to
 * their streams.
 */
@NullMarked
package io.hadron.control.pipeline;

import org.jspecify.annotations.NullMarked;
