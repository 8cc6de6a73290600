package io.hadron.proto.batch;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.ByteBuffer;
import java.util.Iterator;
import java.util.List;
import java.util.Random;
import org.apache.kafka.common.header.Header;
import org.apache.kafka.common.record.TimestampType;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.MemoryRecordsBuilder;
import org.apache.kafka.common.record.internal.Record;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** A message that nearly fills a raised limit, in both directions. */
class LargeRecordTest {
    private static final int RECORD_BYTES = 5 << 20;

    /** The part of the limit that the value leaves to the rest of its record. */
    private static final int SPARE_BYTES = 100;

    /** Returns a value for this limit: a third random, the rest repetitive. */
    static byte[] value(int recordBytes) {
        byte[] value = new byte[recordBytes - SPARE_BYTES];
        byte[] noise = new byte[4096];
        Random random = new Random(1);
        for (int at = 0; at + noise.length * 3 < value.length; at += noise.length * 3) {
            random.nextBytes(noise);
            System.arraycopy(noise, 0, value, at, noise.length);
        }
        return value;
    }

    @ParameterizedTest
    @EnumSource(names = {"NONE", "GZIP", "SNAPPY", "LZ4", "ZSTD"})
    void kafkaReadsOurs(Compression compression) {
        checkKafkaReadsOurs(compression, value(RECORD_BYTES));
    }

    @ParameterizedTest
    @EnumSource
    void weReadKafkas(Compression compression) {
        checkWeReadKafkas(compression, value(RECORD_BYTES));
    }

    static void checkKafkaReadsOurs(Compression compression, byte[] value) {
        try (BatchCodec codec = new BatchCodec()) {
            long bound = BatchBuilder.singleRecordBound(0, value.length, List.of());
            ByteBuffer buffer = BatchCodec.allocate((int) bound, compression == Compression.ZSTD);
            BatchBuilder builder = new BatchBuilder(codec).begin(buffer);
            assertThat(builder.tryAppend(TestRecord.NOW, null, value, List.of())).isTrue();
            ByteBuffer batch = builder.build(ProducerStamp.NONE, compression);
            assertThat(BatchView.of(batch, 0).compression()).isEqualTo(compression);
            Iterator<Record> records = KafkaBatches.open(batch).iterator();
            assertThat(records.next().value().mismatch(ByteBuffer.wrap(value))).isEqualTo(-1);
            assertThat(records.hasNext()).isFalse();
        }
    }

    static void checkWeReadKafkas(Compression compression, byte[] value) {
        BatchLimits limits = BatchLimits.forRecordBytes(value.length + SPARE_BYTES);
        ByteBuffer batch = kafkaBatch(compression, value);
        try (BatchCodec codec = new BatchCodec()) {
            BatchOutcome outcome =
                    new BatchValidator(codec, limits, BatchOrigin.CLIENT).validate(batch, 0);
            assertThat(outcome).isInstanceOf(BatchOutcome.Valid.class);
            BatchReader reader = new BatchReader(codec, limits.maxUncompressedBytes());
            reader.open(BatchView.of(batch, 0));
            assertThat(reader.next()).isTrue();
            assertThat(reader.record().valueSize()).isEqualTo(value.length);
            ByteBuffer read = reader.record().value();
            assertThat(read).isNotNull();
            assertThat(ByteBuffer.wrap(value).mismatch(read)).isEqualTo(-1);
            assertThat(reader.next()).isFalse();
        }
    }

    private static ByteBuffer kafkaBatch(Compression compression, byte[] value) {
        int room = compression == Compression.NONE ? value.length + 200 : value.length / 2;
        MemoryRecordsBuilder builder =
                MemoryRecords.builder(
                        ByteBuffer.allocate(room),
                        KafkaBatches.codec(compression),
                        TimestampType.CREATE_TIME,
                        0L);
        builder.append(TestRecord.NOW, null, value, new Header[0]);
        return builder.build().buffer();
    }
}
