package io.hadron.server.admin;

import io.hadron.server.gateway.MemoryBudget;
import java.time.Duration;

/**
 * The limits of the admin port.
 *
 * @param memory for bodies, and for the gateway's answers and buffers
 * @param idle a connection without a request in progress is closed after this time
 * @param stall the longest time in which a body or an answer may make no progress
 */
public record PortLimits(int connections, MemoryBudget memory, Duration idle, Duration stall) {
    public static PortLimits of(int connections) {
        return new PortLimits(
                connections,
                new MemoryBudget(32 << 20),
                Duration.ofSeconds(90),
                Duration.ofSeconds(30));
    }
}
