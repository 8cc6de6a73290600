package io.hadron.storage.rocksdb;

import static org.assertj.core.api.Assertions.assertThat;

import io.hadron.storage.files.DirectIo;
import io.hadron.storage.files.StorePaths;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A sealed journal knows whether it has its last commit. */
class JournalSealTest {
    @TempDir Path dir;
    private Fixture fixture;

    @BeforeEach
    void prepare() {
        fixture = new Fixture(dir.resolve("data"));
    }

    /** Returns the files after a kill, with a witness that knows none of the last three commits. */
    private Fixture killedAfterThreeCommits(int bytes) throws Exception {
        try (RocksStore store = fixture.create()) {
            store.useSealedJournal().join();
            byte[] witness = Files.readAllBytes(new StorePaths(fixture.config.dir()).witness());
            fixture.append(store, 1, 3, bytes);
            Fixture killed = fixture.killedCopy(dir.resolve("killed"));
            Files.write(new StorePaths(killed.config.dir()).witness(), witness);
            return killed;
        }
    }

    private static void zeroBlock(Fixture files, long at) throws IOException {
        try (RandomAccessFile file = new RandomAccessFile(files.liveLog().toFile(), "rw")) {
            file.seek(at);
            file.write(new byte[DirectIo.BLOCK]);
        }
    }

    @Test
    void aKillLeavesNoDoubt() throws Exception {
        try (RocksStore store = Fixture.store(killedAfterThreeCommits(100).reopen())) {
            assertThat(store.bounds(1).end()).isEqualTo(3);
            assertThat(store.isUnsure()).isFalse();
        }
    }

    @ParameterizedTest
    @CsvSource({"100, 0", "17000, 0", "17000, 2"})
    void aZeroedBlockOfTheLastCommitIsNoticed(int bytes, int block) throws Exception {
        Fixture killed = killedAfterThreeCommits(bytes);
        long last = io.hadron.fixtures.disk.JournalFrame.newest(killed.config.dir()).getLast().at();
        zeroBlock(killed, last + (long) block * DirectIo.BLOCK);
        try (RocksStore store = Fixture.store(killed.reopen())) {
            assertThat(store.bounds(1).end()).isEqualTo(2);
            assertThat(store.isUnsure()).isTrue();
        }
    }

    @Test
    void theDoubtLastsUntilTheClusterKnowsIt() throws Exception {
        Fixture killed = killedAfterThreeCommits(100);
        zeroBlock(
                killed,
                io.hadron.fixtures.disk.JournalFrame.newest(killed.config.dir()).getLast().at());
        Fixture.store(killed.reopen()).close();
        try (RocksStore store = Fixture.store(killed.reopen())) {
            assertThat(store.isUnsure()).isTrue();
            store.doubtRecorded();
        }
        try (RocksStore store = Fixture.store(killed.reopen())) {
            assertThat(store.isUnsure()).isFalse();
        }
    }

    @Test
    void aSealCostsNoSyncAndNoSpace() throws Exception {
        try (RocksStore store = fixture.create()) {
            store.useSealedJournal().join();
            long syncs = store.journalMetrics().syncs();
            fixture.append(store, 1, 3, 100);
            assertThat(store.journalMetrics().syncs()).isEqualTo(syncs + 3);
        }
        assertThat(
                        io.hadron.fixtures.disk.JournalFrame.newest(fixture.config.dir())
                                .getLast()
                                .end())
                .isEqualTo(3L * DirectIo.BLOCK);
    }
}
