package io.hadron.storage.rocksdb;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.hadron.fixtures.time.Patience;
import io.hadron.storage.BatchFrame;
import io.hadron.storage.Batches;
import io.hadron.storage.StorageConfig;
import io.hadron.storage.StorageSpace;
import io.hadron.storage.StoreOp;
import io.hadron.storage.UserData;
import io.hadron.storage.files.StorePaths;
import io.hadron.storage.journal.PayloadFile;
import io.hadron.storage.journal.PayloadPolicy;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Batches of 100 bytes lie in tables, of 2,000 in blob files, and of 9,000 in payload files. */
class ErasureTest {
    private static final long TRIMMED = 1;
    private static final long KEPT = 2;
    private static final long DROPPED = 3;
    private static final long COMPACTED = 4;
    private static final long ACKS = 5;
    private static final byte[] KEY = {1};

    @TempDir Path dir;
    private final Random random = new Random(1);
    private final List<String> secrets = new ArrayList<>();
    private Fixture fixture;

    @BeforeEach
    void prepare() {
        fixture = new Fixture(dir);
        fixture.payloads = new PayloadPolicy(0, 4096, Fixture.MIB);
    }

    private byte[] secret(int size) {
        byte[] value = new byte[size];
        random.nextBytes(value);
        secrets.add(new String(value, size / 2, 16, ISO_8859_1));
        return value;
    }

    private StoreOp secretBatch(long group, int size) {
        ByteBuffer batch = ByteBuffer.allocateDirect(BatchFrame.HEADER_BYTES + size);
        Batches.fill(batch, 0, 1, 0, secret(size));
        return new StoreOp.Append(group, 0, 0, batch);
    }

    private void fill(RocksStore store, int size) throws InterruptedException {
        fixture.append(store, KEPT, 2, 9_000);
        for (long group : List.of(TRIMMED, DROPPED, COMPACTED)) {
            fixture.write(store, secretBatch(group, size));
            fixture.append(store, group, 1, size);
            fixture.append(store, KEPT, 1, size);
        }
        fixture.write(store, new StoreOp.PutState(KEPT, KEY, secret(size)));
    }

    private void delete(RocksStore store) throws InterruptedException {
        fixture.write(store, new StoreOp.TrimPrefix(TRIMMED, 1));
        fixture.write(store, new StoreOp.DropLog(DROPPED));
        fixture.write(
                store, new StoreOp.Replace(COMPACTED, List.of(Batches.of(0, 1, 1, 0, random))));
        fixture.write(store, new StoreOp.DeleteState(KEPT, KEY));
    }

    private List<String> secretsOnDisk() throws IOException {
        StringBuilder all = new StringBuilder();
        try (Stream<Path> files = Files.walk(dir)) {
            for (Path file : files.filter(Files::isRegularFile).toList()) {
                all.append(new String(Files.readAllBytes(file), ISO_8859_1));
            }
        }
        return secrets.stream().filter(secret -> all.indexOf(secret) >= 0).toList();
    }

    private void awaitErased() {
        // RocksDB deletes its files in the background.
        Patience.await()
                .ignoreExceptions()
                .untilAsserted(() -> assertThat(secretsOnDisk()).isEmpty());
    }

    private static List<Map<Long, ByteBuffer>> contents(RocksStore store) {
        return store.groups().stream().map(group -> Fixture.readable(store, group)).toList();
    }

