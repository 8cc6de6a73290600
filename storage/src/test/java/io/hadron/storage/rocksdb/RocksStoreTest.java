package io.hadron.storage.rocksdb;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.hadron.fixtures.time.Patience;
import io.hadron.launch.FileTrees;
import io.hadron.storage.OpenRequest;
import io.hadron.storage.SpaceState;
import io.hadron.storage.StorageConfig;
import io.hadron.storage.StorageFault;
import io.hadron.storage.StorageMemory;
import io.hadron.storage.StorageSpace;
import io.hadron.storage.Store;
import io.hadron.storage.StoreContract;
import io.hadron.storage.StoreObserver;
import io.hadron.storage.StoreOpening;
import io.hadron.storage.files.BootId;
import io.hadron.storage.journal.PayloadPolicy;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class RocksStoreTest extends StoreContract {
    @TempDir Path dir;

    private final List<StorageFault> faults = new CopyOnWriteArrayList<>();
    private long liveBefore;

    @BeforeEach
    void countNativeObjects() {
        liveBefore = NativeScope.live();
    }

    @AfterEach
    void nothingLeaksAndNothingBreaks() {
        assertThat(faults).isEmpty();
    }

    /** The engine is closed then, which its threads would use. */
    @Test
    void aStoreThatFailsToStartLeavesNothingBehind() {
        StorageConfig config =
                StorageConfig.at(dir.resolve("failing"))
                        .withSpace(new StorageSpace(0, 0, Long.MAX_VALUE, Duration.ofMillis(10)));
        StoreObserver failing =
                new StoreObserver() {
                    @Override
                    public void spaceChanged(SpaceState now, long freeBytes) {
                        throw new IllegalStateException("no room for this");
                    }
                };
        OpenRequest request = OpenRequest.create(Fixture.CLUSTER, 1);
        assertThatThrownBy(() -> RocksStore.open(config, request, faults::add, failing))
                .hasMessage("no room for this");
        assertThat(NativeScope.live()).isEqualTo(liveBefore);
    }

    @Override
    protected StoreOpening open(OpenRequest request) {
        StorageConfig config =
                StorageConfig.at(dir.resolve("data"))
                        .withSpace(noReserve())
                        .withMemory(new StorageMemory(4 * MIB, 4 * MIB, MIB));
        StoreOpening opening =
                new StoreOpener(config, request, BootId.read(), payloads(config))
                        .open(faults::add, StoreObserver.NONE);
        if (journal() && opening instanceof StoreOpening.Fresh) {
            Fixture.store(opening).useJournal().join();
        }
        return opening;
    }

    boolean journal() {
        return true;
    }

    /** Replaces the directory by a copy from before the store was closed. */
    @Override
    protected void crashProcess(Store store) {
        Path data = dir.resolve("data");
        try {
            Fixture killed = new Fixture(data).killedCopy(Files.createTempDirectory(dir, "killed"));
            store.close();
            FileTrees.delete(data);
            Files.move(killed.config.dir(), data);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    PayloadPolicy payloads(StorageConfig config) {
        return PayloadPolicy.of(config);
    }

    @Override
    protected void settle(Store store) {
        Patience.await()
                .pollDelay(java.time.Duration.ZERO)
                .pollInterval(java.time.Duration.ofMillis(1))
                .until(() -> store.metrics().queuedWrites() == 0 || !faults.isEmpty());
    }

    @Override
    protected void closed() {
        assertThat(NativeScope.live()).isEqualTo(liveBefore);
    }
}
