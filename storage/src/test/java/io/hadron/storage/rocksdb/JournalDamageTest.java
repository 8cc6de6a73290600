package io.hadron.storage.rocksdb;

import static org.assertj.core.api.Assertions.assertThat;

import io.hadron.fixtures.time.Patience;
import io.hadron.storage.Store;
import io.hadron.storage.StoreOp;
import io.hadron.storage.StoreOpening;
import io.hadron.storage.SyncMode;
import io.hadron.storage.files.DirectIo;
import io.hadron.storage.journal.JournalFrame;
import io.hadron.storage.journal.JournalPosition;
import io.hadron.storage.journal.JournalTailDamage;
import io.hadron.storage.journal.PayloadPolicy;
import io.hadron.storage.journal.SparePayloadFiles;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.rocksdb.CompactRangeOptions;
import org.rocksdb.RocksDB;

/**
 * Tears and damage that are too recent for the witness, so only the journal can tell them apart.
 */
class JournalDamageTest {
    private static final int FRAME = 2 * DirectIo.BLOCK;
    private static final int IN_FILE = 10;
    private static final int IN_BATCH = 1_000;
    private static final int IN_CHANGES = 5_150;

    @TempDir Path dir;
    private SyncMode mode = SyncMode.ALWAYS;

    private interface Step {
        void on(RocksStore store) throws Exception;
    }

    private Fixture killed(int commits, Step last) throws Exception {
        Fixture fixture = new Fixture(dir.resolve("data"));
        fixture.config = fixture.config.withSync(mode);
        // Periodic work would end files early, and delete spare ones.
        fixture.payloads =
                new PayloadPolicy(0, 0, (IN_FILE - 1L) * FRAME + 1, 16, 0, Duration.ofDays(1));
        try (RocksStore store = fixture.create()) {
            byte[] witness = Files.readAllBytes(fixture.config.dir().resolve("witness"));
            fixture.append(store, 1, commits, 5_000);
            last.on(store);
            Fixture killed = fixture.killedCopy(dir.resolve("killed"));
            Files.write(killed.config.dir().resolve("witness"), witness);
            return killed;
        }
    }

    private static void flip(Path file, long at) throws IOException {
        Fixture.flip(file, (at + 0.5) / Files.size(file));
    }

