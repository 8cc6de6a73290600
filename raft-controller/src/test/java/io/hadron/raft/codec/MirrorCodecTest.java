package io.hadron.raft.codec;

import static org.assertj.core.api.Assertions.assertThat;

import io.hadron.core.cluster.MetadataCommand;
import io.hadron.core.cluster.MirrorCommand;
import io.hadron.core.cluster.document.ChangeSet;
import io.hadron.core.cluster.document.DesiredObject;
import io.hadron.core.cluster.document.Origin;
import io.hadron.core.cluster.state.StateEntry;
import io.hadron.core.model.Cron;
import io.hadron.core.model.DataSize;
import io.hadron.core.model.GroupSpec;
import io.hadron.core.model.Labels;
import io.hadron.core.model.LinkSpec;
import io.hadron.core.model.MirrorSpec;
import io.hadron.core.model.MirrorState;
import io.hadron.core.model.ObjectId;
import io.hadron.core.model.ObjectMeta;
import io.hadron.core.model.QualifiedName;
import io.hadron.core.model.ScheduleLineage;
import io.hadron.core.model.ScheduleSpec;
import io.hadron.core.model.SchemaObject;
import io.hadron.core.model.SchemaObject.GroupInfo;
import io.hadron.core.model.SchemaObject.LinkInfo;
import io.hadron.core.model.SchemaObject.StreamInfo;
import io.hadron.core.model.StreamSpec;
import io.hadron.core.tier.StreamTier;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.UUID;
import org.junit.jupiter.api.Test;

/** The bytes are stored, so they never change. */
class MirrorCodecTest {
    private static final ObjectId ID = new ObjectId(3);
    private static final QualifiedName NAME = QualifiedName.parse("a/b");
    private static final MirrorState.Pin PIN = new MirrorState.Pin(new UUID(1, 2), 4);
    private static final LinkSpec LINK = new LinkSpec("h", "c", new DataSize(2048));

    @Test
    void notesOnSchedulesAndSourcesComeBack() {
        var period =
                new ScheduleSpec.Period(new Cron("0 0 1 1 *", 1, 1, 2, 2, 127), "UTC", 7, true);
        var report =
                new MirrorCommand.Report(
                        List.of(
                                new MirrorCommand.ScheduleCopied(
                                        ID,
                                        1,
                                        NAME.name(),
                                        2,
                                        List.of(period),
                                        new ScheduleLineage("first", 9)),
                                new MirrorCommand.LeftBehind(ID, 1, "Group/a/g", List.of(-7L)),
                                new MirrorCommand.SourceRestored(ID, 1, 8)),
                        5);
        assertThat(CommandCodec.decode(ByteBuffer.wrap(CommandCodec.encode(report))))
                .isEqualTo(report);
    }

    @Test
    void aLinkFromKafkaAndItsMirrorComeBack() {
        for (LinkSpec.Mechanism mechanism : LinkSpec.Mechanism.values()) {
            LinkSpec link = new LinkSpec("kafka+tls://k", "c", null, mechanism);
            assertThat(MirrorCodec.decode(MirrorCodec.encode(link))).isEqualTo(link);
        }
        MirrorSpec mirror = new MirrorSpec.Linked("l", NAME, true, "a..b", true);
        MirrorState lacking = MirrorState.NONE.withFollowers("Group/a/g", List.of(-7L));
        assertThat(MirrorCodec.decode(MirrorCodec.encode(lacking))).isEqualTo(lacking);
        assertThat(MirrorCodec.decode(MirrorCodec.encode(mirror))).isEqualTo(mirror);
        MirrorState restored =
                MirrorState.promoted(new MirrorSpec.Restored("t"), List.of(ID), List.of(6L), 9);
        assertThat(MirrorCodec.decode(MirrorCodec.encode(restored))).isEqualTo(restored);
        MirrorState promoted = MirrorState.promoted(mirror, List.of(), List.of(6L, -1L), 0);
        assertThat(MirrorCodec.decode(MirrorCodec.encode(promoted)).promotedEnds())
                .containsExactly(6L, -1L);
    }

