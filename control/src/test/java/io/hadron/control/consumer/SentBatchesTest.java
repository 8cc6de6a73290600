package io.hadron.control.consumer;

import static org.assertj.core.api.Assertions.assertThat;

import io.hadron.control.session.HeapPayload;
import io.hadron.control.session.Payload;
import io.hadron.control.shard.StoredBatch;
import io.hadron.proto.batch.BatchBuilder;
import io.hadron.proto.batch.BatchCodec;
import io.hadron.proto.batch.BatchReader;
import io.hadron.proto.batch.BatchThinner;
import io.hadron.proto.batch.BatchView;
import io.hadron.proto.batch.Compression;
import io.hadron.proto.batch.ProducerStamp;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class SentBatchesTest {
    private static final int RECORDS = 200;
    private final SentBatches sent = new SentBatches(true);

    private static StoredBatch batch(long base, Compression compression) {
        BatchBuilder builder =
                new BatchBuilder(new BatchCodec()).begin(ByteBuffer.allocate(1 << 20));
        for (long offset = base; offset < base + RECORDS; offset++) {
            assertThat(builder.tryAppend(offset, null, value(offset), List.of())).isTrue();
        }
        ByteBuffer bytes = builder.build(ProducerStamp.NONE, compression).putLong(0, base);
        return new StoredBatch(base, base + RECORDS - 1, false, 0, new HeapPayload(bytes));
    }

    private static byte[] value(long offset) {
        byte[] noise = new byte[200];
        new Random(offset).nextBytes(noise);
        return Arrays.copyOf(noise, 1_000);
    }

    private List<Long> push(long from, long to, StoredBatch... batches) {
        boolean aside = sent.isAside(List.of(batches), to - from);
        List<Long> offsets = new ArrayList<>();
        BatchReader reader = new BatchReader(new BatchCodec(), 1 << 20);
        for (Payload payload :
                aside ? sent.aside(batches[0], from, to) : sent.next(List.of(batches), from, to)) {
            BatchView view = BatchView.of(payload.bytes(), 0);
            assertThat(view.hasValidCrc()).isTrue();
            reader.open(view);
            while (reader.next()) {
                long offset = reader.record().offset();
                assertThat(reader.record().value()).isEqualTo(ByteBuffer.wrap(value(offset)));
                assertThat(reader.record().timestamp()).isEqualTo(offset);
                offsets.add(offset);
            }
        }
        return offsets;
    }

    @BeforeEach
    void firstPush() {
        assertThat(push(198, 200, batch(0, Compression.NONE))).hasSize(RECORDS);
    }

    @Test
    void aLoneConsumerGetsEachBatchOnce() {
        StoredBatch batch = batch(200, Compression.NONE);
        assertThat(push(200, 202, batch)).hasSize(RECORDS);
        assertThat(push(202, 204, batch)).isEmpty();
    }

    @Test
    void oneOfManyConsumersGetsOnlyItsRecords() {
        StoredBatch batch = batch(200, Compression.NONE);
        assertThat(push(300, 302, batch)).containsExactly(300L, 301L);
        assertThat(sent.isKept(batch)).isFalse();
        assertThat(push(399, 401, batch, batch(400, Compression.NONE))).containsExactly(399L, 400L);
    }

    @Test
    void aPullerWithABusySocketGetsOnlySmallCopies() {
        List<StoredBatch> batch = List.of(batch(0, Compression.NONE));
        Payload shared = batch.getFirst().payload();
        assertThat(SentBatches.alone(batch, 0, 100, 1 << 20, 0)).doesNotContain(shared);
        assertThat(SentBatches.alone(batch, 0, 100, 1 << 20, 1 << 20)).containsExactly(shared);
        assertThat(SentBatches.alone(batch, 0, 1, 1 << 20, 1 << 20)).doesNotContain(shared);
    }

    @Test
    void aCompressedBatchStaysWhole() {
        assertThat(push(300, 302, batch(200, Compression.LZ4))).hasSize(RECORDS);
    }

    @Test
    void aDamagedBatchKeepsItsChecksum() {
        StoredBatch batch = batch(200, Compression.NONE);
        batch.payload().bytes().putLong(101_500, -1);
        assertThat(sent.next(List.of(batch), 300, 302)).containsExactly(batch.payload());
    }

    @Test
    void aRetryCostsOneRecordAndLeavesTheKeptBatch() {
        StoredBatch present = batch(200, Compression.NONE);
        assertThat(push(200, 202, present)).hasSize(RECORDS);
        for (int i = 0; i < 2; i++) {
            assertThat(push(7, 8, batch(0, Compression.NONE))).containsExactly(7L);
            assertThat(push(202 + i, 203 + i, present)).isEmpty();
        }
    }

    @Test
    void afterASeekTheEarlierBatchIsKept() {
        push(200, 202, batch(200, Compression.NONE));
        StoredBatch earlier = batch(0, Compression.LZ4);
        assertThat(push(0, 2, earlier)).hasSize(RECORDS);
        assertThat(push(2, 4, earlier)).hasSize(RECORDS);
        assertThat(push(4, 6, earlier)).isEmpty();
    }

    @Test
    void anOlderClientGetsNoAsides() {
        SentBatches old = new SentBatches(false);
        old.next(List.of(batch(200, Compression.NONE)), 200, 202);
        assertThat(old.isAside(List.of(batch(0, Compression.NONE)), 1)).isFalse();
    }

    @Test
    void anExcerptOfAThinnedBatchHasTheKeptOffsets() {
        ByteBuffer thinned =
                new BatchThinner(new BatchCodec(), 1 << 20)
                        .thin(
                                BatchView.of(batch(0, Compression.NONE).payload().bytes(), 0),
                                record -> record.offset() % 3 == 1);
        push(200, 202, batch(200, Compression.NONE));
        assertThat(push(7, 11, new StoredBatch(0, RECORDS - 1, false, 0, new HeapPayload(thinned))))
                .containsExactly(7L, 10L);
    }
}
