package io.hadron.core.pipeline.view;

import io.hadron.core.pipeline.model.EventOfferPosition;
import io.hadron.core.pipeline.model.EventRoutingEntry;
import io.hadron.core.pipeline.model.InputEvent;
import io.hadron.core.pipeline.model.PipelineEntry;
import io.hadron.core.pipeline.model.SeenInputPrefix;
import io.hadron.core.pipeline.model.StrayEventReport;
import io.hadron.core.pipeline.state.OfferedEvents;
import io.hadron.core.pipeline.state.PartitionPipeline;
import java.util.Collection;
import java.util.List;
import java.util.SortedMap;
import java.util.function.LongUnaryOperator;

/** The events of a pipeline that have missed their instance on one partition, for reading. */
public final class StrayEventsView {

    private final PartitionPipeline pipeline;
    private final OfferedEvents offers;

    StrayEventsView(PartitionPipeline pipeline) {
        this.pipeline = pipeline;
        this.offers = pipeline.strays().offers;
    }

    /**
     * Returns the first offset from this one on that may hold an offer, as all from the head on
     * may.
     */
    public long nextOffer(long from) {
        return offers.next(from);
    }

    /** Tells whether a record is offered, given that it has a key and an awaited type. */
    public boolean isOffered(long offset) {
        return offers.listed().containsKey(offset)
                || (offers.next(offset) == offset && !offers.isMarked(offset));
    }

    /** Tells whether an offered event has certainly found no instance so far. */
    public boolean isUnclaimed(long offset) {
        OfferedEvents.Listed event = offers.listed().get(offset);
        return event == null ? offset >= offers.blurredTo() : !event.claimed();
    }

    /**
     * Returns the wall time up to which an offered event is kept for a later trigger, or 0.
     *
     * @param unlistedMs the time for an event that has no stored one
     */
    public long keptUntilMs(long offset, long unlistedMs) {
        OfferedEvents.Listed event = offers.listed().get(offset);
        return event != null ? event.untilMs() : isUnclaimed(offset) ? unlistedMs : 0;
    }

    /** Counts the offers below an offset that have found no instance. An overflow counts as one. */
    public long unclaimedBelow(long end) {
        Collection<OfferedEvents.Listed> listed = offers.listed().headMap(end).values();
        return listed.isEmpty() && offers.next(0) < end
                ? 1
                : listed.stream().filter(event -> !event.claimed()).count();
    }

    /**
     * Returns the offset after the last one of the input that the pipeline knows, also beyond its
     * head.
     */
    public long knownEnd() {
        return offers.knownEnd();
    }

    public boolean keepsAny() {
        return !offers.keptKeys().isEmpty();
    }

    /** Tells whether an event of this partition is kept for a later trigger of a key. */
    public boolean keeps(long keyHash) {
        return offers.keptKeys().containsKey(keyHash);
    }

    /** Returns the number of offers, without those beyond the limit of the list. */
    public int offered() {
        return offers.listed().size();
    }

    /** Returns the number of offered events that instances of this partition have taken. */
    public long forwarded() {
        return pipeline.strays().forwarded();
    }

    public SortedMap<Integer, EventOfferPosition> sources() {
        return pipeline.strays().sources();
    }

    public SeenInputPrefix sight(int source) {
        return pipeline.strays()
                .history
                .sights()
                .getOrDefault(
                        source,
                        new SeenInputPrefix(
                                sources().getOrDefault(source, EventOfferPosition.START).passed(),
                                0));
    }

    /** Tells whether an instance has taken an event of a source above the passed offers. */
    public boolean hasTaken(int source, long offset) {
        return pipeline.strays().history.hasTaken(source, offset);
    }

    /**
     * Finds the events from an offset on that another partition took, or may have taken before it
     * lost entries. The result maps an offset to the next such one, or to {@link Long#MAX_VALUE}.
     */
    public LongUnaryOperator handedTo(int taker, long from) {
        return pipeline.strays().history.handedTo(taker, from);
    }

    /** Returns one item for each kind that has occurred. */
    public List<StrayEventReport> noted() {
        return List.copyOf(pipeline.strays().noted().values());
    }

    public boolean hasFormerTypes() {
        return !pipeline.strays().formerTypes().isEmpty();
    }

    /** Tells whether an earlier revision has waited for a type. */
    public boolean wasAwaited(String type) {
        return pipeline.strays().formerTypes().values().stream()
                .anyMatch(each -> each.matches(type));
    }

    /** Tells whether an instance would put the event into its mailbox. */
    public boolean needsBytes(InputEvent event, String type, int source, long below) {
        var received = new PipelineEntry.Received(pipeline.id, 0, event, type, below);
        return !pipeline.waits
                .receivers(new EventRoutingEntry.Forwarded(received, source), 1)
                .isEmpty();
    }

    public boolean hasInstance(long offset) {
        return pipeline.instances.has(offset);
    }

    public boolean isOpen(long keyHash, long keyCheck) {
        return pipeline.keys.isOpen(keyHash, keyCheck);
    }

    /** Tells whether an instance of a key, below an offset, lacks an event. */
    public boolean lacksEvent(long keyHash, long below) {
        return !pipeline.keys
                .find(keyHash, 0, wants -> wants != 0, 1, offset -> offset < below)
                .isEmpty();
    }

    /**
     * Tells whether publishers choose another partition for the key of an open instance or a known
     * trigger.
     */
    public boolean hasGuests(int partition, int partitions) {
        return pipeline.triggerIds.hasGuests(partition, partitions)
                || pipeline.instances.rows.counts.keys.mayHaveGuests(partition, partitions)
                || pipeline.instances.resident().values().stream()
                        .anyMatch(instance ->
                                !instance.phase().isEnded()
                                        && instance.keyHash != InputEvent.NO_KEY
                                        && InputEvent.partition(instance.keyHash, partitions)
                                                != partition);
    }
}
