package io.hadron.operations.pipeline;

/**
 * The result of running an ended instance again.
 *
 * @param pipeline as namespace/name
 * @param id the instance with the number of its new run, such as 0/42#2
 */
public record RerunResult(String pipeline, String id) {}
