package io.hadron.core.pipeline;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.hadron.core.model.Ordering;
import io.hadron.core.pipeline.decide.PipelineInput;
import io.hadron.core.pipeline.model.PipelineEntry;
import io.hadron.core.pipeline.model.PipelineLimits;
import io.hadron.core.pipeline.model.PipelineLogCodec;
import io.hadron.core.pipeline.model.PipelineRules;
import io.hadron.core.pipeline.state.InstanceOffsets;
import io.hadron.core.pipeline.state.PipelineSnapshotWriter;
import io.hadron.core.rows.DamagedRowException;
import io.hadron.core.rows.RowBudget;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class InstanceRowsTest {
    private static final String[] FLOW = {"pay await=paid continues", "ship after=pay"};
    private static final int MANY = 3_000;
    private static final String SNAPSHOT =
            "0703e807d20203ac020101029c0100010700036e2f7006000006000000000000000002020103"
                    + "02696e0103742e2a0a000566697273740a000203706179000002056576656e74000100077469"
                    + "6d656f7574000100904e0364e80701010470616964e0d4030100000000047368697001037061"
                    + "790000904e0364e80700000000000000000004020102696e0103742e2a01010566697273740a"
                    + "000201610000010178056e2f6f7574904e0364e8070162000103612e7800904e0364e8070000"
                    + "000000000000000000000000000000000001010404020007030100e807000000010100010000"
                    + "0001000000000000000000000000000000000000010470616964000000000000010000000000"
                    + "0a0505010100000a00000a0101090100000600000601010701904e0008904e00080101080190"
                    + "b907000090b9070000010102010202000a000a05050301020004020004010106010400000a00"
                    + "000303050102f6010004b8020a05050423c0010a01010100010000000100c01a00005cdc05f1"
                    + "019505e3039605f804a405ea069505020201030104010304010000000000000001000000";
    private static final String ROWS =
            "01010000000202017b0007080100e80700000000000100000001c8dc0301050001000000c8dc"
                    + "030000145112990101000001020404029c010707000100e807000200010000000000d759641f"
                    + "0101000001030406029c010e07020100e807000000010000000000a45417ca01010000010404"
                    + "08029c011507010100e80788270000000000000000d9ee0d9e010100000105040a029c011c07"
                    + "040100e8070000000101000102000100000000000100020100000038746865206576656e7420"
                    + "6973206c6172676572207468616e2031204d69423b2069742063616e206f6e6c792062652063"
                    + "616e63656c6c656400d8097fd0010202ee4800009b8574e50103010101010000000000000000"
                    + "00950db6ea010301020001020000000000000000bc7fe71a0103010300010300000000000000"
                    + "007930e562010301040001040000000000000000280507e80103010500010500000000000000"
                    + "00ed4a059001040101017b003777991e01040102019c01028d306c1301040102019c01037f5b"
                    + "ef1001040102019c0104ab918bfb01040102019c010559fa08f8010501020000000000000000"
                    + "000139e3750601050103000000000000000000049b6396db0105010500000000000000000006"
                    + "07484db901060101000102ad89fc85010700000103109e72540108021388000104e778e6ab01"
                    + "0900000105633fffc5";

    private static RowRig waiting(int count) {
        RowRig rig = RowRig.begun(FLOW);
        LongStream.rangeClosed(1, count).forEach(rig::start);
        rig.checkpoint();
        rig.failOver();
        return rig;
    }

    @Test
    void aNewLeaderDecodesAndWritesOnlyTheInstancesThatChange() {
        RowRig rig = waiting(MANY);
        assertThat(rig.view().flowCounts().waiting()).isEqualTo(MANY);
        assertThat(rig.view().heldBytes()).isZero();
        assertThat(rig.stored.length).isLessThan(6_000);
        rig.send(1, "paid", 0);
        assertThat(rig.read(rig.task("ship").inputs().getFirst())).isEqualTo("event 0");
        assertThat(rig.machine.takeDecoded()).isEqualTo(1);
        assertThat(rig.rows.changedBytes()).isLessThan(1_000);
    }

    @Test
    @Tag("slow")
    void anOldSnapshotMovesToRowsInStepsOnceTheLevelHasRisen() {
        RowRig rig = new RowRig(new RowBudget(0, 10_000, 300_000), FLOW);
        rig.step(new PipelineInput.RaiseRules(PipelineRules.OUTCOMES));
        LongStream.rangeClosed(1, MANY).forEach(rig::start);
        rig.checkpoint();
        assertThat(rig.stored).startsWith(PipelineSnapshotWriter.SAFEGUARDED);
        assertThat(rig.disk.keys()).isEmpty();
        rig.step(new PipelineInput.RaiseRules(PipelineRules.ROWS));
        while (rig.machine.wantsCheckpoint()) {
            assertThat(rig.machine.view().isCrowded()).isFalse();
            int before = rig.view().rows();
            rig.checkpoint();
            rig.failOver();
            assertThat(rig.view().rows() - before).isBetween(1, 600);
        }
        assertThat(rig.view().rows()).isEqualTo(MANY);
        rig.seal();
        assertThat(rig.flat()).isEqualTo(Rig.snapshot(rig.replay(PipelineMachine.create(), 0)));
    }

    @Test
    void delaysThatEndTogetherWakeInPiecesAndKeepTheOrderOfTheirKey() {
        RowRig rig = RowRig.begun("a");
        rig.define(10, Ordering.KEY, 10, false, Rig.CHAIN);
        for (int i = 0; i < MANY; i++) {
            rig.start(1, 0, 5_000, false);
        }
        rig.checkpoint();
        rig.tick(5_000);
        assertThat(rig.machine.takeDecoded()).isEqualTo(PipelineLimits.FETCHED);
        while (rig.view().isWaking()) {
            rig.checkpoint();
            rig.tick(0);
        }
        assertThat(rig.view().instances(0, false))
                .hasSize(MANY)
                .allMatch(each -> each.behind() == each.offset() - 1);
    }

    @Test
    void aPaceHoldsQueuedRowsBackWhateverMaxParallelSays() {
        RowRig rig = waiting(MANY);
        rig.step(new PipelineInput.Pace(Rig.ID, 20));
        rig.define(1_000_000, false, FLOW);
        rig.step(
                new PipelineInput.EndWaits(
                        Rig.ID, rig.now + FlowRig.WAIT_MS, Long.MAX_VALUE, MANY));
        rig.checkpoint();
        rig.failOver();
        rig.tick(0);
        assertThat(rig.view().counts().running()).isEqualTo(20);
        rig.step(new PipelineInput.Pace(Rig.ID, 0));
        rig.tick(0);
        assertThat(rig.view().counts().running()).isEqualTo(20 + PipelineLimits.FETCHED);
    }

    @Test
    @Tag("slow")
    void theHeapKeepsRoomForAllRowsOfOneKey() {
        int others = 6 * MANY;
        RowRig rig = waiting(others + 1);
        long spread = rig.view().openBytes();
        for (int i = 1; i < MANY; i++) {
            rig.trigger(1);
        }
        rig.checkpoint();
        assertThat(rig.view().rows()).isEqualTo(others + MANY);
        long reserved = rig.view().openBytes();
        assertThat(spread).isLessThan(reserved / 100);
        rig.send(1, "paid", 0);
        assertThat(rig.view().flowCounts().waiting()).isEqualTo(others);
        assertThat(heap(rig)).isLessThan(reserved);
    }

    /**
     * Leaders fill 7/16 of the heap with reserves, and a replica gives its state up at 10/16. Keys
     * may wake on all partitions at once, so each must keep within that ratio.
     */
    @ParameterizedTest
    @ValueSource(ints = {1, 3, 6, 30})
    void hotKeysWakeWithinTheirReserveAndNeedNoMoreThanInTheHeap(int keys) {
        RowRig rig = RowRig.begun("pay await=paid", "sign await=signed", "ship after=pay,sign");
        for (int i = 0; i < MANY; i++) {
            rig.start(1 + i % keys);
        }
        long resident = rig.view().openBytes();
        rig.checkpoint();
        long reserved = rig.view().openBytes();
        assertThat(reserved).isLessThan(resident * Math.min(12, 70 / keys) / 10 + (32 << 10));

        rig.send(1, "paid", 0);
        long woken = heap(rig);
        rig.advance();
        long writing = heap(rig);
        rig.send(1, "signed", 0);

        assertThat(rig.view().flowCounts().waiting()).isEqualTo(MANY - MANY / keys);
        assertThat(List.of(woken, writing, heap(rig)))
                .allSatisfy(bytes -> assertThat(bytes).isLessThan(reserved * 10 / 7));
    }

    private static long heap(RowRig rig) {
        return rig.view().heldBytes() + rig.rows.heapBytes();
    }

    @Test
    @Tag("slow")
    void anEventChangesOnlyABoundedNumberOfRows() {
        int count = 30_000;
        RowRig rig = new RowRig(new RowBudget(0, 1 << 20, 4 << 20), FLOW);
        for (int i = 0; i < count; i++) {
            rig.trigger(1);
        }
        rig.step(new PipelineInput.RaiseRules(PipelineRules.ROWS));
        for (int steps = 0; rig.machine.wantsCheckpoint(); steps++) {
            assertThat(steps).isLessThan(10);
            rig.checkpoint();
        }
        int rows = rig.view().rows();
        rig.start(2);
        rig.checkpoint();
        assertThat(rig.view().rows()).as("with another key").isEqualTo(rows + 1);

        rig.send(1, "paid", 0);

        assertThat(rig.view().flowCounts().waiting()).isEqualTo(1);
        assertThat(rig.rows.heapBytes()).isLessThan(10 << 20);
        assertThat(rig.flat()).isEqualTo(Rig.snapshot(rig.replay(PipelineMachine.create(), 0)));
    }

    @Test
    void theLineOfAKeyReservesNoMoreAsRowsThanInTheHeap() {
        RowRig rig = RowRig.begun("a");
        rig.define(10, Ordering.KEY, 10, false, List.of(Rig.stage("a", List.of())));
        for (int i = 0; i < MANY; i++) {
            rig.start(1);
        }
        long resident = rig.view().openBytes();

        rig.checkpoint();

        assertThat(rig.view().rows()).isEqualTo(MANY - 1);
        assertThat(rig.view().openBytes()).isLessThanOrEqualTo(resident);
    }

    @Test
    void aListingGoesDownOverGaps() {
        RowRig rig = RowRig.begun(FLOW);
        List<Long> offsets = new ArrayList<>();
        for (int i = 1; i <= 500; i++) {
            offsets.add(rig.start(i));
            if (i % 150 == 0) {
                rig.unmatched(Integer.MAX_VALUE);
                rig.checkpoint();
            }
        }
        assertThat(new InstanceOffsets(rig.view().pipeline.instances, false).down(Long.MAX_VALUE))
                .isEqualTo(offsets.reversed());
    }

    @Test
    void aDeletedPipelineFreesRowsAndLogWithoutARead() {
        RowRig rig = waiting(MANY);
        rig.disk.keys().forEach(key -> rig.disk.put(key, new byte[1]));
        rig.step(new PipelineInput.Remove(Rig.ID));
        assertThat(rig.machine.wantsCheckpoint()).isTrue();
        rig.checkpoint();
        assertThat(rig.disk.keys()).isEmpty();
        assertThat(rig.machine.neededFrom()).isEqualTo(Long.MAX_VALUE);
    }

    @Test
    void anEventForAMissingRowIsNotUnclaimed() {
        RowRig rig = waiting(3);
        rig.disk.delete(rig.disk.keys().getFirst());
        assertThatThrownBy(() -> rig.send(1, "paid", 0)).isInstanceOf(DamagedRowException.class);
    }

    @Test
    void theFormatsKeepTheirBytes() {
        HexFormat hex = HexFormat.of();
        List<PipelineEntry> entries =
                List.of(new PipelineEntry.RowsBegun(), new PipelineEntry.Paced(Rig.ID, 3));
        assertThat(hex.formatHex(PipelineLogCodec.encode(List.of(), entries)))
                .isEqualTo("700000000050510703");
        RowRig rig = waiting(1);
        rig.define(1, Ordering.KEY, 10, false, Rig.CHAIN);
        rig.start(2);
        rig.start(2);
        rig.start(3);
        rig.start(4, 0, 5_000, false);
        rig.start(5, 0, 0, true);
        rig.checkpoint();
        StringBuilder rows = new StringBuilder();
        rig.disk
                .keys()
                .forEach(key ->
                        rows.append(hex.formatHex(key)).append(hex.formatHex(rig.disk.get(key))));

        assertThat(hex.formatHex(rig.stored)).isEqualTo(SNAPSHOT);
        assertThat(rows).hasToString(ROWS);
    }
}
