package io.hadron.storage.rocksdb;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.hadron.storage.MetadataChange;
import io.hadron.storage.MetadataStore;
import io.hadron.storage.MetadataStoreException;
import io.hadron.storage.Store;
import io.hadron.storage.StoreOpening;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Without the check, these openings never return, and the engine ignores an interrupt. */
@Timeout(value = 60, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class RecordTypeCheckTest {
    private static final int TYPE = 6;
    private static final int ONE_BIT_FROM_FULL = 5;

    @TempDir Path dir;

    /** Returns the files that a kill leaves of a metadata store with three entries. */
    private Path killedMetadata() throws IOException {
        Path live = dir.resolve("live");
        Path killed = Files.createDirectory(dir.resolve("killed"));
        try (MetadataStore store = RocksMetadataStore.open(live)) {
            for (byte index = 0; index < 3; index++) {
                store.apply(
                        List.of(new MetadataChange(new byte[] {index}, new byte[100])), 1, index);
            }
            try (Stream<Path> files = Files.list(live)) {
                for (Path file : files.toList()) {
                    Files.copy(file, killed.resolve(file.getFileName()));
                }
            }
        }
        return killed;
    }

    private static int secondRecord(Path file) throws IOException {
        ByteBuffer bytes = ByteBuffer.wrap(Files.readAllBytes(file));
        return LogTail.HEADER + bytes.order(ByteOrder.LITTLE_ENDIAN).getShort(4);
    }

    private static void set(Path file, int at, int value) throws IOException {
        byte[] bytes = Files.readAllBytes(file);
        bytes[at] = (byte) value;
        Files.write(file, bytes);
    }

    private static void isRefusedAt(Fixture fixture, Path file, int record) throws IOException {
        byte[] before = Files.readAllBytes(file);
        assertThat(fixture.reopen())
                .isEqualTo(
                        new StoreOpening.Damaged(
                                "the database does not open: "
                                        + file
                                        + " is damaged at byte "
                                        + record));
        assertThat(Files.readAllBytes(file)).isEqualTo(before);
    }

    /** A new version of the engine may spin on further types, so this test tries them all. */
    @Test
    @Tag("slow")
    void everyWrongTypeInTheMetadataLogIsATear() throws Exception {
        Path database = killedMetadata();
        Path log = LogTail.files(database).getLast();
        int record = secondRecord(log);
        for (int type = 0; type < 256; type++) {
            set(log, record + TYPE, type);
            try (MetadataStore store = RocksMetadataStore.inspect(database)) {
                assertThat(store.load().entries()).hasSize(type == LogTail.FULL ? 3 : 1);
            }
            assertThat(Files.readAllBytes(log)[record + TYPE]).isEqualTo((byte) type);
        }
        assertThat(database).isDirectoryNotContaining(Files::isDirectory);
    }

    @Test
    void theMetadataGoOnFromBeforeAFlippedBit() throws Exception {
        Path database = killedMetadata();
        Path log = LogTail.files(database).getLast();
        set(log, secondRecord(log) + TYPE, ONE_BIT_FROM_FULL);
        try (MetadataStore store = RocksMetadataStore.open(database)) {
            assertThat(store.load().appliedIndex()).isZero();
            store.apply(List.of(new MetadataChange(new byte[] {1}, new byte[1])), 1, 1);
        }
        try (MetadataStore store = RocksMetadataStore.open(database)) {
            assertThat(store.load().entries()).containsOnlyKeys(new byte[] {0}, new byte[] {1});
        }
    }

    @Test
    void aFlippedBitInTheMetadataManifestIsRefused() throws Exception {
        Path database = killedMetadata();
        Path manifest = ManifestTear.current(database);
        int record = secondRecord(manifest);
        set(manifest, record + TYPE, ONE_BIT_FROM_FULL);
        assertThatThrownBy(() -> RocksMetadataStore.inspect(database))
                .isInstanceOf(MetadataStoreException.class)
                .hasMessageEndingWith(manifest + " is damaged at byte " + record);
    }

    @Test
    void damageAtTheStartOfALaterBlockOfTheLogIsRefused() throws Exception {
        Fixture fixture = Fixture.withoutJournal(dir.resolve("data"));
        Fixture killed;
        try (Store store = fixture.create()) {
            fixture.append(store, 1, 40, 5000);
            killed = fixture.killedCopy(dir.resolve("killed"));
        }
        set(killed.liveLog(), 2 * LogTail.BLOCK + TYPE, 7);
        isRefusedAt(killed, killed.liveLog(), 2 * LogTail.BLOCK);
    }

    /** The record seems to lack its end, so the manifest is not cut before it. */
    @Test
    void noiseInAHeaderOfTheManifestIsRefused() throws Exception {
        Fixture fixture = new Fixture(dir.resolve("data"));
        try (Store store = fixture.create()) {
            fixture.append(store, 1, 5, 100);
        }
        Path manifest = ManifestTear.current(fixture.config.dir().resolve("db"));
        int record = secondRecord(manifest);
        set(manifest, record + 5, 0x70);
        set(manifest, record + TYPE, ONE_BIT_FROM_FULL);
        isRefusedAt(fixture, manifest, record);
    }
}
