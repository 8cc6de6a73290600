package io.hadron.core.pipeline.decide;

import io.hadron.core.model.ObjectId;
import io.hadron.core.pipeline.model.EventOfferPosition;
import io.hadron.core.pipeline.model.SeenInputPrefix;
import io.hadron.core.pipeline.model.StrayEventReport;
import java.util.List;

/** The inputs by which events find their instances, once the rules of feature level 13 apply. */
public sealed interface EventInput extends PipelineInput.OfEvents {

    /**
     * Replaces {@link PipelineInput.EventRead}. The outcome is {@link PipelineOutcome.Stale} if the
     * event is unclaimed for good.
     *
     * @param alone the input has no other partition
     * @param untilMs see {@code EventEntry.Offered}
     * @param mostListed the offers that the heap has room for
     */
    record Reached(PipelineInput.EventRead read, boolean alone, long untilMs, int mostListed)
            implements EventInput {}

    /**
     * A partition offers an event to the instances below an offset. Its bytes may be empty unless
     * {@code StrayEventsView.needsBytes}. The outcome is {@link PipelineOutcome.Stale} if no
     * instance has it.
     */
    record Forward(PipelineInput.EventRead read, int source, long below) implements EventInput {}

    /** See {@code EventEntry.Claimed}. It is logged even without offsets. */
    record Claim(ObjectId pipeline, List<Long> offsets) implements EventInput {}

    /** See {@code EventEntry.OffersClosed}. */
    record CloseOffers(ObjectId pipeline, long below) implements EventInput {}

    /** See {@code EventEntry.OffersPassed}. It must share a record with the events taken. */
    record PassOffers(ObjectId pipeline, int source, EventOfferPosition position)
            implements EventInput {}

    /** See {@code EventEntry.StrayNoted}. */
    record NoteStray(ObjectId pipeline, StrayEventReport stray) implements EventInput {}

    /** See {@code EventEntry.OffersSeen}. */
    record SeeOffers(ObjectId pipeline, int source, SeenInputPrefix sight) implements EventInput {}

    /** See {@code EventEntry.Handed}. */
    record Hand(ObjectId pipeline, int taker, EventOfferPosition position) implements EventInput {}
}
