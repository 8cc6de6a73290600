package io.hadron.storage.rocksdb;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.hadron.storage.MetadataChange;
import io.hadron.storage.MetadataImage;
import io.hadron.storage.MetadataStore;
import io.hadron.storage.MetadataStoreException;
import io.hadron.storage.StoreClosedException;
import io.hadron.storage.memory.MemoryMetadataStore;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class MetadataStoreTest {
    @TempDir Path dir;

    @Test
    void rocksKeepsWhatWasAppliedOverRestarts() {
        long live = NativeScope.live();
        exercise(() -> RocksMetadataStore.open(dir.resolve("db")));
        assertThat(NativeScope.live()).isEqualTo(live);
    }

    @Test
    void memoryDoesTheSame() {
        MemoryMetadataStore.Disk disk = new MemoryMetadataStore.Disk();
        exercise(() -> new MemoryMetadataStore(disk));
    }

    @Test
    void memoryForgetsWhatWasNotSyncedWhenTheMachineDies() {
        MemoryMetadataStore.Disk disk = new MemoryMetadataStore.Disk();
        MemoryMetadataStore store = new MemoryMetadataStore(disk);
        store.apply(List.of(put("a", "1")), 1, 1);
        store.sync();
        store.apply(List.of(put("b", "2")), 1, 2);
        disk.crash();
        MetadataImage image = new MemoryMetadataStore(disk).load();
        assertThat(image.appliedIndex()).isEqualTo(1);
        assertThat(image.entries()).containsOnlyKeys("a".getBytes(UTF_8));
    }

    /** Every block of the log ends with a batch, so the engine sees no damage. */
    @Test
    void aLostPageEndsTheReplay() throws Exception {
        for (int block = 0; block < 2; block++) {
            Path live = dir.resolve("live" + block);
            Path cut = Files.createDirectory(dir.resolve("cut" + block));
            try (MetadataStore store = RocksMetadataStore.open(live)) {
                for (int i = 0; i < 96; i++) {
                    store.apply(List.of(put("k" + (100 + i), "x".repeat(976))), 1, i);
                }
                try (Stream<Path> files = Files.list(live)) {
                    for (Path file : files.toList()) {
                        Files.copy(file, cut.resolve(file.getFileName()));
                    }
                }
            }
            try (Stream<Path> files = Files.list(cut)) {
                Path log = files.filter(f -> f.toString().endsWith(".log")).findAny().orElseThrow();
                byte[] bytes = Files.readAllBytes(log);
                assertThat(bytes).hasSize(96 << 10);
                Arrays.fill(bytes, block << 15, (block << 15) + 4096, (byte) 0);
                Files.write(log, bytes);
            }
            for (int start = 0; start < 2; start++) {
                try (MetadataStore store = RocksMetadataStore.open(cut)) {
                    assertThat(store.load().appliedIndex()).isEqualTo(32L * block - 1);
                    assertThat(store.load().entries()).hasSize(32 * block);
                }
            }
        }
    }

    @Test
    void openingTwiceIsRefused() {
        long live = NativeScope.live();
        try (MetadataStore first = RocksMetadataStore.open(dir.resolve("db"))) {
            assertThatThrownBy(() -> RocksMetadataStore.open(dir.resolve("db")))
                    .isInstanceOf(MetadataStoreException.class);
            assertThat(first.load().appliedIndex()).isEqualTo(-1);
        }
        assertThat(NativeScope.live()).isEqualTo(live);
    }

    /** The process would crash if the database were closed under a call. */
    @Test
    void closingWaitsForTheCallThatRuns() throws Exception {
        for (int round = 0; round < 20; round++) {
            MetadataStore store = RocksMetadataStore.open(dir.resolve("db"));
            CountDownLatch applied = new CountDownLatch(100);
            CompletableFuture<Void> controller =
                    CompletableFuture.runAsync(() -> {
                        for (long index = 1; true; index++) {
                            store.apply(List.of(put("a", "1")), 1, index);
                            applied.countDown();
                        }
                    });
            applied.await();
            store.close();
            assertThat(controller)
                    .failsWithin(Duration.ofSeconds(30))
                    .withThrowableThat()
                    .withCauseInstanceOf(StoreClosedException.class);
        }
    }

    private void exercise(Supplier<MetadataStore> world) {
        try (MetadataStore store = world.get()) {
            MetadataImage empty = store.load();
            assertThat(empty.entries()).isEmpty();
            assertThat(empty.appliedTerm()).isZero();
            assertThat(empty.appliedIndex()).isEqualTo(-1);
            store.apply(List.of(put("b", "1"), put("a", "2"), put("c", "3")), 1, 7);
            store.apply(List.of(MetadataChange.delete("b".getBytes(UTF_8)), put("a", "4")), 2, 8);
            store.apply(List.of(), 2, 9);
            store.apply(List.of(put("later", "x")), 2, 10);
        }
        try (MetadataStore again = world.get()) {
            MetadataImage image = again.load();
            assertThat(image.entries().keySet().stream().map(k -> new String(k, UTF_8)))
                    .containsExactly("a", "c", "later");
            assertThat(image.entries().get("a".getBytes(UTF_8))).isEqualTo("4".getBytes(UTF_8));
            assertThat(image.appliedTerm()).isEqualTo(2);
            assertThat(image.appliedIndex()).isEqualTo(10);
        }
        MetadataStore closed = world.get();
        closed.close();
        closed.close();
        assertThatThrownBy(closed::load).isInstanceOf(StoreClosedException.class);
    }

    private static MetadataChange put(String key, String value) {
        return MetadataChange.put(key.getBytes(UTF_8), value.getBytes(UTF_8));
    }
}
