package io.hadron.storage.rocksdb;

import static org.assertj.core.api.Assertions.assertThat;

import io.hadron.storage.Store;
import io.hadron.storage.StoreOpening;
import io.hadron.storage.SyncMode;
import java.io.BufferedReader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Random;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** Stores in processes that are killed while they write. */
@Tag("slow")
class KilledUnderLoadTest {
    private static final int ROUNDS = Integer.getInteger("hadron.kill.rounds", 1);

    @TempDir Path dir;

    static Stream<Arguments> stores() {
        return Stream.of(
                Arguments.of(SyncMode.ALWAYS, false, true),
                Arguments.of(SyncMode.ALWAYS, true, true),
                Arguments.of(SyncMode.OS, false, true),
                Arguments.of(SyncMode.OS, true, true),
                Arguments.of(SyncMode.ALWAYS, true, false));
    }

    @ParameterizedTest
    @MethodSource("stores")
    void itKeepsEveryAcknowledgedWrite(SyncMode mode, boolean pointing, boolean journal)
            throws Exception {
        killAndCheck(ROUNDS, mode, pointing, journal);
    }

    @ParameterizedTest
    @MethodSource("stores")
    @Tag("campaign")
    void itKeepsThemThroughSeveralKills(SyncMode mode, boolean pointing, boolean journal)
            throws Exception {
        killAndCheck(3, mode, pointing, journal);
    }

    private void killAndCheck(int rounds, SyncMode mode, boolean pointing, boolean journal)
            throws Exception {
        long seed = System.nanoTime();
        Random random = new Random(seed);
        Path data = dir.resolve("data");
        long[] acked = new long[4];
        for (int round = 0; round < rounds; round++) {
            Process child =
                    ChildProcess.start(
                            dir,
                            ChildProcess.environment(pointing, journal),
                            "load",
                            data.toString(),
                            mode.name(),
                            Long.toString(seed + round));
            int linesBeforeKill = 100 + random.nextInt(1500);
            try (BufferedReader lines = child.inputReader(StandardCharsets.UTF_8)) {
                int count = 0;
                for (String line = lines.readLine(); line != null; line = lines.readLine()) {
                    if (++count == linesBeforeKill) {
                        // Not the process itself: that would throw away what it has said.
                        child.toHandle().destroyForcibly();
                    }
                    String[] words = line.split(" ");
                    // The last line may be cut short by the kill; then it says less than was
                    // acknowledged.
                    if (words.length == 2 && !words[1].isEmpty()) {
                        acked[Integer.parseInt(words[0])] = Long.parseLong(words[1]);
                    }
                }
                assertThat(count)
                        .as(() -> ChildProcess.stderr(dir))
                        .isGreaterThanOrEqualTo(linesBeforeKill);
            }
            assertThat(child.waitFor(30, TimeUnit.SECONDS)).isTrue();
            check(data, mode, acked, "seed " + seed + " round " + round);
        }
        try (Stream<Path> left = Files.walk(dir.resolve("tmp"))) {
            assertThat(left.filter(file -> file.toString().endsWith(".so")))
                    .as("native libraries that a killed process leaves behind")
                    .isEmpty();
        }
    }

    private static void check(Path data, SyncMode mode, long[] acked, String when) {
        Fixture fixture = new Fixture(data);
        fixture.config = fixture.config.withSync(mode);
        StoreOpening opening = fixture.reopen();
        assertThat(opening).as(when).isInstanceOf(StoreOpening.ProcessCrash.class);
        try (Store store = Fixture.store(opening)) {
            for (int group = 0; group < acked.length; group++) {
                long end = store.bounds(group).end();
                assertThat(end).as("%s group %d", when, group).isGreaterThanOrEqualTo(acked[group]);
                assertThat(Fixture.problems(store, group)).as(when).isEmpty();
                byte[] state = store.getState(group, new byte[] {7});
                long stateEnd =
                        state == null
                                ? 0
                                : Long.parseLong(new String(state, StandardCharsets.UTF_8));
                assertThat(stateEnd)
                        .as("%s: state and log of %d agree", when, group)
                        .isEqualTo(end);
            }
        }
    }
}
