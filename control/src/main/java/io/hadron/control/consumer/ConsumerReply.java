package io.hadron.control.consumer;

import io.hadron.core.consumer.model.ConsumerOutcome;
import io.hadron.core.consumer.model.SettleItemResult;
import io.hadron.proto.wire.Failure;
import java.util.List;

/**
 * Receives the outcome of an input. One of the methods is called, once, on the controller's shard.
 */
interface ConsumerReply {
    /** For inputs that no request waits for. */
    ConsumerReply NONE = new ConsumerReply() {};

    long AWAITED = -1;

    /** The outcome, which is durable. For a settle request: the refusal of the whole request. */
    default void outcome(ConsumerOutcome outcome) {}

    /** The results of a settle request. They are durable if the request is awaited. */
    default void settled(List<SettleItemResult> results) {}

    /** The controller does not lead, or the term ended before the outcome was durable. */
    default void lost(Failure failure) {}

    /**
     * The machine has these results, and the end of this turn writes their entries. {@link
     * #settled} follows.
     */
    default void decided(List<SettleItemResult> results) {}

    /**
     * Returns the time in which the input's entries must be committed, if {@link #settled} need not
     * wait for that; or {@link #AWAITED}.
     */
    default long commitWithinMs() {
        return AWAITED;
    }
}