    @ParameterizedTest
    @CsvSource({
        "100, false",
        "100, true",
        "2000, false",
        "2000, true",
        "9000, false",
        "9000, true"
    })
    void deletedValuesLeaveAllFilesAndTheOthersStay(int size, boolean old) throws Exception {
        List<Map<Long, ByteBuffer>> before;
        try (RocksStore store = fixture.create()) {
            fill(store, size);
            if (old) {
                erase(store);
            }
            store.checkpoint();
            assertThat(store.getState(KEPT, KEY)).hasSize(size);
            Patience.await()
                    .ignoreExceptions()
                    .untilAsserted(() -> assertThat(secretsOnDisk()).isEqualTo(secrets));
            delete(store);
            before = contents(store);
        }
        try (RocksStore store = Fixture.store(fixture.reopen())) {
            erase(store);
            awaitErased();
            assertThat(contents(store)).isEqualTo(before);
        }
        try (RocksStore store = Fixture.store(fixture.reopen())) {
            assertThat(contents(store)).isEqualTo(before);
        }
        assertThat(fixture.faults).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(ints = {100, 2_000, 9_000})
    void theOpenFileIsErasedTooAndCleanFilesAreNotRewritten(int size) throws Exception {
        Map<Path, Object> clean;
        try (RocksStore store = fixture.create()) {
            fill(store, size);
            delete(store);
            erase(store);
            awaitErased();
            clean = filesWithBatches(store);
        }
        try (RocksStore store = Fixture.store(fixture.reopen())) {
            erase(store);
            assertThat(filesWithBatches(store)).isNotEmpty().isEqualTo(clean);
        }
    }

    @ParameterizedTest
    @ValueSource(ints = {100, 2_000, 9_000})
    void aStoreThatDeletesOnlyAcksRewritesNothing(int size) throws Exception {
        try (RocksStore store = fixture.create()) {
            fixture.append(store, KEPT, 3, size);
            fixture.append(store, ACKS, 3, size);
            fixture.write(
                    store,
                    Batches.append(KEPT, 3, 1, 9_000, random),
                    new StoreOp.PutState(ACKS, KEY, new byte[9_000]));
            fixture.write(store, new StoreOp.TrimPrefix(ACKS, 2));
        }
        try (RocksStore store = Fixture.store(fixture.reopen())) {
            // The file loses its end, and with it a part of the last frame.
            PayloadFile file = store.engine().payloads().sealed().getFirst();
            Path path = store.engine().payloads().path(file.number());
            Patience.await().until(() -> Files.size(path) < file.end() + 4096);
            Map<Path, Object> before = filesWithBatches(store);
            List<Path> blobs = fixture.database(".blob");
            erase(store);
            assertThat(filesWithBatches(store)).isEqualTo(before);
            assertThat(fixture.database(".blob")).isEqualTo(blobs);
        }
    }

    @Test
    void retentionRewritesOnlyThePayloadFileAtItsBorder() throws Exception {
        try (RocksStore store = fixture.create()) {
            fixture.append(store, TRIMMED, 300, 9_000); // 86 in a file
            Map<Path, Object> before = payloadFiles(store);
            fixture.write(store, new StoreOp.TrimPrefix(TRIMMED, 130));
            erase(store);
            Map<Path, Object> after = payloadFiles(store);
            after.keySet().retainAll(before.keySet());
            assertThat(after).hasSizeGreaterThan(1);
            after.entrySet().removeAll(before.entrySet());
            assertThat(after).hasSize(1);
            assertThat(Fixture.readable(store, TRIMMED)).hasSize(170);
        }
    }

    @Test
    void anOlderBlobFileWithoutDeletedBatchesStays() throws Exception {
        try (RocksStore store = fixture.create()) {
            fixture.append(store, KEPT, 3, 2_000);
            store.checkpoint();
            List<Path> older = fixture.database(".blob");
            fixture.write(store, secretBatch(TRIMMED, 2_000));
            fixture.append(store, KEPT, 3, 2_000);
            store.checkpoint();
            fixture.write(store, new StoreOp.TrimPrefix(TRIMMED, 1));
            erase(store);
            awaitErased();
            assertThat(fixture.database(".blob")).isNotEmpty().isEqualTo(older);
            assertThat(Fixture.readable(store, KEPT)).hasSize(6);
        }
    }

    @Test
    void aFullDiskPutsTheErasureOff() throws Exception {
        StorageConfig roomy = fixture.config;
        try (RocksStore store = fixture.create()) {
            fill(store, 9_000);
            delete(store);
        }
        fixture.config =
                roomy.withSpace(new StorageSpace(0, 1L << 60, 1L << 60, Duration.ofMillis(20)));
        try (RocksStore store = Fixture.store(fixture.reopen())) {
            Map<Path, Object> before = payloadFiles(store);
            assertThatThrownBy(() -> erase(store)).hasMessageContaining("of free space");
            assertThat(payloadFiles(store)).isEqualTo(before);
        }
        fixture.config = roomy;
        try (RocksStore store = Fixture.store(fixture.reopen())) {
            erase(store);
            awaitErased();
        }
        assertThat(fixture.faults).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(ints = {2_000, 9_000})
    void neitherAReaderNorAKillFindsALoss(int size, @TempDir Path copies) throws Exception {
        AtomicBoolean erasing = new AtomicBoolean(true);
        try (RocksStore store = fixture.create()) {
            CompletableFuture<Void> reader =
                    CompletableFuture.runAsync(() -> {
                        while (erasing.get()) {
                            assertThat(Fixture.problems(store, KEPT)).isEmpty();
                        }
                    });
            try {
                for (int round = 1; round <= 3; round++) {
                    fixture.append(store, TRIMMED, 1, size);
                    fixture.append(store, KEPT, 5, size);
                    store.checkpoint();
                    fixture.write(store, new StoreOp.TrimPrefix(TRIMMED, round));
                    erase(store);
                }
            } finally {
                erasing.set(false);
            }
            reader.join();
            Files.write(new StorePaths(dir).erasureDraft(), secret(size));
            try (RocksStore killed = Fixture.store(fixture.killedCopy(copies).reopen())) {
                assertThat(contents(killed)).isEqualTo(contents(store));
            }
            erase(store);
            awaitErased();
        }
    }

    private static void erase(RocksStore store) throws IOException, InterruptedException {
        store.eraseDeleted(group -> group == ACKS ? UserData.NONE : UserData.LOG_AND_STATE);
    }

    /** Maps each finished payload file to its inode. */
    private static Map<Path, Object> payloadFiles(RocksStore store) throws IOException {
        PayloadFiles payloads = store.engine().payloads();
        Map<Path, Object> files = new TreeMap<>();
        for (PayloadFile file : payloads.sealed()) {
            Path path = payloads.path(file.number());
            files.put(path, Files.getAttribute(path, "unix:ino"));
        }
        return files;
    }

    /** Adds the tables of the logs, whose names are never used twice. */
    private static Map<Path, Object> filesWithBatches(RocksStore store) throws IOException {
        Map<Path, Object> files = payloadFiles(store);
        store.engine().db().getLiveFilesMetaData().stream()
                .filter(table -> new String(table.columnFamilyName(), ISO_8859_1).equals("log"))
                .forEach(table -> files.put(Path.of(table.fileName()), table.size()));
        return files;
    }
}
