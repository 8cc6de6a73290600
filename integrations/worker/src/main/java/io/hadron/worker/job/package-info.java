/**
 * Runs jobs: lists the input into tasks, stores a result for each, collects them, and deletes the
 * job after its {@code keep}.
 */
@NullMarked
package io.hadron.worker.job;

import org.jspecify.annotations.NullMarked;
