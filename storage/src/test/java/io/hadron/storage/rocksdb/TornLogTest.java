package io.hadron.storage.rocksdb;

import static org.assertj.core.api.Assertions.assertThat;

import io.hadron.fixtures.time.Patience;
import io.hadron.launch.FileTrees;
import io.hadron.storage.Store;
import io.hadron.storage.StoreOp;
import io.hadron.storage.StoreOpening;
import io.hadron.storage.SyncMode;
import io.hadron.storage.files.CommitWitnessFile;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/** A tear behind all that the witness knows of: it is a second late. */
class TornLogTest {
    private static final int BATCHES = 60;

    @TempDir Path dir;

    /** A store that was killed, whose witness knows of the first third only. */
    private Fixture killed(SyncMode mode, boolean ordered) throws Exception {
        Fixture fixture = Fixture.withoutJournal(dir.resolve("data"));
        fixture.config = fixture.config.withSync(mode);
        Fixture killed;
        long known;
        try (RocksStore store = fixture.create()) {
            fixture.append(store, 1, BATCHES / 3, 5000);
            known = store.engine().db().getLatestSequenceNumber();
            fixture.append(store, 1, BATCHES - BATCHES / 3, 5000);
            killed = fixture.killedCopy(dir.resolve("killed"));
        }
        Path witness = killed.config.dir().resolve("witness");
        CommitWitnessFile.Testimony said = CommitWitnessFile.read(witness);
        assertThat(said).isNotNull();
        Files.delete(witness);
        try (CommitWitnessFile late = CommitWitnessFile.open(witness, said.storeId(), 0)) {
            late.write(known, known);
        }
        if (!ordered) {
            byte[] bytes = Files.readAllBytes(witness);
            bytes[512 + 63] = 0;
            Files.write(witness, bytes);
        }
        return killed;
    }

    private static void opensWith(Fixture fixture, boolean amnesia, int least, int most) {
        StoreOpening opening = fixture.reopen();
        try (Store store = Fixture.store(opening)) {
            assertThat(opening).isEqualTo(new StoreOpening.MachineCrash(store, amnesia));
            assertThat(store.bounds(1).end()).isBetween((long) least, (long) most);
            assertThat(Fixture.problems(store, 1)).isEmpty();
        }
    }

    /** The next batch was written when this one had been synced, and acknowledged. */
    @Test
    void aTornBatchWithOthersBehindItIsDamage() throws Exception {
        Fixture killed = killed(SyncMode.ALWAYS, true);
        Fixture.flip(killed.liveLog(), 0.7);
        byte[] before = Files.readAllBytes(killed.liveLog());
        assertThat(killed.reopen()).isInstanceOf(StoreOpening.Damaged.class);
        assertThat(killed.reopen()).isInstanceOf(StoreOpening.Damaged.class);
        assertThat(Files.readAllBytes(killed.liveLog())).isEqualTo(before);
    }

    @Test
    void aTornLastBatchWasNotAcknowledged() throws Exception {
        Fixture killed = killed(SyncMode.ALWAYS, true);
        Fixture.zero(killed.liveLog(), 0.99, 100);
        opensWith(killed, false, BATCHES - 1, BATCHES - 1);
    }

    /** The kill came while the batch was being written, so it was not acknowledged. */
    @ParameterizedTest
    @EnumSource(names = {"ALWAYS", "OS"})
    void aLastBatchWithoutItsEndIsNoCrashOfTheMachine(SyncMode mode) throws Exception {
        Fixture killed = killed(mode, true);
        try (FileChannel log = FileChannel.open(killed.liveLog(), StandardOpenOption.WRITE)) {
            log.truncate(log.size() - 100);
        }
        StoreOpening opening = killed.reopen();
        try (Store store = Fixture.store(opening)) {
            assertThat(opening).isInstanceOf(StoreOpening.ProcessCrash.class);
            assertThat(store.bounds(1).end()).isEqualTo(BATCHES - 1);
        }
    }

    /**
     * The engine splits a batch at the end of a block, however little of it fits there. Among these
     * batches of different sizes, some are split within their first bytes.
     */
    @Test
    void aBatchThatIsSplitAnywhereIsNoTear() throws Exception {
        Fixture fixture = Fixture.withoutJournal(dir.resolve("data"));
        fixture.config = fixture.config.withSync(SyncMode.OS);
        Fixture killed;
        try (RocksStore store = fixture.create()) {
            for (int size = 0; size < 400; size++) {
                fixture.append(store, 1, 25, size);
            }
            killed = fixture.killedCopy(dir.resolve("killed"));
        }
        assertThat(LogTail.read(killed.config.dir().resolve("db")).isTorn()).isFalse();
        StoreOpening opening = killed.reopen();
        try (Store store = Fixture.store(opening)) {
            assertThat(opening).isInstanceOf(StoreOpening.ProcessCrash.class);
            assertThat(store.bounds(1).end()).isEqualTo(10_000);
        }
    }

