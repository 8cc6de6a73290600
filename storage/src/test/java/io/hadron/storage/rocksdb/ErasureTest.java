package io.hadron.storage.rocksdb;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;

import io.hadron.fixtures.time.Patience;
import io.hadron.storage.BatchFrame;
import io.hadron.storage.Batches;
import io.hadron.storage.StoreOp;
import io.hadron.storage.journal.PayloadPolicy;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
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
    @CsvSource({"100, false", "100, true", "2000, false", "2000, true", "9000, false", "9000, true"})
    void deletedValuesLeaveAllFilesAndTheOthersStay(int size, boolean old) throws Exception {
        List<Map<Long, ByteBuffer>> before;
        try (RocksStore store = fixture.create()) {
            fill(store, size);
            if (old) {
                store.eraseDeleted();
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
            store.eraseDeleted();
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
            store.eraseDeleted();
            awaitErased();
            clean = filesWithBatches(store);
        }
        try (RocksStore store = Fixture.store(fixture.reopen())) {
            store.eraseDeleted();
            assertThat(filesWithBatches(store)).isNotEmpty().isEqualTo(clean);
        }
    }

    /** Maps each file to the time of its last write. */
    private static Map<Path, Object> filesWithBatches(RocksStore store) throws IOException {
        Engine engine = store.engine();
        List<Path> files = new ArrayList<>();
        engine.payloads().sealed().forEach(file -> files.add(engine.payloads().path(file.number())));
        engine.db().getLiveFilesMetaData().stream()
                .filter(table -> new String(table.columnFamilyName(), ISO_8859_1).equals("log"))
                .forEach(table -> files.add(Path.of(table.path(), table.fileName())));
        Map<Path, Object> written = new TreeMap<>();
        for (Path file : files) {
            written.put(file, Files.getLastModifiedTime(file));
        }
        return written;
    }
}
