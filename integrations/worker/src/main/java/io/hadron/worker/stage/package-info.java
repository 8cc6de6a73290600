/** Runs the handler of a pipeline's stage as a service. */
@NullMarked
package io.hadron.worker.stage;

import org.jspecify.annotations.NullMarked;
