package io.hadron.core.pipeline;

import static io.hadron.core.pipeline.Rig.ID;
import static org.assertj.core.api.Assertions.assertThat;

import io.hadron.core.machine.ByteReader;
import io.hadron.core.machine.ByteWriter;
import io.hadron.core.model.ObjectId;
import io.hadron.core.pipeline.decide.PipelineInput;
import io.hadron.core.pipeline.model.EventEntryCodec;
import io.hadron.core.pipeline.model.EventOfferPosition;
import io.hadron.core.pipeline.model.EventRoutingEntry;
import io.hadron.core.pipeline.model.InputEvent;
import io.hadron.core.pipeline.model.PipelineEntry;
import io.hadron.core.pipeline.model.PipelineLogCodec;
import io.hadron.core.pipeline.model.PipelineRules;
import io.hadron.core.pipeline.model.SeenInputPrefix;
import io.hadron.core.pipeline.model.StrayEventReport;
import io.hadron.core.pipeline.view.PipelineView;
import io.hadron.core.pipeline.view.StrayEventsView;
import java.nio.ByteBuffer;
import java.util.HexFormat;
import java.util.List;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** The entries of events keep their bytes, and snapshots keep what the entries have built. */
class EventFormatTest {
    /** The entries of feature level 14. */
    private static final List<EventRoutingEntry> HISTORY =
            List.of(
                    new EventRoutingEntry.OffersSeen(new ObjectId(5), 2, new SeenInputPrefix(9, 3)),
                    new EventRoutingEntry.Handed(
                            new ObjectId(5), 1, new EventOfferPosition(4, List.of(7L))));

    private static final String RECORD =
            """
            70000000002807031407e807050200000200029901026f6bffffffffffffffff7f2e070206010529070005d0
            0fe8070473746f702a070029070009b817e8070473746f702b07010f00012b07020fd836012b07041100002b
            07061100002c0701052d07022f070102016b026f6b052f73686f7012
            """;
    private static final InputEvent EVENT = new InputEvent(5, 1, 0, 0, false, 0, 1, -77, null);
    private static final StrayEventReport STRAY =
            new StrayEventReport(StrayEventReport.Kind.KEYLESS, 2, "k", "ok", "/shop", 9);
    private static final EventOfferPosition POSITION = new EventOfferPosition(6, List.of(5L));
    private static final List<PipelineEntry> ENTRIES =
            List.of(
                    new EventRoutingEntry.Forwarded(
                            new PipelineEntry.Received(ID, 1_000, EVENT, "ok", Long.MAX_VALUE), 2),
                    new EventRoutingEntry.OffersPassed(ID, 2, POSITION),
                    new EventRoutingEntry.Withdrawn(ID, 0, -3, 2_000, 1_000, "stop"),
                    new EventRoutingEntry.WithdrawalDue(ID, 0),
                    new EventRoutingEntry.Withdrawn(ID, 0, -5, 3_000, 1_000, "stop"),
                    new EventRoutingEntry.Offered(ID, 1, -8, 0, true),
                    new EventRoutingEntry.Offered(ID, 2, -8, 7_000, true),
                    new EventRoutingEntry.Offered(ID, 4, -9, 0, false),
                    new EventRoutingEntry.Offered(ID, 6, -9, 0, false),
                    new EventRoutingEntry.Claimed(ID, List.of(5L)),
                    new EventRoutingEntry.OffersClosed(ID, 2),
                    new EventRoutingEntry.StrayNoted(ID, STRAY));

    @Test
    void theEntriesKeepTheirBytes() {
        byte[] record = PipelineLogCodec.encode(List.of(), ENTRIES);
        assertThat(PipelineLogCodec.entries(ByteBuffer.wrap(record))).isEqualTo(ENTRIES);
        assertThat(ENTRIES.stream().<Class<?>>map(Object::getClass))
                .contains(
                        Stream.of(EventRoutingEntry.class.getPermittedSubclasses())
                                .filter(type -> HISTORY.stream().noneMatch(type::isInstance))
                                .toArray(Class<?>[]::new));
        assertThat(HexFormat.of().formatHex(record)).isEqualTo(RECORD.replace("\n", ""));
    }

    @Test
    void aSnapshotKeepsMarksOffersAndStrays() {
        FlowRig rig = new FlowRig("a await=ok", "b after=a await=ok");
        rig.step(new PipelineInput.RaiseRules(PipelineRules.OUTCOMES));
        rig.trigger(1);
        rig.define(10, false, "a await=fine");
        rig.step(new PipelineInput.RangeRead(ID, 1, 9, List.of(), List.of(), 0));
        ENTRIES.forEach(rig.record::decide);
        rig.expect(0, "WAITING: DONE WAITING");

        PipelineView view =
                PipelineMachine.restore(ByteBuffer.wrap(Rig.snapshot(rig.machine)), _ -> {})
                        .view()
                        .pipeline(ID);
        StrayEventsView strays = view.strays();
        assertThat(LongStream.range(0, 9).filter(strays::isOffered)).containsExactly(2L, 4L, 6L);
        assertThat(strays.keeps(-8)).isTrue();
        assertThat(strays.wasAwaited("ok")).isTrue();
        assertThat(strays.sources()).containsEntry(2, POSITION);
        assertThat(strays.noted()).containsExactly(STRAY);
        assertThat(strays.needsBytes(EVENT, "ok", 3, 9)).isFalse();
        assertThat(strays.needsBytes(EVENT.withoutId(), "ok", 3, 9)).isTrue();
        assertThat(view.waits().nextEndMs()).isEqualTo(3_000);
    }

    @Test
    void theEntriesOfTheHistoryKeepTheirBytes() {
        ByteWriter out = new ByteWriter();
        HISTORY.forEach(entry -> EventEntryCodec.write(out, entry));
        byte[] bytes = out.toBytes();
        assertThat(bytes).containsExactly(60, 5, 2, 9, 6, 61, 5, 1, 4, 1, 7);
        ByteReader in = new ByteReader(ByteBuffer.wrap(bytes));
        HISTORY.forEach(entry -> assertThat(PipelineLogCodec.read(in)).isEqualTo(entry));
    }
}
