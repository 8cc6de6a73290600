/**
 * The pipelines of one partition: their instances, the tasks of their stages, and their outputs.
 * The entry point is {@link io.hadron.core.pipeline.PipelineMachine}. Each of the packages {@code
 * model}, {@code state}, {@code view}, {@code copy} and {@code decide} sees only those before it.
 */
@NullMarked
package io.hadron.core.pipeline;

import org.jspecify.annotations.NullMarked;
