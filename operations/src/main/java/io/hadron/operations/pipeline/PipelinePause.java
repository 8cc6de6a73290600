package io.hadron.operations.pipeline;

/**
 * The result of pausing or resuming a pipeline.
 *
 * @param pipeline as namespace/name
 * @param paused whether it is paused now
 */
public record PipelinePause(String pipeline, boolean paused) {}
