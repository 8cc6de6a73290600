package io.hadron.client.admin;

import java.time.Duration;
import java.util.List;

/**
 * The result of a call that takes access away. The change is durable.
 *
 * @param silentNodes nodes that did not confirm the change, and may still grant the access
 * @param maxStale a node that is cut off stops serving after this time; zero = it never does
 */
public record Revocation(List<String> silentNodes, Duration maxStale) {
    public Revocation {
        silentNodes = List.copyOf(silentNodes);
    }
}
