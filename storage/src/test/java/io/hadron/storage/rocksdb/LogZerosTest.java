package io.hadron.storage.rocksdb;

import static org.assertj.core.api.Assertions.assertThat;

import io.hadron.storage.Store;
import io.hadron.storage.StoreOpening;
import io.hadron.storage.SyncMode;
import io.hadron.storage.files.CommitWitnessFile;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The write-ahead log with the zeros that older builds wrote after its end, and with gaps. */
@Tag("slow")
class LogZerosTest {
    private static final int BATCHES = 60;
    private static final int PAYLOAD = 5_000;

    @TempDir Path dir;

    @Test
    void zerosAfterTheEndAreNoTear() throws Exception {
        Fixture killed = killedBeforeTheWitnessKnew();
        assertThat(LogTail.read(killed.config.dir().resolve("db")).isTorn()).isFalse();
        opens(killed, StoreOpening.ProcessCrash.class, BATCHES);
    }

    /** A kill interrupts a write between two pages, and the zeros stay in place of the rest. */
    @ParameterizedTest
    @ValueSource(ints = {1, 100, 4_096})
    void aLastBatchThatEndsInZerosIsNoCrashOfTheMachine(int missing) throws Exception {
        Fixture killed = killedBeforeTheWitnessKnew();
        byte[] log = Files.readAllBytes(killed.liveLog());
        int end = written(log);
        Arrays.fill(log, end - missing, end, (byte) 0);
        Files.write(killed.liveLog(), log);

        opens(killed, StoreOpening.ProcessCrash.class, BATCHES - 1);
    }

    @Test
    void zerosInPlaceOfSyncedBatchesAreDamage() throws Exception {
        Fixture fixture = fixture(SyncMode.ALWAYS);
        Fixture killed;
        try (RocksStore store = fixture.create()) {
            fixture.append(store, 1, BATCHES, PAYLOAD);
            store.testify();
            killed = fixture.killedCopy(dir.resolve("killed"));
        }
        byte[] log = Files.readAllBytes(killed.liveLog());
        Arrays.fill(log, written(log) - 3 * PAYLOAD, log.length, (byte) 0);
        Files.write(killed.liveLog(), log);

        assertThat(killed.reopen()).isInstanceOf(StoreOpening.Damaged.class);
    }

    @Test
    void aHoleWithBatchesBehindItIsDamage() throws Exception {
        Fixture killed = killedBeforeTheWitnessKnew();
        byte[] log = Files.readAllBytes(killed.liveLog());
        int blockEnd = (written(log) / LogTail.BLOCK - 1) * LogTail.BLOCK;
        Arrays.fill(log, blockEnd - PAYLOAD, blockEnd, (byte) 0);
        Files.write(killed.liveLog(), log);

        assertThat(killed.reopen()).isInstanceOf(StoreOpening.Damaged.class);
    }

    /** A power cut keeps any pages of the last write. */
    @Test
    void aLastBatchWithoutItsFirstPageWasNotAcknowledged() throws Exception {
        Fixture killed = killedBeforeTheWitnessKnew();
        byte[] log = Files.readAllBytes(killed.liveLog());
        int start = batchStarts(log).getLast();
        Arrays.fill(log, start, (start / 4_096 + 1) * 4_096, (byte) 0);
        Files.write(killed.liveLog(), log);

        opens(killed, StoreOpening.Opened.class, BATCHES - 1);
    }

