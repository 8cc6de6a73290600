package io.hadron.core.pipeline;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.hadron.core.model.EndRules;
import io.hadron.core.model.Labels;
import io.hadron.core.model.ObjectId;
import io.hadron.core.model.ObjectMeta;
import io.hadron.core.model.ObjectName;
import io.hadron.core.model.PipelineSpec;
import io.hadron.core.model.QualifiedName;
import io.hadron.core.model.SchemaObject.PipelineInfo;
import io.hadron.core.pipeline.copy.CopyPage;
import io.hadron.core.pipeline.copy.CopyPageQueue;
import io.hadron.core.pipeline.copy.StateImport;
import io.hadron.core.pipeline.decide.AssignedTask;
import io.hadron.core.pipeline.decide.PipelineInput;
import io.hadron.core.pipeline.model.CopyEntry;
import io.hadron.core.pipeline.model.EventIdentity;
import io.hadron.core.pipeline.model.InputEvent;
import io.hadron.core.pipeline.model.PipelineEntry;
import io.hadron.core.pipeline.model.PipelineLogCodec;
import io.hadron.core.pipeline.model.PipelineRules;
import io.hadron.core.pipeline.state.NoticeQueue.InstanceNotice;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import org.junit.jupiter.api.Test;

/**
 * The copy of a pipeline. Backups and logs hold the bytes in this class, so they must never change.
 */
class StateCopyTest {
    private static final String PAGE =
            """
            019356bef400000000000000010000000000000276000000000000000000000000000000000001000000
            000000000000000098ffffe4a3b6a1d0efce01010202696e0103742e2a0a000566697273740a00030663
            68617267650000010470616964056e2f6f75740000904e0364e80700000008617070726f76616c010663
            68617267650001056576656e74000000904e0364e807010108617070726f766564e0d403000004736869
            700108617070726f76616c010b6368617267652e7061696400904e0364e8070000000002000000000000
            000000000040ffffe4a3b6a1d0efce010204080100e80700000901020200000102000001030101017708
            0001000101010501050001000000c8dc0300010000010105017700000600000000000000000000000472
            6f6f7406000000000000000000000005706169643005000000000000000000000023056e2f6f75740105
            00000001010100019789a6d9f492c1e01cefc080c6abb886c2ee01060000000000000000000000057061
            696430080000000000000000000000e401ffffe4a3b6a1d0efce01010202696e0103742e2a0a00056669
            7273740a0003066368617267650000010470616964056e2f6f75740000904e0364e80700000008617070
            726f76616c01066368617267650001056576656e74000000904e0364e807010108617070726f766564e0
            d403000004736869700108617070726f76616c010b6368617267652e7061696400904e0364e807000000
            0001000000000001000701000000000000000308617070726f76616c0000000663686172676501000004
            73686970000000000000000000000000000001066368617267650101010000000000
            """;

    private static final String RECORD =
            """
            700000000e726f6f74706169643070616964300101e807ac020207036e2f70010102696e0103742e2a0a
            000566697273740a0001056f74686572000000904e0364e8070000e8070de807e8071b46070000004607
            0000004607020040ffffe4a3b6a1d0efce010204080100e8070000090102020000010200000103010101
            77080001000101010501050001000000c8dc030001000001010501770000460706040046070605004607
            050023056e2f6f7574010500000001010100019789a6d9f492c1e01cefc080c6abb886c2ee0146070605
            0046070800e40101ffffe4a3b6a1d0efce01010202696e0103742e2a0a000566697273740a0003066368
            617267650000010470616964056e2f6f75740000904e0364e80700000008617070726f76616c01066368
            617267650001056576656e74000000904e0364e807010108617070726f766564e0d40300000473686970
            0108617070726f76616c010b6368617267652e7061696400904e0364e807000000000100000000000100
            0701000000000000000308617070726f76616c0000000663686172676501000004736869700000000000
            00000000000000000001066368617267650101010000000000470701
            """;

    private static final String SNAPSHOT =
            """
            0601e807c00301ac020101000000010700036e2f7001000001000000000000000002ffffe4a3b6a1d0ef
            ce01010202696e0103742e2a0a000566697273740a0003066368617267650000010470616964056e2f6f
            75740000904e0364e80700000008617070726f76616c01066368617267650001056576656e7400000090
            4e0364e807010108617070726f766564e0d403000004736869700108617070726f76616c010b63686172
            67652e7061696400904e0364e8070000000002010102696e0103742e2a0a000566697273740a0001056f
            74686572000000904e0364e8070000010000000000000000000000000001066368617267650101010100
            0100010000000123056e2f6f7574010500000001010100019789a6d9f492c1e01cefc080c6abb886c2ee
            0101000905000100ffffe4a3b6a1d0efce0102000004080100e807000009010202000102000001030101
            000177080001000101010004050105000100000000c8dc03000100000101050203000001000700000000
            00000000000000000000
            """;

