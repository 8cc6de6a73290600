package io.hadron.operations.group;

import java.time.Duration;

/** The decision of a consumer on a message. */
public sealed interface Verdict {
    record Ack() implements Verdict {}

    /** Delivers the message again after the delay; zero = the group's back-off. */
    record Nack(Duration delay) implements Verdict {}

    record Reject(String reason) implements Verdict {}

    /** Returns the message to its group when the consumer closes. It has used an attempt. */
    record Release() implements Verdict {}
}