    /** The engine skips zeros from the start of a batch to a block that begins with another one. */
    @ParameterizedTest
    @CsvSource({"ALWAYS, false", "OS, true", "OS, false"})
    void zerosBetweenTwoWholeBatchesAreDamageIfTheyWereSynced(SyncMode mode, boolean witnessed)
            throws Exception {
        Fixture fixture = fixture(mode);
        Fixture killed;
        try (RocksStore store = fixture.create()) {
            int start = 0;
            while (start == 0 || start % LogTail.BLOCK != 0) {
                fixture.append(store, 1, 1, 0);
                start = batchStarts(Files.readAllBytes(fixture.liveLog())).getLast();
            }
            killed = fixture.killedCopy(dir.resolve("killed"));
            witness(killed, store, witnessed ? store.engine().db().getLatestSequenceNumber() : 1);
        }
        byte[] log = Files.readAllBytes(killed.liveLog());
        List<Integer> starts = batchStarts(log);
        Arrays.fill(log, starts.get(starts.size() - 3), starts.getLast(), (byte) 0);
        Files.write(killed.liveLog(), log);

        if (mode == SyncMode.ALWAYS || witnessed) {
            assertThat(killed.reopen()).isInstanceOf(StoreOpening.Damaged.class);
        } else {
            opens(killed, StoreOpening.MachineCrash.class, starts.size() - 3);
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void zerosInPlaceOfTheLastBatchesOfAnOlderFileAreDamage(boolean lastBatchIsTorn)
            throws Exception {
        Fixture killed = killedBeforeAFlushHasSynced(SyncMode.ALWAYS);
        if (lastBatchIsTorn) {
            byte[] newer = Files.readAllBytes(killed.liveLog());
            Files.write(killed.liveLog(), Arrays.copyOf(newer, written(newer) - 100));
        }
        Path older = killed.database(".log").getFirst();
        byte[] log = Files.readAllBytes(older);
        Arrays.fill(log, batchStarts(log).getLast(), log.length, (byte) 0);
        Files.write(older, log);

        assertThat(killed.reopen()).isInstanceOf(StoreOpening.Damaged.class);
        assertThat(Files.readAllBytes(older)).isEqualTo(log);
    }

    /** Without syncs, a power cut may keep a newer file and lose the end of an older one. */
    @ParameterizedTest
    @CsvSource({"3, 0", "3, 100", "0, 0", "0, 100"})
    void anUnsyncedLogEndsAtAGapBetweenTwoFiles(int batches, int bytesOfTheNext) throws Exception {
        Fixture killed = killedBeforeAFlushHasSynced(SyncMode.OS);
        Path older = killed.database(".log").getFirst();
        byte[] log = Files.readAllBytes(older);
        Files.write(older, Arrays.copyOf(log, batchStarts(log).get(batches) + bytesOfTheNext));

        opens(killed, StoreOpening.MachineCrash.class, batches);
        opens(killed, StoreOpening.Clean.class, batches);
    }

    /** A recovery begins its new file before it gives up the torn one. */
    @Test
    void aKillDuringTheRecoveryFromATearIsNoDamage() throws Exception {
        Fixture killed = killedBeforeTheWitnessKnew();
        byte[] log = Files.readAllBytes(killed.liveLog());
        Arrays.fill(log, written(log) - 100, written(log), (byte) 0);
        Files.write(killed.liveLog(), log);
        Fixture recovered = killed.killedCopy(dir.resolve("recovered"));
        try (Store _ = Fixture.store(recovered.reopen())) {
            copyLiveLog(recovered, killed);
        }

        opens(killed, StoreOpening.ProcessCrash.class, BATCHES - 1);
    }

    private static void copyLiveLog(Fixture from, Fixture to) throws IOException {
        Files.copy(from.liveLog(), to.liveLog().resolveSibling(from.liveLog().getFileName()));
    }

    /** Puts the newer file of the log into a copy from the time before that file began. */
    private Fixture killedBeforeAFlushHasSynced(SyncMode mode) throws Exception {
        Fixture fixture = fixture(mode);
        try (RocksStore store = fixture.create()) {
            fixture.append(store, 1, 5, PAYLOAD);
            Fixture killed = fixture.killedCopy(dir.resolve("killed"));
            witness(killed, store, 0);
            store.engine().flushMemtables();
            fixture.append(store, 1, 5, PAYLOAD);
            copyLiveLog(fixture, killed);
            return killed;
        }
    }

    /** A kill may come while the engine deletes old files, the newer ones first. */
    @Test
    void aGapAfterAFileThatIsNoLongerNeededIsNoDamage() throws Exception {
        Fixture fixture = fixture(SyncMode.ALWAYS);
        Fixture killed;
        try (RocksStore store = fixture.create()) {
            fixture.append(store, 1, 5, PAYLOAD);
            Path first = fixture.liveLog();
            byte[] content = Files.readAllBytes(first);
            for (int file = 0; file < 2; file++) {
                store.engine().flushMemtables();
                fixture.append(store, 1, 5, PAYLOAD);
            }
            killed = fixture.killedCopy(dir.resolve("killed"));
            for (Path old : killed.database(".log").reversed().stream().skip(1).toList()) {
                Files.delete(old);
            }
            Files.write(killed.liveLog().resolveSibling(first.getFileName()), content);
        }
        assertThat(LogTail.read(killed.liveLog().getParent()).gap()).isNotNull();

        opens(killed, StoreOpening.ProcessCrash.class, 15);
    }

    /** The positions of the records that begin a batch. */
    private static List<Integer> batchStarts(byte[] log) {
        ByteBuffer bytes = ByteBuffer.wrap(log).order(ByteOrder.LITTLE_ENDIAN);
        List<Integer> starts = new ArrayList<>();
        for (int at = 0; at + 7 <= log.length && log[at + 6] != 0; ) {
            if (log[at + 6] <= 2) {
                starts.add(at);
            }
            at += 7 + Short.toUnsignedInt(bytes.getShort(at + 4));
            int left = LogTail.BLOCK - at % LogTail.BLOCK;
            at += left < 7 ? left : 0;
        }
        return starts;
    }

    private Fixture fixture(SyncMode mode) {
        Fixture fixture = Fixture.withoutJournal(dir.resolve("data"));
        fixture.config = fixture.config.withSync(mode);
        return fixture;
    }

    private Fixture killedBeforeTheWitnessKnew() throws Exception {
        Fixture fixture = fixture(SyncMode.ALWAYS);
        Fixture killed;
        try (RocksStore store = fixture.create()) {
            fixture.append(store, 1, BATCHES, PAYLOAD);
            killed = fixture.killedCopy(dir.resolve("killed"));
            witness(killed, store, 1);
        }
        byte[] log = Files.readAllBytes(killed.liveLog());
        Files.write(
                killed.liveLog(),
                Arrays.copyOf(log, (log.length / LogTail.BLOCK + 4) * LogTail.BLOCK));
        return killed;
    }

    /** Replaces the witness of a copy by one that knows a change as written and synced. */
    private static void witness(Fixture copy, Store store, long change) throws IOException {
        Path file = copy.config.dir().resolve("witness");
        Files.delete(file);
        try (CommitWitnessFile witness =
                CommitWitnessFile.open(file, store.identity().storeId(), 0)) {
            witness.write(change, change);
        }
    }

    private static int written(byte[] log) {
        int end = log.length;
        while (log[end - 1] == 0) {
            end--;
        }
        return end;
    }

    private static void opens(Fixture fixture, Class<?> how, long end) {
        StoreOpening opening = fixture.reopen();
        try (Store store = Fixture.store(opening)) {
            assertThat(opening).isInstanceOf(how);
            assertThat(store.bounds(1).end()).isEqualTo(end);
            assertThat(Fixture.problems(store, 1)).isEmpty();
        }
    }
}
