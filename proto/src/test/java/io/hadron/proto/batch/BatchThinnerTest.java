package io.hadron.proto.batch;

import static org.apache.kafka.common.compress.Compression.gzip;
import static org.apache.kafka.common.compress.Compression.lz4;
import static org.apache.kafka.common.compress.Compression.none;
import static org.apache.kafka.common.compress.Compression.snappy;
import static org.apache.kafka.common.compress.Compression.zstd;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.SimpleRecord;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class BatchThinnerTest {
    private final BatchCodec codec = new BatchCodec();
    private final BatchThinner thinner = new BatchThinner(codec, 1 << 20);

    @AfterEach
    void close() {
        codec.close();
    }

    /** Ten records of Kafka's producer from offset 100 on. Timestamp and value are the index. */
    private static ByteBuffer batch(Compression compression) {
        SimpleRecord[] records = new SimpleRecord[10];
        Arrays.setAll(records, i -> new SimpleRecord(i, new byte[1], new byte[] {(byte) i}));
        var builder =
                switch (compression) {
                    case NONE -> none();
                    case GZIP -> gzip();
                    case SNAPPY -> snappy();
                    case LZ4 -> lz4();
                    case ZSTD -> zstd();
                };
        return MemoryRecords.withRecords(100, builder.build(), records).buffer();
    }

    private BatchView onlyValidInALog(ByteBuffer batch) {
        assertThat(
                        new BatchValidator(codec, BatchLimits.defaults(), BatchOrigin.LOG)
                                .validate(batch, 0))
                .isInstanceOf(BatchOutcome.Valid.class);
        assertThat(
                        new BatchValidator(codec, BatchLimits.defaults(), BatchOrigin.CLIENT)
                                .validate(batch, 0))
                .isInstanceOf(BatchOutcome.Invalid.class);
        return BatchView.of(batch, 0);
    }

    @ParameterizedTest
    @EnumSource(Compression.class)
    void kafkaReadsTheRemainingRecords(Compression compression) {
        BatchView whole = BatchView.of(batch(compression), 0);
        assertThat(thinner.thin(whole, any -> true)).isNull();
        ByteBuffer thinned =
                Objects.requireNonNull(thinner.thin(whole, record -> record.offset() % 4 == 3));
        BatchView view = onlyValidInALog(thinned);
        assertThat(view.compression()).isEqualTo(compression);
        assertThat(List.of(view.baseOffset(), view.lastOffset(), view.maxTimestamp()))
                .containsExactly(100L, 109L, 9L);
        assertThat(MemoryRecords.readableRecords(thinned).records())
                .extracting(record ->
                        record.offset() + " " + record.timestamp() + " " + record.value().get())
                .containsExactly("103 3 3", "107 7 7");

        BatchView empty = onlyValidInALog(Objects.requireNonNull(thinner.thin(view, any -> false)));
        assertThat(empty.sizeBytes()).isEqualTo(RecordBatchLayout.HEADER_SIZE);
        assertThat(empty.compression()).isEqualTo(Compression.NONE);
        assertThat(empty.lastOffset()).isEqualTo(109);
    }

    @Test
    void damageGetsNoNewChecksum() {
        ByteBuffer bytes = batch(Compression.NONE);
        BatchView damaged = BatchView.of(bytes.put(bytes.limit() - 2, (byte) 77), 0);
        assertThatThrownBy(() -> thinner.thin(damaged, record -> record.offset() > 100))
                .isInstanceOf(BatchFormatException.class);
        assertThatThrownBy(() -> BatchThinner.plain(damaged, ProducerStamp.NONE))
                .isInstanceOf(BatchFormatException.class);
    }

    @Test
    void onlyAGapCanBeCut() {
        BatchView gap = onlyValidInALog(GapBatch.of(5, 1_000_000_005, 3, 77));
        assertThat(gap.nextOffset()).isEqualTo(1_000_000_005);
        assertThat(GapBatch.cut(gap, 9, 20)).isEqualTo(GapBatch.of(9, 20, 3, 77));
        assertThatThrownBy(() -> GapBatch.cut(gap, 0, 5))
                .isInstanceOf(IllegalArgumentException.class);
        assertThatThrownBy(() -> GapBatch.cut(BatchView.of(ControlBatch.termStart(1, 0), 0), 0, 1))
                .isInstanceOf(IllegalArgumentException.class);
    }
}
