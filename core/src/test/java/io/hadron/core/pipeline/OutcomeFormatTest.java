package io.hadron.core.pipeline;

import static org.assertj.core.api.Assertions.assertThat;

import io.hadron.core.pipeline.decide.AssignedTask;
import io.hadron.core.pipeline.decide.DefiniteTaskResult;
import io.hadron.core.pipeline.decide.PipelineInput;
import io.hadron.core.pipeline.model.InputEvent;
import io.hadron.core.pipeline.model.PipelineEntry;
import io.hadron.core.pipeline.model.PipelineEntry.Order;
import io.hadron.core.pipeline.model.PipelineLogCodec;
import java.nio.ByteBuffer;
import java.util.HexFormat;
import java.util.List;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

/** The stored bytes of unknown outcomes. They must never change, and neither must their meaning. */
class OutcomeFormatTest {
    private static final String LOG =
            """
            7000000004726f6f740101e807ac020de807e8071b0207036e2f70010302696e0103742e2a0a000566697273
            740a0003066368617267650000020470616964000000046e6f7465000000904e0364e8070000000001037061
            7901066368617267650002056576656e740001000774696d656f7574000100904e0364e80701010470616964
            e0d403010000000006726566756e64000000904e0364e80700000103706179010b6368617267652e70616964
            00000000000000e8070207036e2f70020302696e0103742e2a0a000566697273740a036f7574030663686172
            67650000020470616964000000046e6f7465000000904e0364e8070000000001037061790106636861726765
            0002056576656e740001000774696d656f7574000100904e0364e80701010470616964e0d403010000000006
            726566756e64000000904e0364e80700000103706179010b6368617267652e706169640001000000030100e8
            071107e80700010001000200000204029a011c070001e80700,70000000001c070001e80701,700000000006
            070001e80701771c070001e80702,70000000000102e807ac021c070001f85504,700000000006070001f855
            01771c070001f8550208070001f85505026e6f00,700000000006070001f85501771c070001f855020807000
            1f85505026e6f00,700000000006070001f85501771c070001f8550208070001f85505026e6f011e070001f8
            55026d651c070001f8550308070001f85500046e6f6e65010a06070000f855026d65,700000000e706169643
            06e6f746530726f6f7406070001f85501771c070001f8550213070001f8550500020000050100051f0701200
            7010012011107f85501020001000200000204049a01,700000000006070101f85501771c070101f855021d07
            010132
            """;
    private static final String SNAPSHOT =
            """
            0502f855930502ac020102000007af0401030100056e2f6f757401010200060100000400036e2f7007000000
            0100010100066368617267650300046e6f6e650107020200030102000001000000000001020302696e010374
            2e2a0a000566697273740a036f757403066368617267650000020470616964000000046e6f7465000000904e
            0364e80700000000010370617901066368617267650002056576656e740001000774696d656f757400010090
            4e0364e80701010470616964e0d403010000000006726566756e64000000904e0364e8070000010370617901
            0b6368617267652e706169640001000000010400000000000000000000000002000202000004080100e80700
            000001020002000000011201030101000177080002000001010700050100010107050501050001000000a09c
            01d8aa04000aa09c010b0101904e050600a09c01010101050500026e6f00a09c0101010205050700a09c0101
            010305050700a09c0102010300060600a09c010c01030000026d650600a09c0101010300080400a09c010601
            0300060100a09c010d000000080600a09c0100010105050600010202070a04030100f8550000000104000001
            01010105083200f855000000000000000000000000000000010470616964e80701f855f8550100019e0100
            """;

    private static FlowRig orders() {
        String[] stages = {
            "charge out=paid,note parks",
            "pay after=charge await=paid continues",
            "refund on=pay uses=charge.paid"
        };
        FlowRig rig = new FlowRig(stages);
        rig.unique = true;
        rig.define(10, true, stages);
        trigger(rig, 0);
        AssignedTask task = rig.pushed("charge");
        rig.step(new PipelineInput.GiveBack(task.worker(), task.token()));
        rig.take(rig.task("charge"));
        rig.failOver();
        rig.tick(Rig.TIMEOUT_MS);
        rig.lose("charge", 3);
        rig.resolve("charge", -1, new DefiniteTaskResult.Rejected("none"));
        rig.give(Order.REDRIVE, 0, "");
        rig.run("charge", 1, 1);
        rig.step(new PipelineInput.ForgetIds(Rig.ID, true));
        rig.step(
                new PipelineInput.Identify(
                        new PipelineEntry.Identified(
                                Rig.ID, List.of(new PipelineEntry.EventId(0, 9)), true)));
        trigger(rig, 1);
        task = rig.task("charge");
        rig.step(new PipelineInput.Extend(task.worker(), task.token(), 60_000));
        rig.expect(0, "WAITING: DONE WAITING PENDING");
        return rig;
    }

    private static void trigger(FlowRig rig, long offset) {
        var event = new InputEvent(offset, 1, 0, 0, false, 4, offset + 1, 77, null);
        rig.step(
                new PipelineInput.RangeRead(
                        Rig.ID, offset, offset + 1, List.of(event), List.of(Rig.bytes("root")), 0));
    }

    @Test
    void theLogAndTheSnapshotKeepTheirBytes() {
        FlowRig rig = orders();
        HexFormat hex = HexFormat.of();
        String log =
                rig.log.stream()
                        .map(record ->
                                hex.formatHex(
                                        ByteBuffer.allocate(record.remaining())
                                                .put(record.duplicate())
                                                .array()))
                        .collect(Collectors.joining(","));
        assertThat(List.of(log, hex.formatHex(Rig.snapshot(rig.machine))))
                .containsExactly(LOG.replace("\n", ""), SNAPSHOT.replace("\n", ""));
    }

    @Test
    void theLogHasEveryEntry() {
        assertThat(
                        orders().log.stream()
                                .flatMap(record -> PipelineLogCodec.entries(record).stream())
                                .<Class<?>>map(Object::getClass))
                .contains(PipelineEntry.OutcomeEntry.class.getPermittedSubclasses());
    }
}
