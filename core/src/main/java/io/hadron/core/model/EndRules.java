package io.hadron.core.model;

import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A pipeline's rules for the end of an instance.
 *
 * @param returns the outputs that are the result of an instance
 * @param events null = no end is published
 * @param historyTime how long an ended instance is kept; null = until {@code history} is full
 * @param timeout the time after which an open instance is cancelled; null = never
 */
public record EndRules(
        List<StageSpec.Dependency> returns,
        @Nullable Events events,
        @Nullable Duration historyTime,
        @Nullable Duration timeout) {
    public static final EndRules NONE = new EndRules(List.of(), null, null, null);

    /** The states that have an event. */
    public static final List<String> STATES =
            List.of("done", "compensated", "cancelled", "deadLettered", "parked");

    /**
     * The stream that gets an event for each end.
     *
     * @param states some of {@link #STATES}; empty = all
     */
    public record Events(ObjectName stream, List<String> states) {
        public Events {
            states = List.copyOf(states);
            if (!STATES.containsAll(states)) {
                throw new IllegalArgumentException("the states are " + String.join(", ", STATES));
            }
        }

        public boolean includes(String state) {
            return states.isEmpty() || states.contains(state);
        }
    }

    public EndRules {
        returns = List.copyOf(returns);
        historyTime = historyTime == null ? null : EventRules.checkTime(historyTime);
        timeout = timeout == null ? null : EventRules.checkTime(timeout);
    }
}
