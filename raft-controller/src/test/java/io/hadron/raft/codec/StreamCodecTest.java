package io.hadron.raft.codec;

import static org.assertj.core.api.Assertions.assertThat;

import io.hadron.core.cluster.MetadataCommand;
import io.hadron.core.cluster.ResizeStreams;
import io.hadron.core.cluster.document.ChangeSet;
import io.hadron.core.cluster.document.DesiredObject;
import io.hadron.core.cluster.document.Origin;
import io.hadron.core.cluster.machine.FeatureLevelGate;
import io.hadron.core.cluster.state.MetadataState;
import io.hadron.core.model.Labels;
import io.hadron.core.model.OffsetKind;
import io.hadron.core.model.OmittedCounts;
import io.hadron.core.model.QualifiedName;
import io.hadron.core.model.StreamSpec;
import io.hadron.core.model.Timestamps;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class StreamCodecTest {
    private static final StreamSpec PLAIN = StreamSpec.standard();
    private static final List<StreamSpec> OF_LEVEL_17 =
            List.of(
                    PLAIN.withOffsets(OffsetKind.DENSE),
                    PLAIN.withTimestamps(Timestamps.BROKER),
                    PLAIN.withTimestamps(new Timestamps(false, Duration.ZERO, null)),
                    PLAIN.withTimestamps(new Timestamps(false, null, Timestamps.NO_LIMIT)),
                    PLAIN.withWasCompacted(true));

    @Test
    void eachFieldIsKeptAndHasItsOwnFingerprint() {
        List<StreamSpec> all =
                Stream.concat(
                                Stream.of(
                                        PLAIN,
                                        PLAIN.withOffsets(OffsetKind.SPACED),
                                        PLAIN.withReplicas(1, true)),
                                OF_LEVEL_17.stream())
                        .toList();
        assertThat(all)
                .map(spec -> SpecCodec.decode(SpecCodec.encode(spec, OmittedCounts.NONE)))
                .isEqualTo(all);
        assertThat(all).map(spec -> spec.fingerprint()).doesNotHaveDuplicates();
    }

    @Test
    void aResizeIsKeptAndStaysOutOfAnOlderLog() {
        var resize = new ResizeStreams(2, 4, 3, 5);
        assertThat(CommandCodec.decode(ByteBuffer.wrap(CommandCodec.encode(resize))))
                .isEqualTo(resize);
        assertThat(FeatureLevelGate.isTooNew(MetadataState.genesis(), resize)).isTrue();
    }

    @Test
    void fieldsThatOlderNodesWouldDropStayOutOfTheirLog() {
        assertThat(OF_LEVEL_17).allMatch(StreamCodecTest::isTooNew);
        assertThat(isTooNew(PLAIN.withOffsets(OffsetKind.SPACED))).isFalse();
    }

    private static boolean isTooNew(StreamSpec spec) {
        var document =
                new DesiredObject(QualifiedName.parse("default/a"), Labels.NONE, spec, Origin.NONE);
        ChangeSet changes = ChangeSet.apply("", List.of(document), ChangeSet.Options.NONE);
        return FeatureLevelGate.isTooNew(
                MetadataState.genesis(), MetadataCommand.ApplyChangeSet.of(changes, 0));
    }
}
