package io.hadron.core.pipeline.model;

import io.hadron.core.model.ObjectId;
import java.util.List;

/** The entries by which events find their instances, from feature level 13 on. */
public sealed interface EventRoutingEntry extends PipelineEntry.OfEvents {
    ObjectId pipeline();

    /** An event that a partition has offered goes to the instances of its key. */
    record Forwarded(PipelineEntry.Received received, int source) implements EventRoutingEntry {
        @Override
        public ObjectId pipeline() {
            return received.pipeline();
        }
    }

    /**
     * An instance has got an event of {@code cancelOn}. The order is an entry of its own.
     *
     * @param mark see {@code EventMailbox.mark}
     * @param dueMs the end of the event's delay; 0 = none
     */
    record Withdrawn(ObjectId pipeline, long offset, long mark, long dueMs, long atMs, String text)
            implements EventRoutingEntry {}

    /** The delay of an event of {@code cancelOn} is over. */
    record WithdrawalDue(ObjectId pipeline, long offset) implements EventRoutingEntry {}

    /**
     * No instance took the event at the head, so it is offered.
     *
     * @param untilMs the wall time up to which it is kept for a later trigger; 0 = it is not
     * @param listed false = the list is full, so the event joins the overflow
     */
    record Offered(ObjectId pipeline, long offset, long keyHash, long untilMs, boolean listed)
            implements EventRoutingEntry {}

    /** Events of this partition have found an instance, here or elsewhere. */
    record Claimed(ObjectId pipeline, List<Long> offsets) implements EventRoutingEntry {}

    /** All partitions have decided on the offers below an offset. */
    record OffersClosed(ObjectId pipeline, long below) implements EventRoutingEntry {}

    /** This partition has looked at offers of a source. */
    record OffersPassed(ObjectId pipeline, int source, EventOfferPosition position)
            implements EventRoutingEntry {}

    /** Records have missed their purpose. */
    record StrayNoted(ObjectId pipeline, StrayEventReport stray) implements EventRoutingEntry {}

    /**
     * The next position in a source's offers is based on this part of its input. From level 14 on.
     */
    record OffersSeen(ObjectId pipeline, int source, SeenInputPrefix sight)
            implements EventRoutingEntry {}

    /** Another partition reports its position, and the events that it took. From level 14 on. */
    record Handed(ObjectId pipeline, int taker, EventOfferPosition position)
            implements EventRoutingEntry {}
}
