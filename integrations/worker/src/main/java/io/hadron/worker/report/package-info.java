/** Collects the figures and errors of a worker, removes secrets from them, and publishes them. */
@NullMarked
package io.hadron.worker.report;

import org.jspecify.annotations.NullMarked;
