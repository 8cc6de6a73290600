package io.hadron.simulation.controller;

import io.hadron.core.model.GroupSpec.DeliveryPolicy;
import io.hadron.core.model.ObjectId;
import java.time.Duration;
import java.util.Objects;

/** A consumer group of the simulated cluster. */
public record SimGroup(ObjectId id, DeliveryPolicy policy) {

    static final int BULK_MESSAGES = 1_000;

    /** True if members take hundreds of messages at a time. */
    public boolean isBulk() {
        return policy.maxInFlight() == BULK_MESSAGES;
    }

    public long ackTimeoutMs() {
        return Objects.requireNonNullElse(policy.ackTimeout(), Duration.ZERO).toMillis();
    }

    /** Whether the group processes messages in order. */
    public boolean isOrdered() {
        return policy.maxInFlight() == 1;
    }
}
