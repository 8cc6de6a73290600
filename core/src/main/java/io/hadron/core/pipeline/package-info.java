/**
 * The pipelines of one partition: their instances, the tasks of their stages, and their outputs.
 * The entry point is {@link io.hadron.core.pipeline.PipelineMachine}, with {@code PipelineInput},
 * {@code PipelineEffect} and {@code PipelineEntry} as its vocabularies. {@code PipelineLeader} and
 * its parts decide entries; only {@code PipelineState} and its appliers change the stored state.
 */
@NullMarked
package io.hadron.core.pipeline;

import org.jspecify.annotations.NullMarked;
