package io.hadron.storage.rocksdb;

import static org.assertj.core.api.Assertions.assertThat;

import io.hadron.storage.Batches;
import io.hadron.storage.RetentionPolicy;
import io.hadron.storage.Store;
import io.hadron.storage.StoreOp;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.Random;
import java.util.zip.CRC32C;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class WrongClockTest {
    private static final int CRC_AT = 17;
    private static final int ATTRIBUTES_AT = 21;

    @ParameterizedTest
    @CsvSource({"true, 999, 3", "true, 1000, 0", "false, 999, 0"})
    void onlyAControlBatchFromTheFutureIsPassedByRetention(
            boolean control, long wrongAfterMs, long kept, @TempDir Path dir) throws Exception {
        ByteBuffer first = Batches.of(0, 1, 10, 1_000, new Random(1));
        first.putShort(ATTRIBUTES_AT, (short) (control ? 0x20 : 0));
        CRC32C crc = new CRC32C();
        crc.update(first.duplicate().position(ATTRIBUTES_AT));
        first.putInt(CRC_AT, (int) crc.getValue());
        Fixture fixture = new Fixture(dir);
        try (Store store = fixture.create()) {
            fixture.write(store, new StoreOp.Append(1, 0, 0, first));
            fixture.append(store, 1, 5, 10); // the time of each is its offset
            assertThat(
                            store.retentionOffset(
                                    1, new RetentionPolicy(Long.MAX_VALUE, 3, wrongAfterMs), 6))
                    .isEqualTo(kept);
        }
    }
}
