package io.hadron.bench.sustain;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.hadron.bench.load.LoadSpec;
import io.hadron.bench.load.Receiver;
import io.hadron.bench.load.RecordSink;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/**
 * In the logs of these tests, a digit is a record's sequence number, and a dash an offset without a
 * record.
 */
class RetainedCheckTest {
    @Test
    void controlBatchesAndRetentionAreNoLoss() {
        check("-012-345", 6, 6);
        check("---2-345", 6, 3);
    }

    @Test
    void aLostOrRepeatedRecordIsFound() {
        assertThatThrownBy(() -> check("--12-345", 6, 6)).hasMessageContaining("1 offsets, from 1");
        assertThatThrownBy(() -> check("------45", 6, 3)).hasMessageContaining("4 offsets, from 1");
        assertThatThrownBy(() -> check("--12--45", 6, 3)).hasMessageContaining("1 offsets, from 5");
        assertThatThrownBy(() -> check("--12-34", 6, 3)).hasMessageContaining("1 offsets, from 7");
        assertThatThrownBy(() -> check("--123345", 6, 3)).hasMessageContaining("1 offsets, from 4");
        assertThatThrownBy(() -> check("--12-335", 6, 3)).hasMessageContaining("1 duplicates");
        assertThatThrownBy(() -> check("--12-435", 6, 3)).hasMessageContaining("1 out of order");
    }

    @Test
    void eachRecordNeedsAnOffsetOfItsOwn() {
        assertThatThrownBy(() -> check("---2-345", 7, 3))
                .hasMessageContaining("acks name 6 offsets");
    }

    private static void check(String log, int sent, int retained) {
        Offsets acknowledged = new Offsets(1);
        IntStream.of(1, 2, 3, 5, 6, 7).forEach(offset -> acknowledged.add(0, offset));
        new RetainedCheck(sent, acknowledged, retained)
                .run(() -> new Log(log, new AtomicInteger()));
    }

    private record Log(String records, AtomicInteger next) implements Receiver {
        @Override
        public int poll(RecordSink sink, Duration timeout) {
            int offset = next.getAndIncrement();
            if (offset >= records.length() || records.charAt(offset) == '-') {
                return 0;
            }
            sink.accept(
                    0,
                    offset,
                    ByteBuffer.allocate(LoadSpec.MIN_RECORD_SIZE)
                            .putLong(0, records.charAt(offset) - '0'));
            return 1;
        }

        @Override
        public void settle() {}

        @Override
        public void close() {}
    }
}
