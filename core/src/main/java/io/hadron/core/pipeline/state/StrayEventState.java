package io.hadron.core.pipeline.state;

import io.hadron.core.machine.ByteReader;
import io.hadron.core.machine.ByteWriter;
import io.hadron.core.model.TypePattern;
import io.hadron.core.pipeline.model.EventOfferPosition;
import io.hadron.core.pipeline.model.EventRoutingEntry;
import io.hadron.core.pipeline.model.InputEvent;
import io.hadron.core.pipeline.model.ListCodec;
import io.hadron.core.pipeline.model.PipelineLogCodec;
import io.hadron.core.pipeline.model.StrayEventReport;
import io.hadron.core.pipeline.model.TimelineNote;
import io.hadron.core.pipeline.state.input.EventOfferHistory;
import java.util.Arrays;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.SequencedMap;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The state of a pipeline for events that miss their instance at first. Part of the stored format.
 */
public final class StrayEventState {
    private static final int RECENT = 4_096;
    private static final int FORMER_TYPES = 64;

    /** Stands in the stored list of sources before the history, if there is one. */
    private static final int HISTORY = Integer.MAX_VALUE;

    public final OfferedEvents offers;
    public final EventOfferHistory history = new EventOfferHistory();
    final SortedMap<Integer, EventOfferPosition> sources = new TreeMap<>();
    final SortedMap<StrayEventReport.Kind, StrayEventReport> noted = new TreeMap<>();

    /** The types of earlier revisions. Instances of other partitions may still wait for them. */
    final SequencedMap<String, TypePattern> formerTypes = new LinkedHashMap<>();

    long forwarded;

    private final PartitionPipeline pipeline;

    /** A ring of the events that were taken last. Their repeats may come after their instances. */
    private long[] recent = {};

    private long remembered;

    StrayEventState(PartitionPipeline pipeline, InputPosition input) {
        this.pipeline = pipeline;
        this.offers = new OfferedEvents(input);
    }

    public SortedMap<Integer, EventOfferPosition> sources() {
        return Collections.unmodifiableSortedMap(sources);
    }

    public SortedMap<StrayEventReport.Kind, StrayEventReport> noted() {
        return Collections.unmodifiableSortedMap(noted);
    }

    public Map<String, TypePattern> formerTypes() {
        return Collections.unmodifiableMap(formerTypes);
    }

    public long forwarded() {
        return forwarded;
    }

    void apply(EventRoutingEntry entry) {
        switch (entry) {
            case EventRoutingEntry.Forwarded e -> {
                forwarded++;
                remember(e.received().event().keyHash(), e.received().event().id());
                pipeline.waits.forwarded(e);
            }
            case EventRoutingEntry.Withdrawn e -> withdrawn(e);
            case EventRoutingEntry.WithdrawalDue e ->
                    pipeline.instance(e.offset()).requireFlow().openMailbox().cancelAtMs =
                            WorkflowState.NEVER;
            case EventRoutingEntry.Offered e -> offers.add(e);
            case EventRoutingEntry.Claimed e ->
                    e.offsets()
                            .forEach(offset ->
                                    offers.claim(offset, !pipeline.graph().spec().unique()));
            case EventRoutingEntry.OffersClosed e -> offers.close(e.below());
            case EventRoutingEntry.OffersPassed e -> {
                sources.put(e.source(), e.position());
                history.passed(e.source(), e.position());
            }
            case EventRoutingEntry.OffersSeen e -> history.seen(e);
            case EventRoutingEntry.Handed e -> history.handed(e);
            case EventRoutingEntry.StrayNoted e -> note(e.stray());
        }
    }

    /** An instance has taken an event of its own partition. */
    void received(InputEvent event) {
        offers.claim(event.offset(), false);
        remember(event.keyHash(), event.id());
    }

