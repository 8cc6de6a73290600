/**
 * Submits and cancels jobs, and reads their state and results from their streams. No function needs
 * a live worker.
 */
@NullMarked
package io.hadron.operations.job;

import org.jspecify.annotations.NullMarked;
