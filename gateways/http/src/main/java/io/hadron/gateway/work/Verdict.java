package io.hadron.gateway.work;

import io.hadron.client.Event;
import io.hadron.client.StageOutcome;
import java.time.Duration;

/** A worker's decision on one ticket. */
sealed interface Verdict {
    record Ack() implements Verdict {}

    record Reply(Event reply) implements Verdict {}

    record Extend(Duration time) implements Verdict {}

    /** Outputs, a retry or a reject, as in {@code pipeline work}. */
    record Result(StageOutcome outcome) implements Verdict {}
}
