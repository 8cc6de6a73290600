package io.hadron.simulation.workflow.model;

/**
 * A task, over all its attempts.
 *
 * @param item 0 in a stage without items
 */
public record TaskId(long offset, int run, String stage, int item) {}
