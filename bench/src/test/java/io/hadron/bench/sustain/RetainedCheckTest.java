package io.hadron.bench.sustain;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.hadron.bench.load.LoadSpec;
import java.nio.ByteBuffer;
import org.junit.jupiter.api.Test;

class RetainedCheckTest {
    @Test
    void onlyRetentionMayDropTheOldestRecords() {
        read(7, 7, 8, 9).verify(true);
        assertThatThrownBy(() -> read(7, 7, 8, 9).verify(false))
                .hasMessageContaining("7 of 10 records missing");
    }

    @Test
    void offsetsShowALossOrADuplicateAmongDroppedRecords() {
        assertThatThrownBy(() -> read(6, 7, 8, 9).verify(true))
                .hasMessageContaining("10 records acknowledged, 9 stored");
        assertThatThrownBy(() -> read(8, 7, 8, 9).verify(true)).hasMessageContaining("11 stored");
    }

    @Test
    void retainedRecordsMustBeThereOnceAndInOrder() {
        assertThatThrownBy(() -> read(7, 7, 7, 9).verify(true))
                .hasMessageContaining("1 duplicates");
        assertThatThrownBy(() -> read(7, 8, 7, 9).verify(true))
                .hasMessageContaining("1 out of order");
        RetainedCheck gap = read(7, 7);
        gap.accept(0, 9, value(9));
        assertThatThrownBy(() -> gap.verify(true)).hasMessageContaining("1 gaps");
    }

    private static RetainedCheck read(long firstOffset, long... sequences) {
        RetainedCheck check = new RetainedCheck(1, 10);
        for (int i = 0; i < sequences.length; i++) {
            check.accept(0, firstOffset + i, value(sequences[i]));
        }
        return check;
    }

    private static ByteBuffer value(long sequence) {
        return ByteBuffer.allocate(LoadSpec.MIN_RECORD_SIZE).putLong(0, sequence);
    }
}
