package io.hadron.storage.rocksdb;

import static org.assertj.core.api.Assertions.assertThat;

import io.hadron.fixtures.time.Patience;
import io.hadron.storage.Store;
import io.hadron.storage.StoreOp;
import io.hadron.storage.StoreOpening;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.assertj.core.api.SoftAssertions;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * A store whose manifest ends at any of its entries is refused, or opens whole. The newest commits
 * survive such damage, so the witness cannot show the loss of older ones.
 */
class ShortManifestTest {
    @TempDir Path dir;
    private int written;

    /** Writes a batch and a state to a log of their own. */
    private void write(Fixture fixture, Store store) throws InterruptedException {
        written++;
        fixture.append(store, written, 1, 100);
        fixture.write(store, new StoreOp.PutState(written, new byte[1], new byte[1]));
    }

    /** The logs that lack their batch or their state. */
    private List<Integer> lost(Store store) {
        List<Integer> lost = new ArrayList<>();
        for (int group = 1; group <= written; group++) {
            List<byte[]> states = new ArrayList<>();
            store.forEachState(group, (key, _) -> states.add(key));
            if (states.isEmpty() || Fixture.readable(store, group).isEmpty()) {
                lost.add(group);
            }
        }
        return lost;
    }

    private Fixture killed(boolean journal, String start, int flushes) throws Exception {
        Path data = dir.resolve("data");
        Fixture fixture = journal ? new Fixture(data) : Fixture.withoutJournal(data);
        if (!start.equals("new")) {
            try (Store store = fixture.create()) {
                write(fixture, store);
                if (start.equals("after a kill")) {
                    fixture = fixture.killedCopy(dir.resolve("earlier"));
                }
            }
        }
        if (start.equals("without logs")) {
            for (Path log : fixture.database(".log")) {
                Files.delete(log);
            }
        }
        Fixture running = fixture;
        try (RocksStore store =
                start.equals("new") ? running.create() : Fixture.store(running.reopen())) {
            write(running, store);
            for (int i = 0; i < flushes; i++) {
                store.engine().emptyMemtables();
                write(running, store);
            }
            Patience.await().until(() -> journal || running.database(".log").size() == 1);
            return running.killedCopy(dir.resolve("killed"));
        }
    }

    private static Path manifest(Fixture fixture) throws IOException {
        Path database = fixture.config.dir().resolve("db");
        return database.resolve(Files.readString(database.resolve("CURRENT")).strip());
    }

    @Tag("slow")
    @ParameterizedTest
    @CsvSource({
        "false, new, 2",
        "false, after a stop, 0",
        "false, after a kill, 2",
        "true, after a kill, 1"
    })
    void noEntryIsLostUnnoticed(boolean journal, String start, int flushes) throws Exception {
        Fixture killed = killed(journal, start, flushes);
        byte[] whole = Files.readAllBytes(manifest(killed));
        ByteBuffer entries = ByteBuffer.wrap(whole).order(ByteOrder.LITTLE_ENDIAN);
        SoftAssertions all = new SoftAssertions();
        for (int at = 0; at < whole.length; at += LogTail.HEADER + entries.getShort(at + 4)) {
            byte[] flipped = whole.clone();
            flipped[at] ^= 1;
            for (byte[] damaged : List.of(flipped, Arrays.copyOf(whole, at))) {
                Fixture copy = killed.killedCopy(dir.resolve(at + "-" + damaged.length));
                Files.write(manifest(copy), damaged);
                StoreOpening opening = copy.reopen();
                if (!(opening instanceof StoreOpening.Damaged)) {
                    try (Store store = Fixture.store(opening)) {
                        all.assertThat(lost(store)).as("at %d of %d", at, damaged.length).isEmpty();
                    }
                }
            }
        }
        all.assertAll();
        try (Store store = Fixture.store(killed.reopen())) {
            assertThat(lost(store)).isEmpty();
        }
    }

    /** Tools that copy a stopped store may leave out its empty write-ahead log. */
    @Test
    void anOpeningWithNothingToRecoverIsNoDamage() throws Exception {
        try (Store store = Fixture.store(killed(false, "without logs", 0).reopen())) {
            assertThat(lost(store)).isEmpty();
        }
    }
}