    private void withdrawn(EventRoutingEntry.Withdrawn entry) {
        PipelineInstance instance = pipeline.instance(entry.offset());
        EventMailbox mailbox = instance.requireFlow().openMailbox();
        mailbox.remember(entry.mark());
        if (entry.dueMs() > 0) {
            mailbox.cancelAtMs = Math.min(mailbox.cancelAtMs, entry.dueMs());
        }
        if (!instance.phase.isEnded()) {
            remember(instance.keyHash, entry.mark());
        }
        pipeline.instances.note(
                instance,
                TimelineNote.of(entry.atMs(), TimelineNote.Kind.RECEIVED, "", entry.text()));
    }

    /** Reports something that an instance has found itself. */
    void note(
            StrayEventReport.Kind kind,
            int count,
            PipelineInstance instance,
            String text,
            long atMs) {
        note(
                new StrayEventReport(
                        kind,
                        count,
                        Long.toString(instance.offset),
                        text,
                        "",
                        atMs + pipeline.waits.wallAheadMs));
    }

    private void note(StrayEventReport stray) {
        noted.merge(stray.kind(), stray, StrayEventReport::then);
        if (stray.kind() == StrayEventReport.Kind.UNCLAIMED
                || stray.kind() == StrayEventReport.Kind.KEYLESS
                || stray.kind() == StrayEventReport.Kind.LATE
                || stray.kind() == StrayEventReport.Kind.OVERFLOW) {
            pipeline.count(PartitionPipeline.Count.UNCLAIMED, stray.count());
        }
    }

    /** Keeps the types of the revisions so far, before a new one is added. */
    void keepTypes() {
        for (RevisionGraph graph : pipeline.graphs.values()) {
            graph.flow.eventTypes.forEach(this::keepType);
        }
    }

    private void keepType(String type) {
        formerTypes.putLast(type, TypePattern.parse(type));
        if (formerTypes.size() > FORMER_TYPES) {
            formerTypes.pollFirstEntry();
        }
    }

    private void remember(long keyHash, long id) {
        if (id != 0) {
            int at = (int) (remembered++ % RECENT);
            if (at == recent.length) {
                recent = Arrays.copyOf(recent, Math.max(4, 2 * at));
            }
            recent[at] = keyHash ^ id;
        }
    }

    /** A reminder may cross the answer of a child that leaves the history at once. */
    void rememberCall(long id) {
        remember(0, id);
    }

    boolean isRecentCall(long id) {
        return isRecent(0, id);
    }

    public boolean isRecent(InputEvent event) {
        return isRecent(event.keyHash(), event.id());
    }

    private boolean isRecent(long keyHash, long id) {
        for (int i = 0; id != 0 && i < Math.min(remembered, recent.length); i++) {
            if (recent[i] == (keyHash ^ id)) {
                return true;
            }
        }
        return false;
    }

    public void write(ByteWriter out) {
        offers.write(out);
        PipelineLogCodec.numbers(out, forwarded, remembered, recent.length);
        Arrays.stream(recent).forEach(out::writeSigned);
        out.writeNumber(sources.size() + (history.isEmpty() ? 0L : 1L));
        if (!history.isEmpty()) {
            out.writeNumber(HISTORY);
            history.write(out);
        }
        sources.forEach((source, position) -> {
            out.writeNumber(source);
            position.write(out);
        });
        ListCodec.write(out, noted.values(), stray -> stray.write(out));
        ListCodec.write(out, formerTypes.keySet(), out::writeText);
    }

    void read(ByteReader in) {
        offers.read(in);
        forwarded = in.readNumber();
        remembered = in.readNumber();
        recent = new long[in.readCount(1)];
        Arrays.setAll(recent, _ -> in.readSigned());
        ListCodec.each(in, () -> readSource(in.readInt(), in));
        ListCodec.read(in, () -> StrayEventReport.read(in))
                .forEach(stray -> noted.put(stray.kind(), stray));
        ListCodec.each(in, () -> keepType(in.readText()));
    }

    private void readSource(int source, ByteReader in) {
        if (source == HISTORY) {
            history.read(in);
        } else {
            sources.put(source, EventOfferPosition.read(in));
        }
    }
}
