package io.hadron.storage.rocksdb;

import static org.assertj.core.api.Assertions.assertThat;

import io.hadron.storage.StorageSpace;
import io.hadron.storage.StoreObserver;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class DiskSpaceTest {
    @Test
    void theReserveFollowsItsSettingInBothDirections(@TempDir Path dir) throws Exception {
        StoreFiles files = new StoreFiles(dir);
        for (long reserve : new long[] {8_000, 3_000, 5_000, 0}) {
            new DiskSpace(
                            files,
                            new StorageSpace(reserve, 0, 0, Duration.ofSeconds(1)),
                            StoreObserver.NONE)
                    .poll();
            assertThat(files.ballast()).hasSize(reserve);
        }
    }
}
