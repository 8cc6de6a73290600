package io.hadron.control.pipeline;

import io.hadron.core.pipeline.decide.EventRoutingInput;
import io.hadron.core.pipeline.decide.PipelineInput;
import io.hadron.core.pipeline.decide.PipelineOutcome;
import io.hadron.core.pipeline.model.InputEvent;
import io.hadron.core.pipeline.model.StrayEventReport;
import io.hadron.core.pipeline.view.PipelineView;
import io.hadron.proto.wire.peer.EventMessage;
import java.nio.ByteBuffer;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Brings the events of one pipeline to the instances that they have missed: those of other
 * partitions, and with {@code earlyEvents} later ones. For the latter a partition reads its own
 * offers like those of any other. Shard thread only.
 */
final class EventExchange {
    /** How long tasks wait at most for an early event that may cancel their instance. */
    private static final long HOLD_MS = 1_000;

    final Siblings siblings;
    final KeyProbes probes;

    private final PipelineWriter writer;
    private final OfferCloser closer;
    private final SortedMap<Integer, OfferPages> pages = new TreeMap<>();
    private final SortedMap<Integer, OfferReader> readers = new TreeMap<>();

    /** The rounds that tasks wait for, by source. */
    private final SortedMap<Integer, Long> holds = new TreeMap<>();

    private long heldUntilMs;
    private long rounds;
    private boolean resumed;

    EventExchange(Siblings siblings) {
        this.siblings = siblings;
        this.writer = siblings.writer;
        this.probes = new KeyProbes(siblings);
        this.closer = new OfferCloser(siblings);
    }

    boolean isOn() {
        return writer.view.isSafeguarded();
    }

    private OfferPages pages(int partition) {
        return pages.computeIfAbsent(partition, _ -> new OfferPages(siblings, partition));
    }

    private OfferReader reader(int partition, PipelineView view) {
        return readers.computeIfAbsent(partition, _ -> new OfferReader(siblings, partition, view));
    }

    void received(EventMessage message, PipelineView view) {
        int from = message.getPartition();
        siblings.heardOf(message.getPartitions());
        switch (message.getBodyCase()) {
            case OFFERS -> reader(from, view).called();
            case ASK -> pages(from).asked(message.getAsk(), view);
            case PAGE -> reader(from, view).arrived(message.getPage());
            case GUESTS -> probes.received(message, view);
            case BUSY -> {
                pages(from).calls.heard(writer.nowMs());
                reader(from, view).asks.heard(writer.nowMs());
            }
            case ADDED, PAUSED, BODY_NOT_SET -> {}
        }
    }

    /** The head has reached an event that an instance may wait for. */
    void reached(PipelineInput.EventRead read, long producerId, PipelineView view) {
        if (!isOn()) {
            writer.step(read);
            return;
        }
        InputEvent event = read.event();
        var input =
                new EventRoutingInput.Reached(
                        read,
                        siblings.count() == 1,
                        siblings.keptUntilMs(event.offset(), view),
                        siblings.mostListed());
        if (writer.step(input) instanceof PipelineOutcome.Stale
                && view.waits().awaits(read.type())) {
            siblings.note(
                    describe(
                            event.keyHash() == InputEvent.NO_KEY
                                    ? StrayEventReport.Kind.KEYLESS
                                    : StrayEventReport.Kind.UNCLAIMED,
                            read.bytes(),
                            producerId));
        }
    }

    /** The head has passed a trigger. */
    void started(InputEvent event, ByteBuffer bytes, long producerId, PipelineView view) {
        if (event.keyHash() == InputEvent.NO_KEY) {
            return;
        }
        readers.forEach((partition, reader) -> {
            if (reader.open.started(event.keyHash())) {
                hold(partition);
            }
        });
        if (view.strays().keeps(event.keyHash())
                && !view.graph().spec().events().cancelOn().isEmpty()) {
            hold(siblings.own);
        }
        if (view.graph().spec().unique() && view.strays().hasInstance(event.offset())) {
            probes.started(
                    event, () -> describe(StrayEventReport.Kind.TWIN, bytes, producerId), view);
        }
    }

