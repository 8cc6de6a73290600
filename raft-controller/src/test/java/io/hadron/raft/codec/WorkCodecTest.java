package io.hadron.raft.codec;

import static org.assertj.core.api.Assertions.assertThat;

import io.hadron.core.cluster.MetadataCommand;
import io.hadron.core.cluster.document.ChangeSet;
import io.hadron.core.cluster.document.DesiredObject;
import io.hadron.core.cluster.document.Origin;
import io.hadron.core.cluster.state.StateEntry;
import io.hadron.core.model.Kind;
import io.hadron.core.model.Labels;
import io.hadron.core.model.ObjectId;
import io.hadron.core.model.ObjectMeta;
import io.hadron.core.model.QualifiedName;
import io.hadron.core.model.SchemaObject.WorkInfo;
import io.hadron.core.model.WorkSpec;
import java.nio.ByteBuffer;
import java.util.HexFormat;
import java.util.List;
import org.junit.jupiter.api.Test;

class WorkCodecTest {
    private static final QualifiedName NAME = QualifiedName.of("n", "x");

    @Test
    void eachKindReadsBackFromItsPinnedBytes() {
        int number = 9;
        for (Kind kind : List.of(Kind.CONNECTOR, Kind.JOB, Kind.ACCOUNT, Kind.PLUGIN)) {
            WorkSpec spec = WorkSpec.of(kind).with("a.b", "c");
            var command =
                    MetadataCommand.ApplyChangeSet.of(
                            ChangeSet.apply(
                                    "",
                                    List.of(
                                            new DesiredObject(
                                                    NAME, Labels.NONE, spec, Origin.NONE)),
                                    ChangeSet.Options.NONE),
                            1);
            var entry =
                    new StateEntry.ObjectEntry(
                            new WorkInfo(
                                    ObjectMeta.created(new ObjectId(2), Labels.NONE, null, 1),
                                    NAME,
                                    spec));
            String ref = "08" + HexFormat.of().toHexDigits((byte) number++) + "12016e1a0178";
            String fields = "0a0a080a03612e62120163";
            assertThat(HexFormat.of().formatHex(CommandCodec.encode(command)))
                    .contains(ref, "62" + fields);
            assertThat(HexFormat.of().formatHex(EntryCodec.encode(entry)))
                    .contains(ref, "7a" + fields);
            assertThat(CommandCodec.decode(ByteBuffer.wrap(CommandCodec.encode(command))))
                    .isEqualTo(command);
            assertThat(EntryCodec.decode(EntryCodec.encode(entry))).isEqualTo(entry);
        }
    }
}
