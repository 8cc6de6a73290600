/**
 * The planner: one task for each source, which lists the input into the stream {@code seen}, turns
 * new splits into tasks, and trims the owned streams.
 */
@NullMarked
package io.hadron.worker.plan;

import org.jspecify.annotations.NullMarked;
