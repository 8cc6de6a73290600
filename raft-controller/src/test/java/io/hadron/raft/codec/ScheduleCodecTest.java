package io.hadron.raft.codec;

import static org.assertj.core.api.Assertions.assertThat;

import io.hadron.core.cluster.MetadataCommand;
import io.hadron.core.cluster.document.ChangeSet;
import io.hadron.core.cluster.document.DesiredObject;
import io.hadron.core.cluster.document.Origin;
import io.hadron.core.cluster.machine.FeatureLevelGate;
import io.hadron.core.cluster.machine.MetadataMachine;
import io.hadron.core.cluster.state.MetadataState;
import io.hadron.core.cluster.state.StateEntry;
import io.hadron.core.model.Cron;
import io.hadron.core.model.FeatureLevel;
import io.hadron.core.model.Labels;
import io.hadron.core.model.ObjectId;
import io.hadron.core.model.ObjectMeta;
import io.hadron.core.model.ObjectName;
import io.hadron.core.model.QualifiedName;
import io.hadron.core.model.ScheduleLineage;
import io.hadron.core.model.ScheduleSpec;
import io.hadron.core.model.SchemaObject.ScheduleInfo;
import java.nio.ByteBuffer;
import java.util.HexFormat;
import java.util.List;
import org.junit.jupiter.api.Test;

class ScheduleCodecTest {
    private static final QualifiedName NAME = QualifiedName.of("n", "s");
    private static final ScheduleSpec SPEC =
            new ScheduleSpec(
                    new Cron("0 1 2 3 4", 1, 2, 4, 8, 16), "UTC", new ObjectName("o"), "t", false);
    private static final MetadataCommand APPLY =
            new MetadataCommand.ApplyChangeSet(
                    ChangeSet.apply(
                            "",
                            List.of(new DesiredObject(NAME, Labels.NONE, SPEC, Origin.NONE)),
                            ChangeSet.Options.NONE),
                    0,
                    5);

    @Test
    void theCommandKeepsItsBytes() {
        byte[] bytes = CommandCodec.encode(APPLY);
        assertThat(CommandCodec.decode(ByteBuffer.wrap(bytes))).isEqualTo(APPLY);
        assertThat(HexFormat.of().formatHex(bytes))
                .isEqualToIgnoringWhitespace(
                        """
                        1236122e0a08080e12016e1a017372220a150a0930203120322033203410011802200428
                        08301012035554431a016f220174220030053a00
                        """);
    }

    @Test
    void theObjectKeepsItsBytes() {
        ObjectMeta meta = ObjectMeta.created(new ObjectId(3), Labels.NONE, null, 5);
        StateEntry entry =
                new StateEntry.ObjectEntry(
                        new ScheduleInfo(
                                meta,
                                NAME,
                                new ObjectId(2),
                                7,
                                SPEC,
                                List.of(SPEC.since(5)),
                                ScheduleLineage.NONE));
        byte[] bytes = EntryCodec.encode(entry);
        assertThat(EntryCodec.decode(bytes)).isEqualTo(entry);
        assertThat(HexFormat.of().formatHex(bytes))
                .isEqualToIgnoringWhitespace(
                        """
                        1a6b0a08080e12016e1a0173110300000000000000180130053805510200000000000000
                        9201460a220a150a093020312032203320341001180220042808301012035554431a016f
                        22017410071a1e0a150a0930203120322033203410011802200428083010120355544318
                        05
                        """);
    }

    @Test
    void aPauseKeepsItsBytesAndNeedsItsLevel() {
        var pause = new MetadataCommand.PauseSchedule(NAME, true, 5);
        byte[] bytes = CommandCodec.encode(pause);
        assertThat(CommandCodec.decode(ByteBuffer.wrap(bytes))).isEqualTo(pause);
        assertThat(HexFormat.of().formatHex(bytes)).isEqualTo("b201090a036e2f7310011805");
        for (int level : List.of(FeatureLevel.WORKFLOWS, FeatureLevel.OUTCOMES)) {
            var raised =
                    MetadataMachine.apply(
                            MetadataState.genesis(),
                            1,
                            new MetadataCommand.RaiseLevel(null, level, 0));
            assertThat(FeatureLevelGate.isTooNew(raised.state(), pause))
                    .isEqualTo(level == FeatureLevel.WORKFLOWS);
        }
    }

    @Test
    void theObjectKeepsItsPause() {
        ObjectMeta meta = ObjectMeta.created(new ObjectId(3), Labels.NONE, null, 5);
        StateEntry entry =
                new StateEntry.ObjectEntry(
                        new ScheduleInfo(
                                        meta,
                                        NAME,
                                        new ObjectId(2),
                                        7,
                                        SPEC,
                                        List.of(SPEC.since(5)),
                                        ScheduleLineage.NONE)
                                .withPaused(true, 9)
                                .heldSince(11));
        assertThat(EntryCodec.decode(EntryCodec.encode(entry))).isEqualTo(entry);
    }

    @Test
    void noScheduleEntersTheLogOfOlderNodes() {
        assertThat(FeatureLevelGate.isTooNew(MetadataState.genesis(), APPLY)).isTrue();
    }
}
