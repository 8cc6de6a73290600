package io.hadron.simulation.workflow.model;

import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Everything that a worker learns about a task.
 *
 * @param inputs the values of the present dependencies
 * @param item empty in a stage without items
 * @param cause the failed stage; empty after a cancellation; null in an ordinary stage
 */
public record TaskInputs(
        long revision,
        String event,
        Map<String, List<String>> inputs,
        String item,
        @Nullable String cause) {}
