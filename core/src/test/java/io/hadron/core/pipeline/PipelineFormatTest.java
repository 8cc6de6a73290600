package io.hadron.core.pipeline;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.hadron.core.machine.MalformedConsumerDataException;
import io.hadron.core.model.Ordering;
import io.hadron.core.pipeline.decide.AssignedTask;
import io.hadron.core.pipeline.decide.PipelineInput;
import io.hadron.core.pipeline.decide.RetryChoice;
import io.hadron.core.pipeline.model.PipelineEntry;
import io.hadron.core.pipeline.model.PipelineEntry.Order;
import io.hadron.core.pipeline.model.PipelineLogCodec;
import io.hadron.core.pipeline.view.ListHeapBudget;
import io.hadron.core.pipeline.view.PayloadMove;
import java.nio.ByteBuffer;
import java.util.HexFormat;
import java.util.List;
import java.util.OptionalLong;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Logs and snapshots outlive the release that wrote them, so these bytes must never change. */
class PipelineFormatTest {
    private static final String RECORD =
            """
            700000002f6576656e7420306576656e7420316576656e7420326576656e7420336576656e742034
            612e7820306576656e7420310101e807ac020207036e2f70010102696e0103742e2a030105666972
            737405000201610000010178056e2f6f7574904e0364e8070162000103612e7800904e0364e80700
            00e80703070207036e2f70020102696e0103742e2a03010566697273740500020161000001017805
            6e2f6f7574904e0364e8070162000103612e7800904e0364e8070000e8070407e80700010001000a
            000000070407e80701020001000a000000070407e80702030001000002b00900070407e807030400
            010000000000070407e807040500010000000001070407e807050801000507b009b00906070001b0
            09017707070001b00905010301050903015006070201b009017708070201b00905026e6fa8140207
            036e2f70030102696e0103742e2a030105666972737405036f75740201610000010178056e2f6f75
            74904e0364e8070162000103612e7800904e0364e807030100b00906070301b009017708070301b0
            0905026e6f010a01070400b009026d650c07010b0701
            """;
    private static final String SNAPSHOT =
            """
            0101b009a60301ac0201000001030100056e2f6f757402010101000100150700036e2f7007030001
            0001010001610100026e6f01070208010301050001010001050802020102696e0103742e2a030105
            666972737405000201610000010178056e2f6f7574904e0364e8070162000103612e7800904e0364
            e807030102696e0103742e2a030105666972737405036f75740201610000010178056e2f6f757490
            4e0364e8070162000103612e7800904e0364e8070102000002030200001507070100e807b0090000
            00000290030101010500017704900306010100000001040200001c07060100e807b0090100000002
            0002010000060038746865206576656e74206973206c6172676572207468616e2031204d69423b20
            69742063616e206f6e6c792062652063616e63656c6c656490030400000000026d65060300020a00
            0007030100e80700000101000100030101b009050150002305019003000001000601900300010105
            050601020a002807000100e8070000010001000000020200000e07030102e8070000000190030001
            01940a0500019003010101050504
            """;

    /** Decides every kind of entry in one record, and leaves instances in several phases. */
    private static Rig played() {
        Rig rig = new Rig(3, Ordering.KEY, 5);
        rig.step(new PipelineInput.Remove(Rig.ID));
        rig.define(3, Ordering.KEY, 5, false, Rig.CHAIN);
        rig.join("a", 5);
        rig.start(5);
        rig.start(5);
        rig.start(0, 2, 1_200, false);
        rig.start(0);
        rig.start(0, 0, 0, true);
        rig.step(new PipelineInput.RangeUndecided(Rig.ID, 5, 8));
        rig.now = 1_200;
        rig.step(new PipelineInput.TimePassed(0));
        List<AssignedTask> tasks =
                Rig.tasks(rig.step(new PipelineInput.OfferTasks(10, ListHeapBudget.ANY)));
        rig.complete(tasks.get(0));
        rig.step(new PipelineInput.BatchPlaced(Rig.TARGET, OptionalLong.of(40)));
        rig.fail(tasks.get(1), new RetryChoice.AfterBackOff());
        rig.define(3, Ordering.KEY, 5, true, Rig.CHAIN);
        rig.fail(tasks.get(2), new RetryChoice.Never());
        rig.order(Order.CANCEL, 4, "");
        rig.step(
                new PipelineInput.MovePayloads(
                        new PayloadMove(Rig.ID, 1, List.of(rig.instance(1).root())),
                        List.of(Rig.bytes("event 1"))));
        rig.step(new PipelineInput.SetPaused(Rig.ID, true));
        rig.seal();
        return rig;
    }

    private static ByteBuffer bytes(String hex) {
        return ByteBuffer.wrap(HexFormat.of().parseHex(hex.replace("\n", "")));
    }

    @Test
    void theRecordHasEveryKindOfEntry() {
        assertThat(
                        PipelineLogCodec.entries(bytes(RECORD)).stream()
                                .<Class<?>>map(Object::getClass)
                                .distinct()
                                .toList())
                .containsExactlyInAnyOrderElementsOf(
                        Stream.of(PipelineEntry.class.getPermittedSubclasses())
                                .filter(kind ->
                                        kind != PipelineEntry.Upgraded.class
                                                && kind != PipelineEntry.OfCalls.class
                                                && kind != PipelineEntry.Forgotten.class
                                                && kind != PipelineEntry.Restored.class
                                                && kind != PipelineEntry.OfCopies.class
                                                && kind != PipelineEntry.KeysChosen.class
                                                && kind != PipelineEntry.OfWorkflow.class
                                                && kind != PipelineEntry.OutcomeEntry.class
                                                && kind != PipelineEntry.OfEvents.class
                                                && kind != PipelineEntry.OfRows.class
                                                && kind != PipelineEntry.OfHandlers.class
                                                && kind != PipelineEntry.OfDefaults.class
                                                && kind != PipelineEntry.Unmatched.class)
                                .toList());
        assertThat(PipelineLogCodec.entries(bytes("70000000000d01020e07030f0704")))
                .containsExactly(
                        new PipelineEntry.Upgraded(1, 2),
                        new PipelineEntry.Unmatched(Rig.ID, 3),
                        new PipelineEntry.Forgotten(Rig.ID, 4));
        assertThat(PipelineLogCodec.entries(bytes("700000000053")))
                .containsExactly(new PipelineEntry.HandlerRulesBegun());
    }

    @Test
    void aLeaderWritesTheseBytes() {
        Rig rig = played();
        assertThat(rig.log).containsExactly(bytes(RECORD));
        assertThat(Rig.snapshot(rig.machine)).isEqualTo(bytes(SNAPSHOT).array());
    }

    @Test
    void theStoredBytesGiveTheSameState() {
        PipelineMachine replayed = PipelineMachine.create();
        replayed.replay(bytes(RECORD), 0);
        assertThat(Rig.snapshot(replayed)).isEqualTo(bytes(SNAPSHOT).array());
        assertThat(Rig.snapshot(PipelineMachine.restore(bytes(SNAPSHOT), _ -> {})))
                .isEqualTo(bytes(SNAPSHOT).array());
    }

    @Test
    void aSnapshotThatIsCutShortIsRefused() {
        for (int length = 0; length < bytes(SNAPSHOT).remaining(); length++) {
            ByteBuffer part = bytes(SNAPSHOT).limit(length);
            assertThatThrownBy(() -> PipelineMachine.restore(part, _ -> {}))
                    .isInstanceOf(MalformedConsumerDataException.class);
        }
    }
}