    /**
     * The engine deletes a log only after the manifest is synced, so without the log it is damage.
     */
    @ParameterizedTest
    @CsvSource({"0, true", "0, false", "1, true", "1, false"})
    void aBadFlushInTheManifestIsATearOnlyWhileItsLogExists(int flushesBefore, boolean logExists)
            throws Exception {
        Fixture fixture = Fixture.withoutJournal(dir.resolve("data"));
        try (Store store = fixture.create()) {
            fixture.append(store, 1, 5, 100);
        }
        Fixture before;
        Fixture after;
        try (RocksStore store = Fixture.store(fixture.reopen())) {
            fixture.append(store, 1, 5, 100);
            if (flushesBefore > 0) {
                store.engine().emptyMemtables();
            }
            fixture.append(store, 1, 5, 100);
            before = fixture.killedCopy(dir.resolve("before"));
            store.engine().emptyMemtables();
            fixture.append(store, 1, 5, 100);
            Patience.await().until(() -> fixture.database(".log").size() == 1);
            after = fixture.killedCopy(dir.resolve("after"));
        }
        Path database = after.config.dir().resolve("db");
        String name = Files.readString(database.resolve("CURRENT")).strip();
        byte[] manifest = Files.readAllBytes(database.resolve(name));
        manifest[(int) Files.size(before.liveLog().resolveSibling(name))] ^= 1;
        Files.write(database.resolve(name), manifest);
        if (!logExists) {
            assertThat(after.reopen()).isInstanceOf(StoreOpening.Damaged.class);
            return;
        }
        Files.copy(before.liveLog(), database.resolve(before.liveLog().getFileName()));
        try (Store store = Fixture.store(after.reopen())) {
            assertThat(Fixture.readable(store, 1)).hasSize(20);
        }
    }

    @Test
    void olderVersionsWroteDeletionsThatWereNotSynced() throws Exception {
        Fixture killed = killed(SyncMode.ALWAYS, false);
        Fixture.flip(killed.liveLog(), 0.7);
        opensWith(killed, false, BATCHES / 3, BATCHES - 1);
    }

    @Test
    void withoutASyncForEachBatchAnythingBehindTheLastSyncMayBeTorn() throws Exception {
        Fixture killed = killed(SyncMode.OS, true);
        Fixture.flip(killed.liveLog(), 0.7);
        opensWith(killed, true, BATCHES / 3, BATCHES - 1);
    }

    @Test
    void aTearBelowTheLastSyncIsDamageInEveryMode() throws Exception {
        for (SyncMode mode : new SyncMode[] {SyncMode.OS, SyncMode.ALWAYS}) {
            Fixture killed = killed(mode, false);
            Fixture.flip(killed.liveLog(), 0.1);
            assertThat(killed.reopen()).as(mode.name()).isInstanceOf(StoreOpening.Damaged.class);
            FileTrees.delete(dir.resolve("data"));
            FileTrees.delete(dir.resolve("killed"));
        }
    }

    @Test
    void aManifestThatEndsWithinARecoveryIsDamage() throws Exception {
        Fixture fixture = Fixture.withoutJournal(dir.resolve("data"));
        Fixture killed;
        try (Store store = fixture.create()) {
            fixture.append(store, 1, 5, 100);
            fixture.write(store, new StoreOp.PutState(1, new byte[] {1}, new byte[] {2}));
            killed = fixture.killedCopy(dir.resolve("killed"));
        }
        Fixture recovered;
        try (Store _ = Fixture.store(killed.reopen())) {
            recovered = killed.killedCopy(dir.resolve("recovered"));
        }
        Path database = recovered.config.dir().resolve("db");
        Path manifest = database.resolve(Files.readString(database.resolve("CURRENT")).strip());
        // The entries of the three families have about 100 bytes each.
        for (int step = 0; step < 4; step++) {
            try (FileChannel file = FileChannel.open(manifest, StandardOpenOption.WRITE)) {
                file.truncate(file.size() - 60);
            }
            assertThat(recovered.reopen())
                    .as("step %d", step)
                    .isInstanceOf(StoreOpening.Damaged.class);
        }
    }
}
