package io.hadron.core.pipeline.decide;

import io.hadron.core.model.ObjectId;
import io.hadron.core.pipeline.model.EventOfferPosition;
import io.hadron.core.pipeline.model.SeenInputPrefix;
import io.hadron.core.pipeline.model.StrayEventReport;
import java.util.List;

/** The inputs by which events find their instances, once the rules of feature level 13 apply. */
public sealed interface EventRoutingInput extends PipelineInput.OfEvents {

    /**
     * Replaces {@link PipelineInput.EventRead}. The outcome is {@link PipelineOutcome.Stale} if the
     * event is unclaimed for good.
     *
     * @param alone the input has no other partition
     * @param untilMs see {@code EventRoutingEntry.Offered}
     * @param mostListed the offers that the heap has room for
     */
    record Reached(PipelineInput.EventRead read, boolean alone, long untilMs, int mostListed)
            implements EventRoutingInput {}

    /**
     * A partition offers an event to the instances below an offset. Its bytes may be empty unless
     * {@code StrayEventsView.needsBytes}. The outcome is {@link PipelineOutcome.Stale} if no
     * instance has it.
     */
    record Forward(PipelineInput.EventRead read, int source, long below)
            implements EventRoutingInput {}

    /** See {@code EventRoutingEntry.Claimed}. It is logged even without offsets. */
    record Claim(ObjectId pipeline, List<Long> offsets) implements EventRoutingInput {}

    /** See {@code EventRoutingEntry.OffersClosed}. */
    record CloseOffers(ObjectId pipeline, long below) implements EventRoutingInput {}

    /** See {@code EventRoutingEntry.OffersPassed}. It must share a record with the events taken. */
    record PassOffers(ObjectId pipeline, int source, EventOfferPosition position)
            implements EventRoutingInput {}

    /** See {@code EventRoutingEntry.StrayNoted}. */
    record NoteStray(ObjectId pipeline, StrayEventReport stray) implements EventRoutingInput {}

    /** See {@code EventRoutingEntry.OffersSeen}. */
    record SeeOffers(ObjectId pipeline, int source, SeenInputPrefix sight)
            implements EventRoutingInput {}

    /** See {@code EventRoutingEntry.Handed}. */
    record Hand(ObjectId pipeline, int taker, EventOfferPosition position)
            implements EventRoutingInput {}
}