    private final FlowRig source =
            new FlowRig(
                    "charge out=paid!",
                    "approval after=charge await=approved",
                    "ship needs=charge.paid after=approval");
    private final Standby standby = new Standby(source);

    StateCopyTest() {
        source.step(new PipelineInput.RaiseRules(PipelineRules.OUTCOMES));
    }

    private void charge(long key) {
        long offset = source.view().head();
        InputEvent event =
                new InputEvent(offset, 1, 0, 0, false, 4, key)
                        .with(new EventIdentity(9, new UUID(1, key)));
        source.step(
                new PipelineInput.RangeRead(
                        Rig.ID, offset, offset + 1, List.of(event), List.of(Rig.bytes("root")), 0));
        source.run("charge", 1);
    }

    private static ByteBuffer bytes(String hex) {
        return ByteBuffer.wrap(HexFormat.of().parseHex(hex.replace("\n", "")));
    }

    private static void assertShips(FlowRig rig) {
        assertThat(rig.view().unplaced()).isEqualTo(1);
        assertThat(rig.due("charge")).isEmpty();
        rig.send(1, "approved", 0);
        AssignedTask ship = rig.task("ship");
        assertThat(ship.key().text(0, 1, -1)).isEqualTo("n/p@" + new UUID(1, 1) + "/ship");
        assertThat(rig.done(ship)).containsExactly("paid0");
    }

    @Test
    void aStoredPageBringsAChargedOrderThatWaits() {
        assertThat(
                        standby.rig
                                .machine
                                .startImport(Rig.ID)
                                .take(CopyPage.decode(bytes(PAGE)), _ -> true))
                .isNull();
        standby.merge(1);
        standby.promote();

        assertShips(standby.rig);
    }

    @Test
    void aStoredRecordAndAStoredSnapshotBringTheSameOrder() {
        for (boolean replays : List.of(true, false)) {
            Standby other = new Standby(source);
            other.rig.log.add(bytes(RECORD));
            other.rig.takeOver(
                    replays
                            ? other.rig.replay(PipelineMachine.create(), 0)
                            : PipelineMachine.restore(bytes(SNAPSHOT), _ -> {}));
            other.promote();

            assertShips(other.rig);
        }
    }

    @Test
    void storedEntriesKeepTheirNumbers() {
        assertThat(
                        PipelineLogCodec.entries(
                                bytes("7000000000" + "370701610501" + "48070902030100")))
                .containsExactly(
                        new PipelineEntry.KeysChosen(Rig.ID, "a", 5, true),
                        new CopyEntry.TakenOver(
                                Rig.ID, 9, List.of(Optional.of(Rig.TARGET), Optional.empty())));
    }

    @Test
    void aLaterRoundHoldsOnlyTheChanges() {
        for (int key = 1; key <= 500; key++) {
            charge(key);
        }
        source.placeAll();
        standby.round();
        long whole = standby.bytes;

        source.tick(5_000);
        assertThat(standby.round()).isFalse();
        assertThat(standby.bytes - whole).isEqualTo(38);

        source.send(7, "approved", 0);
        assertThat(standby.round()).isTrue();
        assertThat(standby.bytes - whole).isLessThan(whole / 50);
        assertThat(Standby.sight(standby.rig)).isEqualTo(Standby.sight(source));

        int logged = standby.rig.log.size();
        source.failOver();
        standby.round();
        assertThat(standby.rig.log.stream().skip(logged).mapToLong(ByteBuffer::remaining).sum())
                .as("the log for a second first round")
                .isLessThan(whole / 50);
    }

    @Test
    void aFollowingPipelineOffersNoTaskAndCanBeCopiedOn() {
        charge(1);
        source.send(1, "approved", 0);
        standby.round();
        assertThat(standby.rig.due("ship")).isEmpty();

        Standby third = new Standby(standby.rig);
        third.round();
        third.promote();

        assertShips(third.rig);
    }

    @Test
    void theCopyOfAPipelineThatHasGotNothingIsPaused() {
        Standby third = new Standby(standby.rig);
        third.round();

        assertThat(third.rig.view().isPaused()).isTrue();
    }

    @Test
    void aPageWithForbiddenOutputsOrOutOfOrderIsRefused() {
        CopyPage page = CopyPage.decode(bytes(PAGE));
        assertThat(standby.rig.machine.startImport(Rig.ID).take(page, _ -> false))
                .contains("n/out");
        StateImport pages = standby.rig.machine.startImport(Rig.ID);
        assertThat(pages.take(page, _ -> true)).isNull();
        standby.merge(1);
        assertThat(pages.take(page, _ -> true)).contains("out of order");
    }

