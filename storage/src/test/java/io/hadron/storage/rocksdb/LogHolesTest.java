package io.hadron.storage.rocksdb;

import static org.assertj.core.api.Assertions.assertThat;

import io.hadron.storage.Store;
import io.hadron.storage.StoreOpening;
import io.hadron.storage.SyncMode;
import io.hadron.storage.files.CommitWitnessFile;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Zeros replace whole batches of the write-ahead log, and whole batches follow. */
class LogHolesTest {
    private static final int IN_TABLES = 5;

    @TempDir Path dir;

    /**
     * Kills a store whose log has ten batches, and wipes out two of them.
     *
     * @param synced how many of the ten the witness knows of
     * @param nextBlock whether the later batches begin a block, where the engine reads on
     */
    private Fixture withHole(SyncMode mode, int first, int synced, boolean nextBlock)
            throws Exception {
        Fixture fixture = Fixture.withoutJournal(dir.resolve("data"));
        fixture.config = fixture.config.withSync(mode);
        try (RocksStore store = fixture.create()) {
            fixture.append(store, 1, IN_TABLES, 100);
        }
        Fixture killed;
        long known;
        try (RocksStore store = Fixture.store(fixture.reopen())) {
            fixture.append(store, 1, synced, 100);
            known = store.engine().db().getLatestSequenceNumber();
            fixture.append(store, 1, 10 - synced, 100);
            killed = fixture.killedCopy(dir.resolve("killed"));
        }
        Path witness = killed.config.dir().resolve("witness");
        var id = CommitWitnessFile.read(witness).storeId();
        Files.delete(witness);
        try (CommitWitnessFile late = CommitWitnessFile.open(witness, id, 0)) {
            late.write(known, known);
        }

        ByteBuffer log =
                ByteBuffer.wrap(Files.readAllBytes(killed.liveLog()))
                        .order(ByteOrder.LITTLE_ENDIAN);
        List<Integer> ends = new ArrayList<>(List.of(0));
        for (int at = 0; ends.size() <= 10; ) {
            int length = log.getShort(at + 4);
            at += 7 + length;
            if (length > 100) {
                ends.add(at);
            }
        }
        int rest = ends.get(first + 2);
        ByteBuffer holed =
                ByteBuffer.allocate(2 * LogTail.BLOCK).put(log.slice(0, ends.get(first)));
        holed.position(nextBlock ? LogTail.BLOCK : rest)
                .put(log.slice(rest, ends.getLast() - rest));
        Files.write(killed.liveLog(), Arrays.copyOf(holed.array(), holed.position()));
        return killed;
    }

    @ParameterizedTest
    @CsvSource({"0, true", "0, false", "4, true", "4, false"})
    void theLogEndsBeforeUnsyncedChangesThatAreMissing(int first, boolean nextBlock)
            throws Exception {
        StoreOpening opening = withHole(SyncMode.OS, first, 0, nextBlock).reopen();
        try (Store store = Fixture.store(opening)) {
            assertThat(opening).isEqualTo(new StoreOpening.MachineCrash(store, true));
            assertThat(store.bounds(1).end()).isEqualTo(IN_TABLES + first);
            assertThat(Fixture.problems(store, 1)).isEmpty();
        }
    }

    @ParameterizedTest
    @CsvSource({
        "ALWAYS, 0, 0, true",
        "ALWAYS, 0, 0, false",
        "ALWAYS, 4, 0, false",
        "OS, 0, 1, true",
        "OS, 4, 5, true"
    })
    void missingSyncedChangesAreRefusedBeforeAnyFileChanges(
            SyncMode mode, int first, int synced, boolean nextBlock) throws Exception {
        Fixture killed = withHole(mode, first, synced, nextBlock);
        Path log = killed.liveLog();
        byte[] before = Files.readAllBytes(log);
        String[] files = killed.config.dir().toFile().list();
        assertThat(killed.reopen()).isInstanceOf(StoreOpening.Damaged.class);
        assertThat(log).hasBinaryContent(before);
        assertThat(killed.config.dir().toFile().list()).containsExactlyInAnyOrder(files);
    }
}
