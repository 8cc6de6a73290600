package io.hadron.storage.rocksdb;

import static org.assertj.core.api.Assertions.assertThat;

import io.hadron.storage.OpenRequest;
import io.hadron.storage.Store;
import io.hadron.storage.StoreObserver;
import io.hadron.storage.StoreOp;
import io.hadron.storage.StoreOpening;
import io.hadron.storage.SyncMode;
import io.hadron.storage.files.CommitWitnessFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.RepeatedTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Whole stores open again, however they were stopped and whatever came last. */
class PreviousShutdownTest {
    @TempDir Path dir;

    private Fixture fixture;

    @BeforeEach
    void prepare() {
        fixture = new Fixture(dir.resolve("data"));
    }

    /** Repeated, since the reclaimer comes before the end, or does not. */
    @RepeatedTest(4)
    void aCleanStopRightBehindTheDeletionOfALargeLog() throws Exception {
        try (RocksStore store = fixture.create()) {
            fixture.append(store, 1, 3, 1000);
            for (int group = 2; group < 5; group++) {
                fixture.append(store, group, 3, 700_000);
            }
            fixture.write(
                    store, new StoreOp.DropLog(2), new StoreOp.DropLog(3), new StoreOp.DropLog(4));
        }
        StoreOpening opening = fixture.reopen();
        assertThat(opening).isInstanceOf(StoreOpening.Clean.class);
        try (Store store = Fixture.store(opening)) {
            assertThat(store.groups()).containsExactly(1L);
            assertThat(Fixture.problems(store, 1)).isEmpty();
        }
    }

    /** What a log had below its low mark must not take what is there when it was made anew. */
    @Test
    void aLogThatIsMadeAnewRightBehindATrimKeepsItsRecords() throws Exception {
        try (RocksStore store = fixture.create()) {
            for (int round = 0; round < 20; round++) {
                fixture.append(store, 1, 4, 700_000);
                fixture.write(store, new StoreOp.TrimPrefix(1, 4));
                fixture.write(store, new StoreOp.DropLog(1));
                fixture.append(store, 1, 3, 100);
                assertThat(Fixture.problems(store, 1)).isEmpty();
                fixture.write(store, new StoreOp.DropLog(1));
            }
            assertThat(fixture.faults).isEmpty();
        }
    }

    /** The witness claims more changes than the database has. */
    private void claim(long more, boolean olderMark) throws IOException {
        Path witness = fixture.config.dir().resolve("witness");
        CommitWitnessFile.Testimony said = CommitWitnessFile.read(witness);
        assertThat(said).isNotNull();
        try (CommitWitnessFile liar =
                CommitWitnessFile.open(witness, said.storeId(), said.turn())) {
            liar.write(said.written() + more, said.written() + more);
        }
        if (olderMark) {
            Files.write(fixture.config.dir().resolve("clean-stop"), new byte[0]);
        }
    }

    @Test
    void anOlderVersionCountedChangesThatChangedNothing() throws Exception {
        fixture.journal = false;
        try (RocksStore store = fixture.create()) {
            fixture.append(store, 1, 30, 1000);
        }
        claim(2, true);
        Fixture killed;
        StoreOpening opening = fixture.reopen();
        assertThat(opening).isInstanceOf(StoreOpening.Clean.class);
        try (Store store = Fixture.store(opening)) {
            assertThat(store.bounds(1).end()).isEqualTo(30);
            assertThat(Fixture.problems(store, 1)).isEmpty();
            killed = fixture.killedCopy(dir.resolve("killed"));
        }
        // Nobody claims it any more, even if the process dies at once.
        StoreOpening again = killed.reopen();
        assertThat(again).isInstanceOf(StoreOpening.ProcessCrash.class);
        Fixture.store(again).close();
    }

    @Test
    void aDatabaseThatLacksMoreThanThatIsRefused() throws Exception {
        fixture.journal = false;
        try (RocksStore store = fixture.create()) {
            fixture.append(store, 1, 30, 1000);
        }
        claim(20, true);
        assertThat(fixture.reopen()).isInstanceOf(StoreOpening.Damaged.class);
    }

    @Test
    void thisVersionCountsRightAndForgivesNothing() throws Exception {
        try (RocksStore store = fixture.create()) {
            fixture.append(store, 1, 30, 1000);
        }
        claim(1, false);
        assertThat(fixture.reopen()).isInstanceOf(StoreOpening.Damaged.class);
    }

    @Test
    void theMarkOfTheCleanStopKnowsWhatTheWitnessKnew() throws Exception {
        try (RocksStore store = fixture.create()) {
            fixture.append(store, 1, 30, 1000);
        }
        Files.write(fixture.config.dir().resolve("witness"), new byte[1024]);
        StoreOpening opening = fixture.reopen();
        assertThat(opening).isInstanceOf(StoreOpening.Clean.class);
        Fixture.store(opening).close();
        Files.delete(fixture.config.dir().resolve("witness"));
        Files.writeString(fixture.config.dir().resolve("clean-stop"), "9999\n");
        assertThat(fixture.reopen()).isInstanceOf(StoreOpening.Damaged.class);
    }

    /** What the power cut took is not expected again. */
    @Test
    void aProcessThatDiesRightBehindThePowerCut() throws Exception {
        fixture.config = fixture.config.withSync(SyncMode.OS);
        try (RocksStore store = fixture.create()) {
            fixture.append(store, 1, 30, 1000);
        }
        Files.delete(fixture.config.dir().resolve("clean-stop"));
        Path witness = fixture.config.dir().resolve("witness");
        CommitWitnessFile.Testimony said = CommitWitnessFile.read(witness);
        assertThat(said).isNotNull();
        try (CommitWitnessFile before =
                CommitWitnessFile.open(witness, said.storeId(), said.turn())) {
            before.write(said.written() + 100, said.synced());
        }
        StoreOpening opening =
                fixture.opener(OpenRequest.existing(Fixture.CLUSTER, 1), "another-boot")
                        .open(fixture.faults::add, StoreObserver.NONE);
        Fixture killed;
        try (Store store = Fixture.store(opening)) {
            assertThat(opening).isEqualTo(new StoreOpening.MachineCrash(store, true));
            killed = fixture.killedCopy(dir.resolve("killed"));
        }
        StoreOpening again =
                killed.opener(OpenRequest.existing(Fixture.CLUSTER, 1), "another-boot")
                        .open(killed.faults::add, StoreObserver.NONE);
        assertThat(again).isInstanceOf(StoreOpening.ProcessCrash.class);
        Fixture.store(again).close();
    }
}
