package io.hadron.storage.rocksdb;

import static org.assertj.core.api.Assertions.assertThat;

import io.hadron.storage.StorageSpace;
import io.hadron.storage.StoreObserver;
import io.hadron.storage.files.DiskSpaceMonitor;
import io.hadron.storage.files.StorePaths;
import java.io.ByteArrayOutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.zip.DeflaterOutputStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class DiskSpaceTest {
    @Test
    void theReserveFollowsItsSettingInBothDirections(@TempDir Path dir) throws Exception {
        StorePaths files = new StorePaths(dir);
        for (long reserve : new long[] {8_000, 3_000, 5_000, 0}) {
            new DiskSpaceMonitor(
                            files,
                            new StorageSpace(reserve, 0, 0, Duration.ofSeconds(1)),
                            StoreObserver.NONE)
                    .poll();
            assertThat(files.ballast()).hasSize(reserve);
        }
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 4096, 1 << 20})
    void theReserveCannotBeCompressedEvenIfItHadZeros(int zeros, @TempDir Path dir)
            throws Exception {
        int reserve = 1 << 20;
        StorePaths files = new StorePaths(dir);
        Files.write(files.ballast(), new byte[zeros]);
        var limits = new StorageSpace(reserve, 0, 0, Duration.ofSeconds(1));
        new DiskSpaceMonitor(files, limits, StoreObserver.NONE).poll();
        var compressed = new ByteArrayOutputStream();
        try (var out = new DeflaterOutputStream(compressed)) {
            Files.copy(files.ballast(), out);
        }
        assertThat(compressed.size()).isGreaterThanOrEqualTo(reserve);
    }
}