    @Test
    void commandsKeepTheirBytes() {
        List<MirrorCommand.Note> notes =
                new ArrayList<>(
                        List.of(
                                new MirrorCommand.Pinned(
                                        ID, 1, PIN, 2, new DataSize(9), "o", false),
                                new MirrorCommand.Lost(ID, 1, 1, 7),
                                new MirrorCommand.Held(ID, 1, 1, 8),
                                new MirrorCommand.Unproven(ID, 1, 1, 9)));
        for (MirrorState.Reason reason : MirrorState.Reason.values()) {
            notes.add(new MirrorCommand.Stopped(ID, 1, 1, 6, new MirrorState.Stop(reason, "p")));
        }
        ChangeSet link =
                ChangeSet.apply(
                        "",
                        List.of(new DesiredObject("l", Labels.NONE, LINK, Origin.NONE)),
                        ChangeSet.Options.NONE);
        StringBuilder all = new StringBuilder();
        for (MetadataCommand command :
                List.of(
                        new MirrorCommand.Report(notes, 5),
                        new MirrorCommand.Promote(
                                List.of(new MirrorCommand.Promoted(ID, 2, List.of(6L, -1L))),
                                true,
                                5),
                        new MetadataCommand.ApplyChangeSet(link, 0, 5))) {
            byte[] bytes = CommandCodec.encode(command);
            assertThat(CommandCodec.decode(ByteBuffer.wrap(bytes))).isEqualTo(command);
            all.append(HexFormat.of().formatHex(bytes));
        }
        assertThat(all.toString())
                .isEqualToIgnoringWhitespace(
                        """
                        a201b0010a31090300000000000000100122240a1b090100000000000000110200000000
                        0000001904000000000000001002180922016f0a0f090300000000000000100118013007
                        0a0f0903000000000000001001180138080a0f0903000000000000001001180140090a16
                        090300000000000000100118012a05080112017048060a16090300000000000000100118
                        012a05080212017048060a16090300000000000000100118012a05080312017048061005
                        aa01150a0f09030000000000000010021a020c0110011805121a12120a05080d1a016c6a
                        090a0168120163188010220030053a00
                        """);
    }

    @Test
    void objectsKeepTheirBytes() {
        ObjectMeta meta = ObjectMeta.created(ID, Labels.NONE, null, 0);
        var part =
                new MirrorState.Part(new MirrorState.Stop(MirrorState.Reason.STALE, "p"), 7, 8, 9);
        StringBuilder all = new StringBuilder();
        for (SchemaObject object :
                List.of(
                        new LinkInfo(meta, "l", LINK),
                        new StreamInfo(
                                meta,
                                NAME,
                                StreamSpec.standard()
                                        .withMirror(new MirrorSpec.Linked("l", NAME, true)),
                                new MirrorState(1, PIN, "o", new TreeMap<>(Map.of(1, part))),
                                StreamTier.NONE),
                        new StreamInfo(
                                meta,
                                NAME,
                                StreamSpec.standard(),
                                MirrorState.promoted(
                                        new MirrorSpec.Restored("t"), List.of(ID), List.of(6L), 0),
                                StreamTier.NONE),
                        new GroupInfo(
                                meta, NAME, ID, GroupSpec.of(NAME.name()).withMirror(true)))) {
            StateEntry entry = new StateEntry.ObjectEntry(object);
            byte[] bytes = EntryCodec.encode(entry);
            assertThat(EntryCodec.decode(bytes)).isEqualTo(entry);
            all.append(HexFormat.of().formatHex(bytes));
        }
        assertThat(all.toString())
                .isEqualToIgnoringWhitespace(
                        """
                        1a1e0a05080d1a016c11030000000000000018018201090a01681201631880101a630a08
                        08021201611a016211030000000000000018014216080110011801308080404a0a0a016c
                        1a03612f6220018a01330801121b09010000000000000011020000000000000019040000
                        00000000001a016f220f0801120508031201701807200828091a2c0a0808021201611a01
                        621103000000000000001801420a080110011801308080408a01082a031201743201031a
                        3b0a0808031201611a016211030000000000000018014a1b0a0162100118e807200a28e8
                        0730e0d40340c0843d500160017001510300000000000000
                        """);
    }
}