    private static void opensWith(Fixture killed, int batches, int damaged) {
        try (Store store = Fixture.store(killed.reopen())) {
            assertThat(store.bounds(1).end()).isEqualTo(batches);
            assertThat(Fixture.problems(store, 1)).hasSize(damaged);
        }
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 45, IN_CHANGES})
    void aBadFrameBeforeAnotherIsDamage(int at) throws Exception {
        Fixture killed = killed(5, _ -> {});
        flip(killed.liveLog(), 3L * FRAME + at);
        assertThat(killed.reopen()).isInstanceOf(StoreOpening.Damaged.class);
    }

    @ParameterizedTest
    @ValueSource(ints = {IN_BATCH, IN_CHANGES})
    void aBadLastFrameIsATear(int at) throws Exception {
        Fixture killed = killed(5, _ -> {});
        flip(killed.liveLog(), 4L * FRAME + at);
        opensWith(killed, 4, 0);
    }

    @ParameterizedTest
    @CsvSource({"ALWAYS, 0", "ALWAYS, 3", "OS, 3"})
    void aTornFrameDoesNotHideTablesFromBeforeTheLastOpening(SyncMode sync, int laterCommits)
            throws Exception {
        mode = sync;
        Fixture killed = killed(1, _ -> {});
        flip(killed.liveLog(), IN_BATCH);
        Path before = killed.killedCopy(dir.resolve("before")).config.dir();
        Path journal = killed.config.dir().relativize(killed.liveLog());
        Fixture again;
        try (RocksStore store = Fixture.store(killed.reopen())) {
            assertThat(store.bounds(1).end()).isZero();
            byte[] witness = Files.readAllBytes(killed.config.dir().resolve("witness"));
            killed.append(store, 1, laterCommits, 100);
            again = killed.killedCopy(dir.resolve("again"));
            Files.write(again.config.dir().resolve("witness"), witness);
        }
        Path data = again.config.dir();
        Files.move(data.resolve("db"), dir.resolve("lost"));
        Files.move(before.resolve("db"), data.resolve("db"));
        Files.write(data.resolve(journal), Files.readAllBytes(before.resolve(journal)));

        isRefused(again, "an old copy");
    }

    private static void isRefused(Fixture killed, String why) {
        assertThat(killed.reopen())
                .isInstanceOfSatisfying(
                        StoreOpening.Damaged.class,
                        damaged -> assertThat(damaged.reason()).contains(why));
    }

    /** A killed store whose second and last commit is a state. */
    private Fixture killedAfterState(byte[] value) throws Exception {
        return killed(
                1,
                store ->
                        new Fixture(dir).write(store, new StoreOp.PutState(1, new byte[1], value)));
    }

    @ParameterizedTest
    @CsvSource({"2000, 0", "2000, 45", "2000, 63", "100, 64", "100, 150"})
    void aFlippedBitInTheLastHeaderOrInAFrameOfOneSectorIsDamage(int size, int at)
            throws Exception {
        Fixture killed = killedAfterState(new byte[size]);
        flip(killed.liveLog(), FRAME + at);
        isRefused(killed, "flipped bit");
    }

    @Test
    void aLostSectorThatDiffersInOneBitIsATear() throws Exception {
        byte[] value = new byte[2_000];
        value[600] = 1;
        Fixture killed = killedAfterState(value);
        fillSector(killed.liveLog(), FRAME + JournalTailDamage.SECTOR, 0);
        opensWith(killed, 1, 0);
        assertThat(killed.config.dir().resolve("set-aside")).exists();
    }

    private static void fillSector(Path file, int at, int value) throws IOException {
        byte[] bytes = Files.readAllBytes(file);
        Arrays.fill(bytes, at, at + JournalTailDamage.SECTOR, (byte) value);
        Files.write(file, bytes);
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 7})
    void aLastFrameWithoutItsHeaderIsSetAside(int value) throws Exception {
        Fixture killed = killed(5, _ -> {});
        fillSector(killed.liveLog(), 4 * FRAME, value);
        opensWith(killed, 4, 0);
        assertThat(killed.config.dir().resolve("set-aside")).exists();
    }

    @Test
    void anEarlierFrameInThePlaceOfTheLastOneIsDamage() throws Exception {
        Fixture killed = killed(5, _ -> {});
        byte[] bytes = Files.readAllBytes(killed.liveLog());
        System.arraycopy(bytes, FRAME, bytes, 4 * FRAME, JournalTailDamage.SECTOR);
        Files.write(killed.liveLog(), bytes);
        isRefused(killed, "belongs at byte " + FRAME);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void theFileOfAnotherStoreIsDamage(boolean flushed) throws Exception {
        Fixture killed = killed(2, flushed ? RocksStore::checkpoint : _ -> {});
        Fixture other = new Fixture(dir.resolve("other"));
        try (Store store = other.create()) {
            other.append(store, 1, 5, 5_000);
            Files.write(killed.liveLog(), Files.readAllBytes(other.liveLog()));
        }
        isRefused(killed, "its own frames");
    }

    @ParameterizedTest
    @CsvSource({"8192, 1", "8200, 2"})
    void aCutThatNoKillLeavesRaisesTheIncarnation(int length, int incarnation) throws Exception {
        mode = SyncMode.OS;
        Fixture killed = killed(5, _ -> {});
        Files.write(killed.liveLog(), Arrays.copyOf(Files.readAllBytes(killed.liveLog()), length));
        try (Store store = Fixture.store(killed.reopen())) {
            assertThat(store.identity().incarnation()).isEqualTo(incarnation);
        }
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 30, 100})
    void aFileThatEndsWithinItsPreparedBlocksIsDamage(int keptOfLastFrame) throws Exception {
        int commits = 50;
        Fixture fixture = new Fixture(dir.resolve("data"));
        Fixture killed;
        try (Store store = fixture.create()) {
            byte[] witness = Files.readAllBytes(fixture.config.dir().resolve("witness"));
            fixture.append(store, 1, commits, 100);
            killed = fixture.killedCopy(dir.resolve("killed"));
            Files.write(killed.config.dir().resolve("witness"), witness);
        }
        int length = (commits - 1) * DirectIo.BLOCK + keptOfLastFrame;
        Files.write(killed.liveLog(), Arrays.copyOf(Files.readAllBytes(killed.liveLog()), length));
        isRefused(killed, "was cut");
    }

    @Test
    void aWriteThatAKillHasEndedIsNoCrashOfTheMachine() throws Exception {
        Fixture killed = killed(5, _ -> {});
        fillSector(killed.liveLog(), 4 * FRAME + IN_CHANGES, 0);
        StoreOpening opening = killed.reopen();
        try (Store store = Fixture.store(opening)) {
            assertThat(opening).isInstanceOf(StoreOpening.ProcessCrash.class);
            assertThat(store.bounds(1).end()).isEqualTo(4);
        }
        assertThat(killed.config.dir().resolve("set-aside")).exists();
    }

    @Test
    void theOldBytesOfAShortReusedFileAreNoTear() throws Exception {
        byte[] old = new byte[(IN_FILE - 2) * FRAME];
        Arrays.fill(old, (byte) 7);
        Fixture killed =
                killed(
                        IN_FILE - 1,
                        store -> {
                            SparePayloadFiles spares = store.engine().payloads().spares();
                            spares.add(Files.write(spares.path(0), old));
                            new Fixture(dir).append(store, 1, 2, 5_000);
                        });
        assertThat(killed.liveLog()).hasSize(old.length);
        opensWith(killed, IN_FILE + 1, 0);
        assertThat(killed.config.dir().resolve("set-aside")).doesNotExist();
    }

    /** The checksum of a batch does not cover the leader's term, at byte 12. */
    @ParameterizedTest
    @ValueSource(ints = {JournalFrame.HEADER_BYTES + 12, IN_BATCH})
    void aBadBatchInASyncedFrameStopsOnlyItsReaders(int at) throws Exception {
        Fixture killed = killed(5, _ -> {});
        flip(killed.liveLog(), 3L * FRAME + at);
        opensWith(killed, 5, 1);
    }

    @ParameterizedTest
    @ValueSource(strings = {"first gone", "last gone", "first cut", "swapped"})
    void lostOrSwappedFilesAreDamage(String what) throws Exception {
        Fixture killed = killed(IN_FILE + 1, _ -> {});
        Path first = killed.payloadFiles().getFirst();
        Path last = killed.payloadFiles().get(1);
        switch (what) {
            case "first gone" -> Files.delete(first);
            case "last gone" -> Files.delete(last);
            case "first cut" -> Fixture.cut(first, 0.9);
            default -> {
                Path between = Files.move(first, dir.resolve("between"));
                Files.move(last, first);
                Files.move(between, last);
            }
        }
        assertThat(killed.reopen()).isInstanceOf(StoreOpening.Damaged.class);
    }

    @Test
    void aFrameWithoutTheSaltIsNeitherReplayedNorASignOfDamage() throws Exception {
        Fixture killed = killed(5, _ -> {});
        ByteBuffer file = ByteBuffer.wrap(Files.readAllBytes(killed.liveLog()));
        JournalFrame real = JournalFrame.read(file, 4 * FRAME, file.getLong(0));
        var at = new JournalPosition(7, real.at().commit(), real.at().file(), real.at().offset());
        file.position(4 * FRAME)
                .put(
                        new JournalFrame(
                                        at,
                                        1_000,
                                        JournalFrame.PADDED,
                                        real.payloads(),
                                        real.changes())
                                .header());
        Files.write(killed.liveLog(), file.array());
        opensWith(killed, 4, 0);
    }

    private static void spoilEndOfManifest(Fixture killed) throws IOException {
        Path database = killed.config.dir().resolve("db");
        Path manifest = database.resolve(Files.readString(database.resolve("CURRENT")).strip());
        flip(manifest, Files.size(manifest) - 2);
    }

    @Test
    void theJournalReplacesAFlushThatIsTornInTheManifest() throws Exception {
        Fixture killed = killed(5, RocksStore::checkpoint);
        spoilEndOfManifest(killed);
        opensWith(killed, 5, 0);
    }

    @Test
    void aFinishedCompactionThatTheManifestHasLostIsDamage() throws Exception {
        Fixture killed =
                killed(
                        5,
                        store -> {
                            store.checkpoint();
                            RocksDB db = store.engine().db();
                            try (CompactRangeOptions all = new CompactRangeOptions()) {
                                all.setBottommostLevelCompaction(
                                        CompactRangeOptions.BottommostLevelCompaction.kForce);
                                db.compactRange(store.engine().log(), null, null, all);
                            }
                            int live = db.getLiveFilesMetaData().size();
                            Fixture running = new Fixture(dir.resolve("data"));
                            Patience.await().until(() -> running.database(".sst").size() == live);
                        });
        spoilEndOfManifest(killed);
        assertThat(killed.reopen()).isInstanceOf(StoreOpening.Damaged.class);
    }
}
