package io.hadron.server.api.batch;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.hadron.core.model.DataSize;
import io.hadron.core.model.FeatureLevel;
import io.hadron.core.model.StreamSpec;
import io.hadron.proto.batch.BatchBuilder;
import io.hadron.proto.batch.BatchCodec;
import io.hadron.proto.batch.Compression;
import io.hadron.proto.batch.ProducerStamp;
import io.hadron.proto.batch.RecordBatchLayout;
import io.hadron.server.api.calls.RequestFailure;
import io.hadron.server.config.ConfigLoader;
import io.hadron.server.config.LimitsConfig;
import java.nio.ByteBuffer;
import java.time.InstantSource;
import java.util.List;
import java.util.zip.CRC32C;
import org.junit.jupiter.api.Test;

class CopiedBatchChecksTest {
    private static final int MIB = 1 << 20;

    private static ProducerBatchChecks checks(int directMib, int level) {
        LimitsConfig usual = ConfigLoader.parse("file", "{}").limits();
        var limits =
                new LimitsConfig(
                        DataSize.ofMib(2),
                        usual.maxBatch(),
                        usual.maxFrame(),
                        usual.inbound(),
                        usual.inboundPerConnection(),
                        usual.outboundPerConnection(),
                        DataSize.ofMib(directMib),
                        1,
                        1,
                        1);
        return new ProducerBatchChecks(
                limits, InstantSource.system(), System::currentTimeMillis, () -> level);
    }

    /** Returns a batch of this many records of 1 MiB, whose frame declares a window of 128 MiB. */
    private static ByteBuffer wide(int records) {
        try (BatchCodec codec = new BatchCodec()) {
            BatchBuilder builder =
                    new BatchBuilder(codec).begin(ByteBuffer.allocate((records + 1) * MIB));
            for (int i = 0; i < records; i++) {
                assertThat(builder.tryAppend(1, null, new byte[MIB], List.of())).isTrue();
            }
            ByteBuffer batch = builder.build(ProducerStamp.NONE, Compression.ZSTD);
            batch.put(RecordBatchLayout.RECORDS + 5, (byte) (17 << 3));
            CRC32C crc = new CRC32C();
            crc.update(batch.duplicate().position(RecordBatchLayout.ATTRIBUTES));
            return batch.putInt(RecordBatchLayout.CRC, (int) crc.getValue());
        }
    }

    @Test
    void aWideWindowWaitsUntilAllNodesCanReadIt() throws RequestFailure {
        ByteBuffer batch = wide(9);
        ProducerBatchChecks mixed = checks(640, FeatureLevel.WIDE_ZSTD - 1);
        assertThatThrownBy(() -> mixed.checkCopied(batch)).hasMessageContaining("feature level");
        assertThatThrownBy(() -> mixed.checkForeign(batch, StreamSpec.standard()))
                .hasMessageContaining("feature level");
        var _ = mixed.checkForeign(wide(7), StreamSpec.standard());
        checks(640, FeatureLevel.WIDE_ZSTD).checkCopied(batch);
    }

    @Test
    void theNamedSettingAdmitsALargerBatch() throws RequestFailure {
        ByteBuffer batch = wide(20);
        assertThatThrownBy(() -> checks(96, FeatureLevel.NEWEST).checkCopied(batch))
                .hasMessageContaining("raise this node's limits.directMemory");
        checks(640, FeatureLevel.NEWEST).checkCopied(batch);
    }
}
