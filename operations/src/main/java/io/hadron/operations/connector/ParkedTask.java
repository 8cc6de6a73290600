package io.hadron.operations.connector;

import com.fasterxml.jackson.annotation.JsonUnwrapped;
import java.time.Instant;

/**
 * A task or a record that waits for an operator.
 *
 * @param parkedAt when it was parked
 */
public record ParkedTask(@JsonUnwrapped ConnectorTask task, Instant parkedAt) {}
