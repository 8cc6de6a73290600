package io.hadron.storage.rocksdb;

import static org.assertj.core.api.Assertions.assertThat;

import io.hadron.storage.LogBounds;
import io.hadron.storage.ReadOutcome;
import io.hadron.storage.Store;
import io.hadron.storage.StoreOpening;
import io.hadron.storage.SyncMode;
import java.io.BufferedReader;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * A store that is killed while it gives the room of trimmed batches back: while it writes anew what
 * little is wanted of old files, and deletes these.
 */
@Tag("slow")
class KilledReclaimTest {
    /** A sweep frees about thirty payload files, one after the other. */
    private static final int MOST_FREED = 40;

    @TempDir Path dir;

    /** The greatest offset that was told, by word and group. */
    private final Map<String, Long> told = new HashMap<>();

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void itKeepsWhatIsNotTrimmed(boolean pointing) throws Exception {
        killAndCheck(2, pointing);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    @Tag("campaign")
    void itKeepsWhatIsNotTrimmedThroughMoreKills(boolean pointing) throws Exception {
        killAndCheck(4, pointing);
    }

    private void killAndCheck(int rounds, boolean pointing) throws Exception {
        long seed = System.nanoTime();
        Random random = new Random(seed);
        Path data = dir.resolve("data");
        for (int round = 0; round < rounds; round++) {
            int freed = 1 + random.nextInt(pointing ? MOST_FREED : 3);
            killWhenItHasFreed(freed, data, pointing);
            check(data, "seed " + seed + " round " + round + ", killed after " + freed + " files");
        }
    }

    private void killWhenItHasFreed(int freed, Path data, boolean pointing) throws Exception {
        Process child =
                ChildProcess.start(
                        dir,
                        pointing ? ChildProcess.POINTING : Map.of(),
                        "trimmed-load",
                        data.toString(),
                        SyncMode.ALWAYS.name());
        boolean killed = false;
        Set<Path> seen = new HashSet<>();
        try (BufferedReader lines = child.inputReader(StandardCharsets.UTF_8)) {
            for (String line = lines.readLine(); line != null; line = lines.readLine()) {
                String[] words = line.split(" ");
                // Of the last line the end may be missing: then it says less than was told.
                if (words.length == 3) {
                    told.merge(words[0] + " " + words[1], Long.valueOf(words[2]), Math::max);
                }
                if (!killed) {
                    Set<Path> there = batchFiles(data, pointing);
                    seen.addAll(there);
                    killed = seen.size() - there.size() >= freed;
                    if (killed) {
                        // Not the process itself: that would throw away what it has said.
                        child.toHandle().destroyForcibly();
                    }
                }
            }
        }
        assertThat(killed)
                .as(() -> "the store has freed " + freed + " files " + ChildProcess.stderr(dir))
                .isTrue();
        assertThat(child.waitFor(30, TimeUnit.SECONDS)).isTrue();
    }

    private static Set<Path> batchFiles(Path data, boolean pointing) throws IOException {
        String suffix = pointing ? ".payload" : ".blob";
        Set<Path> found = new HashSet<>();
        for (String folder : new String[] {"db", "payloads"}) {
            if (Files.isDirectory(data.resolve(folder))) {
                try (Stream<Path> files = Files.list(data.resolve(folder))) {
                    files.filter(file -> file.toString().endsWith(suffix)).forEach(found::add);
                }
            }
        }
        return found;
    }

    private void check(Path data, String when) throws IOException {
        StoreOpening opening = new Fixture(data).reopen();
        assertThat(opening).as(when).isInstanceOf(StoreOpening.ProcessCrash.class);
        try (Store store = Fixture.store(opening)) {
            for (int group = 0; group < TrimmedLoad.GROUPS; group++) {
                String which = when + ", group " + group;
                LogBounds bounds = store.bounds(group);
                assertThat(bounds.end())
                        .as(which)
                        .isGreaterThanOrEqualTo(told(TrimmedLoad.APPENDED, group));
                assertThat(bounds.lowMark())
                        .as(which)
                        .isBetween(
                                told(TrimmedLoad.TRIMMED, group),
                                told(TrimmedLoad.TRIMMING, group));
                if (bounds.lowMark() > 0) {
                    ByteBuffer room = ByteBuffer.allocate(1 << 20);
                    assertThat(store.read(group, bounds.lowMark() - 1, bounds.end(), room))
                            .as(which)
                            .isEqualTo(new ReadOutcome.BelowLowMark(bounds.lowMark()));
                }
                readAll(store, group, which);
            }
        }
    }

    private long told(String word, int group) {
        return told.getOrDefault(word + " " + group, 0L);
    }

    /** Every batch is there and is the one that was written. */
    private static void readAll(Store store, int group, String which) {
        LogBounds bounds = store.bounds(group);
        ByteBuffer read = ByteBuffer.allocate(1 << 20);
        for (long at = bounds.lowMark(); at < bounds.end(); ) {
            assertThat(store.read(group, at, bounds.end(), read.clear()))
                    .as("%s at %d", which, at)
                    .isInstanceOf(ReadOutcome.Batches.class);
            for (read.flip(); read.hasRemaining(); at++) {
                ByteBuffer written = TrimmedLoad.batch(group, at).batch();
                int size = Math.min(written.remaining(), read.remaining());
                assertThat(read.slice(read.position(), size))
                        .as("%s at %d", which, at)
                        .isEqualTo(written);
                read.position(read.position() + size);
            }
        }
    }
}
