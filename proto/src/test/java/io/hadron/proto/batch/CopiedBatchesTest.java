package io.hadron.proto.batch;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.hadron.proto.batch.Fingerprint.Match;
import java.nio.ByteBuffer;
import java.util.HexFormat;
import java.util.List;
import org.junit.jupiter.api.Test;

class CopiedBatchesTest {
    private static ByteBuffer records(long offset, ProducerStamp producer, int... values) {
        BatchBuilder builder = new BatchBuilder(new BatchCodec()).begin(ByteBuffer.allocate(200));
        for (int value : values) {
            assertThat(builder.tryAppend(5, null, new byte[] {(byte) value}, List.of())).isTrue();
        }
        ByteBuffer batch = builder.build(producer, Compression.NONE);
        BatchView.setBaseOffset(batch, 0, offset);
        return batch;
    }

    private static ByteBuffer joined(ByteBuffer... batches) {
        ByteBuffer all = ByteBuffer.allocate(1_000);
        List.of(batches).forEach(batch -> all.put(batch.duplicate()));
        return all.flip();
    }

    private static void assertRefused(ByteBuffer batches, BatchProblem problem) {
        assertThatThrownBy(() -> CopiedBatches.check(batches))
                .isInstanceOfSatisfying(
                        BatchFormatException.class,
                        e -> assertThat(e.problem()).isEqualTo(problem));
    }

    @Test
    void theConversionClearsTheProducerAndKeepsTheFingerprint() {
        ByteBuffer original = records(3, new ProducerStamp(9, (short) 1, 4), 1, 2);
        ByteBuffer copy = joined(original);

        assertThat(CopiedBatches.convert(copy, 3)).isEqualTo(5);

        assertThat(copy).isEqualTo(records(3, ProducerStamp.NONE, 1, 2));
        Fingerprint print = Fingerprint.of(BatchView.of(copy, 0), null);
        assertThat(print.compare(BatchView.of(original, 0))).isEqualTo(Match.SAME);
        assertThat(print.compare(BatchView.of(records(3, ProducerStamp.NONE, 1, 3), 0)))
                .isEqualTo(Match.DIFFERENT);
        assertThat(print.compare(BatchView.of(BatchThinner.emptied(BatchView.of(original, 0)), 0)))
                .isEqualTo(Match.UNKNOWN);
    }

    @Test
    void damageGetsNoNewChecksum() {
        ByteBuffer batch = records(0, new ProducerStamp(9, (short) 1, 4), 1);
        batch.put(batch.limit() - 2, (byte) 7);

        assertThatThrownBy(() -> CopiedBatches.convert(batch, 0))
                .isInstanceOf(BatchFormatException.class);
        assertThat(BatchView.of(batch, 0).hasValidCrc()).isFalse();
    }

    @Test
    void onlyPlainRecordsGapsAndLandmarksPass() {
        for (int type : new int[] {0, 1, 100, 101, 102, 104, 105, 106, 109}) {
            assertRefused(
                    ControlBatch.of((short) type, new byte[8], 0), BatchProblem.CONTROL_REFUSED);
        }
        assertRefused(
                ControlBatch.of(ControlBatch.COPIED_START, new byte[8], 0),
                BatchProblem.RECORD_CORRUPT);
        assertRefused(new Landmark(ControlBatch.LOST, 4, 0).at(4, 0), BatchProblem.RECORD_CORRUPT);
        assertRefused(
                new Landmark(ControlBatch.LOST, 9, 0)
                        .at(4, 0)
                        .putInt(RecordBatchLayout.LAST_OFFSET_DELTA, 1),
                BatchProblem.RECORD_CORRUPT);
        assertRefused(records(0, new ProducerStamp(9, (short) 1, 4), 1), BatchProblem.PRODUCER);
        assertRefused(
                joined(CopiedBatches.gap(0, 2, 0), CopiedBatches.gap(3, 4, 0)),
                BatchProblem.OFFSET);
        assertRefused(
                records(0, ProducerStamp.NONE, 1)
                        .putInt(RecordBatchLayout.LAST_OFFSET_DELTA, 1 << 29),
                BatchProblem.OFFSET);
    }

    @Test
    void gapsAreCutAtBothEndsAndRecordsNever() {
        ByteBuffer kept = records(5, ProducerStamp.NONE, 1, 2);
        ByteBuffer all =
                joined(
                        CopiedBatches.gap(0, 5, 1),
                        kept,
                        records(7, ProducerStamp.NONE, 3),
                        CopiedBatches.gap(8, 20, 2));

        assertThat(CopiedBatches.between(all, 2, 10, offset -> offset == 7))
                .containsExactly(
                        CopiedBatches.gap(2, 5, 1),
                        kept,
                        CopiedBatches.gap(7, 8, 5),
                        CopiedBatches.gap(8, 10, 2));
        assertThatThrownBy(() -> CopiedBatches.between(all, 0, 6, offset -> false))
                .isInstanceOf(BatchFormatException.class);
    }

    @Test
    void storedBytesNeverChange() {
        Continuity proof = new Continuity(9, 1, 2, 3, new Fingerprint(4, 5, 6, 0, 7), null);
        String hex =
                "01"
                        + "0000000000000009"
                        + "0000000000000001"
                        + "0000000000000002"
                        + "0000000000000003"
                        + "0000000000000004"
                        + "0000000000000005"
                        + "0000000000000006"
                        + "00000000"
                        + "0000000000000007"
                        + "00".repeat(36);

        assertThat(HexFormat.of().formatHex(proof.encode())).isEqualTo(hex);
        assertThat(Continuity.decode(HexFormat.of().parseHex(hex))).isEqualTo(proof);
        ByteBuffer value = ByteBuffer.allocate(16).putLong(2).putLong(3);
        assertThat(new Landmark(ControlBatch.COPIED_START, 2, 3).at(0, 5))
                .isEqualTo(ControlBatch.of((short) 107, value.array(), 5));
        assertThat(new Landmark(ControlBatch.LOST, 2, 3).at(0, 5))
                .isEqualTo(ControlBatch.of((short) 108, value.array(), 5));
    }
}
