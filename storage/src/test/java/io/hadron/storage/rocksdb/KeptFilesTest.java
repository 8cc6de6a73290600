package io.hadron.storage.rocksdb;

import static org.assertj.core.api.Assertions.assertThat;

import io.hadron.storage.ReadOutcome;
import io.hadron.storage.Store;
import io.hadron.storage.StoreOpening;
import io.hadron.storage.SyncMode;
import io.hadron.storage.journal.PayloadPolicy;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Opening a store destroys neither its data nor the files of other programs. */
@Tag("scaled")
class KeptFilesTest {
    private static final int SEEDS = Integer.getInteger("hadron.damage.seeds", 2);
    private static final int BATCHES = 20;

    @TempDir Path dir;

    private Fixture killed(SyncMode mode, boolean journal) throws Exception {
        Fixture fixture = new Fixture(dir.resolve("data"));
        fixture.journal = journal;
        fixture.config = fixture.config.withSync(mode);
        fixture.payloads = new PayloadPolicy(0, 4000, Fixture.MIB);
        try (RocksStore store = fixture.create()) {
            fixture.append(store, 1, BATCHES / 2, 2000);
        }
        try (RocksStore store = Fixture.store(fixture.reopen())) {
            fixture.append(store, 1, BATCHES / 4, 5000);
            fixture.append(store, 1, BATCHES / 4, 3000);
            store.testify();
            return fixture.killedCopy(dir.resolve("killed"));
        }
    }

    private static Map<Path, Integer> contents(Fixture fixture) throws Exception {
        Map<Path, Integer> found = new TreeMap<>();
        try (Stream<Path> files = Files.walk(fixture.config.dir())) {
            for (Path file : files.filter(Files::isRegularFile).toList()) {
                if (!file.endsWith("lock") && Files.size(file) > 0) {
                    found.put(file, Arrays.hashCode(Files.readAllBytes(file)));
                }
            }
        }
        return found;
    }

    @ParameterizedTest
    @CsvSource({"ALWAYS, true", "INTERVAL, true", "OS, false"})
    void aLostSectorOfAnyFileIsHarmlessOrReported(SyncMode mode, boolean journal) throws Exception {
        Fixture whole = killed(mode, journal);
        Map<Long, ByteBuffer> written;
        try (Store store = Fixture.store(whole.killedCopy(dir.resolve("undamaged")).reopen())) {
            written = Fixture.readable(store, 1);
        }
        assertThat(written).hasSize(BATCHES);
        int images = 0;
        for (int seed = 0; seed < SEEDS; seed++) {
            Random random = new Random(seed * 0x9E3779B97F4A7C15L);
            for (Path original : contents(whole).keySet()) {
                Fixture image = whole.killedCopy(dir.resolve("image-" + images++));
                Path file = image.config.dir().resolve(whole.config.dir().relativize(original));
                byte[] bytes = Files.readAllBytes(file);
                int from = seed == 0 ? 0 : 512 * random.nextInt(Math.ceilDiv(bytes.length, 512));
                int lost = seed == 0 ? 512 : List.of(0, 512, 4096).get(random.nextInt(3));
                if (lost == 0) {
                    from = random.nextInt(bytes.length);
                    bytes[from] ^= (byte) (1 << random.nextInt(8));
                }
                Arrays.fill(bytes, from, Math.min(bytes.length, from + lost), (byte) 0);
                Files.write(file, bytes);
                judge(image, written, "seed " + seed + ", " + file + " at " + from);
            }
        }
    }

    private static void judge(Fixture image, Map<Long, ByteBuffer> written, String damage)
            throws Exception {
        Map<Path, Integer> before = contents(image);
        StoreOpening opening = image.reopen();
        if (!(opening instanceof StoreOpening.Opened opened)) {
            assertThat(contents(image)).as(damage + ": " + opening).isEqualTo(before);
            return;
        }
        try (Store store = opened.store()) {
            boolean amnesia = opening.equals(new StoreOpening.MachineCrash(store, true));
            assertThat(store.bounds(1).end())
                    .as(damage)
                    .isBetween(amnesia ? BATCHES / 2L : BATCHES, (long) BATCHES);
            Map<Long, ByteBuffer> read = Fixture.readable(store, 1);
            List<ReadOutcome> problems = Fixture.problems(store, 1);
            assertThat(written.entrySet()).as(damage).containsAll(read.entrySet());
            assertThat(problems).as(damage).allMatch(ReadOutcome.Corrupt.class::isInstance);
            assertThat(read.size() + problems.size()).as(damage).isEqualTo(store.bounds(1).end());
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aLogThatIsCutIsSetAside(boolean journal) throws Exception {
        Fixture killed = killed(SyncMode.OS, journal);
        Path log = killed.liveLog();
        Fixture.zero(log, 0.8, 512);
        byte[] torn = Files.readAllBytes(log);
        Fixture.store(killed.reopen()).close();
        assertThat(killed.config.dir().resolve("set-aside/1").resolve(log.getFileName()))
                .hasBinaryContent(torn);
    }

    @Test
    void filesOfOtherProgramsStay() throws Exception {
        Fixture killed = killed(SyncMode.ALWAYS, true);
        List<Path> foreign =
                Stream.of(
                                ".DS_Store",
                                "db/foo.log",
                                "db/000012.log.bak",
                                "db/._000004.log",
                                "db/.nfs0001",
                                "payloads/cafe.payload")
                        .map(killed.config.dir()::resolve)
                        .toList();
        for (Path file : foreign) {
            Files.writeString(file, "foreign");
        }
        try (Store store = Fixture.store(killed.reopen())) {
            assertThat(store.bounds(1).end()).isEqualTo(BATCHES);
        }
        assertThat(foreign).allSatisfy(file -> assertThat(file).hasContent("foreign"));
    }
}