    /** Ends an instance whose event nobody sends. */
    private FlowRig withPendingEndEvent() {
        FlowRig rig = new FlowRig("ship");
        PipelineSpec spec =
                rig.view()
                        .graph()
                        .spec()
                        .with(
                                new EndRules(
                                        List.of(),
                                        new EndRules.Events(new ObjectName("out"), List.of()),
                                        null,
                                        null),
                                null,
                                false);
        raise(rig);
        rig.step(
                new PipelineInput.Define(
                        new PipelineInfo(
                                new ObjectMeta(Rig.ID, 9, Labels.NONE, null, 0, 0),
                                QualifiedName.parse("n/p"),
                                new ObjectId(2),
                                spec),
                        null,
                        0));
        rig.trigger(1);
        rig.run("ship");
        return rig;
    }

    private static void raise(FlowRig rig) {
        rig.step(new PipelineInput.RaiseRules(PipelineRules.HANDLERS));
    }

    @Test
    void aPendingEndEventIsCopiedOnceWithItsId() {
        FlowRig ended = withPendingEndEvent();
        Standby copy = new Standby(ended);
        raise(copy.rig);
        copy.round();
        ended.trigger(2);
        copy.round();
        copy.promote();

        InstanceNotice pending = ended.view().pipeline.notices.all().iterator().next();
        assertThat(copy.rig.view().pipeline.notices.all())
                .singleElement()
                .satisfies(notice -> {
                    assertThat(notice.work()).isEqualTo(pending.work());
                    assertThat(notice.body()).isEqualTo(pending.body());
                    assertThat(notice.blobs()).map(copy.rig::read).containsExactly("root");
                });
    }

    /** Released versions refuse a page whose first byte is not 1. */
    @Test
    void aPageWithStateOfLevel19IsRefusedBelowThatLevel() {
        FlowRig ended = withPendingEndEvent();
        ended.seal();
        CopyPageQueue.Draft draft = ended.machine.startExport(Rig.ID).read(CopyPage.BODY_BYTES);
        ByteBuffer page =
                draft.encode(
                        draft.blobs().stream().map(blob -> Rig.bytes(ended.read(blob))).toList());

        assertThat(page.get(0)).isEqualTo((byte) 19);
        assertThat(standby.rig.machine.startImport(Rig.ID).take(CopyPage.decode(page), _ -> true))
                .contains("needs feature level 19");
    }

    @Test
    void aChangeOfAnyByteIsRefused() {
        for (int i = 0; i < bytes(PAGE).remaining(); i++) {
            ByteBuffer page = bytes(PAGE);
            page.put(i, (byte) (page.get(i) + 1));
            assertThatThrownBy(() -> CopyPage.decode(page))
                    .hasMessageContaining(i == 0 ? "newer version" : "damaged");
        }
    }

    @Test
    void anInstanceFromBeforeOriginsRepeatsAnOutputWithItsId() {
        source.trigger(1);
        source.step(new PipelineInput.Salt(5));
        standby.round();
        standby.promote();
        standby.rig.step(new PipelineInput.Salt(6));

        List<UUID> ids = new ArrayList<>();
        for (FlowRig rig : List.of(source, standby.rig)) {
            rig.run("charge", 1);
            rig.machine
                    .view()
                    .lanes()
                    .getFirst()
                    .batches()
                    .forEach(batch -> ids.add(batch.outputs().getFirst().work()));
        }

        assertThat(ids).hasSize(2).doesNotContainNull().containsOnly(ids.getFirst());
    }

    @Test
    void aPipelineThatIsCreatedAgainRenewsOnlyTheKeysOfItsEarlierEvents() {
        charge(1);
        source.placeAll();
        source.step(new PipelineInput.Remove(Rig.ID));
        source.seal();
        source.takeOver(
                PipelineMachine.restore(ByteBuffer.wrap(Rig.snapshot(source.machine)), _ -> {}));
        source.define(10, false, "charge out=paid");
        charge(1);
        charge(2);
        standby.round();

        assertThat(standby.rig.view().key(0, "charge")).isEqualTo(source.view().key(0, "charge"));
        assertThat(source.view().key(0, "charge").work()).isNotEqualTo(new UUID(1, 1));
        assertThat(source.view().key(1, "charge").work()).isEqualTo(new UUID(1, 2));
    }

    @Test
    void aTaskAtTheSourcesWorkerIsOfferedAtOnceWithItsKeyAndAttempt() {
        source.trigger(1);
        AssignedTask taken = source.task("charge");
        source.take(taken);
        standby.round();
        standby.promote();

        AssignedTask again = standby.rig.task("charge");
        assertThat(again.key()).isEqualTo(taken.key());
        assertThat(again.attempt()).isEqualTo(1);
    }
}