    private StrayEventReport describe(
            StrayEventReport.Kind kind, ByteBuffer bytes, long producerId) {
        StrayEventReport stray =
                StrayRecords.describe(kind, Events.record(bytes), producerId, siblings.wallMs());
        Events.forget();
        return stray;
    }

    private void hold(int partition) {
        if (holds.isEmpty()) {
            heldUntilMs = writer.nowMs() + HOLD_MS;
        }
        holds.put(partition, beginRound());
    }

    /** Tells whether an instance may be cancelled before its first task. */
    boolean holdsTasks() {
        return !holds.isEmpty();
    }

    /** Names the present moment, for {@link #completes}. */
    long beginRound() {
        return ++rounds;
    }

    /**
     * Fetches the events that any partition had when a round began. Tells whether they are here.
     */
    boolean completes(long round, PipelineView view) {
        boolean all = true;
        for (int partition = isOn() ? siblings.count() - 1 : -1; partition >= 0; partition--) {
            if (takesPart(partition, view)) {
                all &= reader(partition, view).completes(round);
            }
        }
        return all;
    }

    private boolean takesPart(int partition, PipelineView view) {
        return partition != siblings.own || Siblings.keepsEarly(view);
    }

    /**
     * Does the work of a turn, and returns the time for the next one.
     *
     * @param scouted how far the scout has read
     * @param stuck the head cannot move
     */
    long run(PipelineView view, long scouted, boolean stuck) {
        if (!isOn()) {
            return Long.MAX_VALUE;
        }
        if (!resumed) {
            resumed = true;
            view.strays().sources().keySet().forEach(source -> reader(source, view));
            // The state may be older than the first event that a source has handed over.
            if (view.waits().listens() && writer.partition.visible().mayHaveLost()) {
                boolean _ = completes(0, view);
            }
        }
        probes.send();
        long sorted = Math.max(view.head(), scouted);
        holds.entrySet()
                .removeIf(hold ->
                        reader(hold.getKey(), view).completes(hold.getValue())
                                || writer.nowMs() >= heldUntilMs);
        long wakeMs = Math.min(offer(view, sorted), holds.isEmpty() ? Long.MAX_VALUE : heldUntilMs);
        for (OfferReader reader : readers.values()) {
            wakeMs = Math.min(wakeMs, reader.run(view, stuck ? sorted : view.head()));
        }
        return wakeMs;
    }

    private long offer(PipelineView view, long sorted) {
        if (view.strays().nextOffer(0) < sorted) {
            long passed = view.head();
            for (int partition = siblings.count() - 1; partition >= 0; partition--) {
                if (takesPart(partition, view)) {
                    passed = Math.min(passed, pages(partition).passed);
                }
            }
            closer.closeBelow(passed, view);
        }
        long wakeMs = Long.MAX_VALUE;
        for (Map.Entry<Integer, OfferPages> each : pages.entrySet()) {
            wakeMs =
                    Math.min(
                            wakeMs,
                            each.getValue()
                                    .run(
                                            view,
                                            each.getKey() == siblings.own ? view.head() : sorted));
        }
        return wakeMs;
    }

    /** Tells whether events or time limits of other partitions wait for this one to read on. */
    boolean awaitsHead() {
        return pages.values().stream().anyMatch(OfferPages::isAsked)
                || readers.values().stream().anyMatch(OfferReader::holdsPage);
    }

    /** Returns why events cannot pass between the partitions, or null. */
    @Nullable String problem() {
        long nowMs = writer.nowMs();
        for (int partition = siblings.count() - 1; partition >= 0; partition--) {
            OfferPages to = pages.get(partition);
            OfferReader from = readers.get(partition);
            if ((to != null && to.calls.isSilent(nowMs))
                    || (from != null && from.asks.isSilent(nowMs))) {
                return "awaited events or time limits wait for "
                        + writer.partition.place().name()
                        + "/"
                        + partition
                        + ", which does not answer. See: hadron cluster status";
            }
            if (to != null && to.problem() != null) {
                return to.problem();
            }
            if (from != null && from.memory.problem() != null) {
                return from.memory.problem();
            }
        }
        return null;
    }
}
