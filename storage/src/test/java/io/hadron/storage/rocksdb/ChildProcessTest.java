package io.hadron.storage.rocksdb;

import static org.assertj.core.api.Assertions.assertThat;

import io.hadron.fixtures.disk.DiskAssumptions;
import io.hadron.storage.Store;
import io.hadron.storage.StoreOpening;
import io.hadron.storage.SyncMode;
import java.io.BufferedReader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Stores in processes whose disk fails. */
class ChildProcessTest {
    @TempDir Path dir;

    @ParameterizedTest
    @CsvSource({"ALWAYS, false", "OS, true"})
    void aFailedSyncIsFatalAndNothingCompletesAfterIt(SyncMode mode, boolean pointing)
            throws Exception {
        failSync(mode, pointing, true);
    }

    @ParameterizedTest
    @CsvSource({"ALWAYS, false", "OS, true"})
    @Tag("slow")
    void aFailedSyncIsFatalWithoutAJournal(SyncMode mode, boolean pointing) throws Exception {
        failSync(mode, pointing, false);
    }

    private void failSync(SyncMode mode, boolean pointing, boolean journal) throws Exception {
        Path flag = dir.resolve("fail-now");
        Path data = dir.resolve("data");
        Map<String, String> environment = ChildProcess.environment(pointing, journal);
        environment.putAll(DiskAssumptions.syncFault(flag).environment());
        if (pointing) {
            // Only these: if they were not forced, all would be well.
            environment.put("FAIL_SYNC_PATH", "/payloads/");
        }
        Process child =
                ChildProcess.start(
                        dir,
                        environment,
                        "failing-sync",
                        data.toString(),
                        mode.name(),
                        flag.toString());
        List<String> lines;
        try (BufferedReader reader = child.inputReader(StandardCharsets.UTF_8)) {
            lines =
                    reader.lines()
                            .filter(l -> !l.contains("ERROR") && !l.startsWith("\tat"))
                            .toList();
        }
        assertThat(child.waitFor()).as(() -> ChildProcess.stderr(dir)).isEqualTo(70);
        assertThat(lines)
                .contains(
                        "acked 20",
                        "refused",
                        "completed false",
                        "faults 1 in write",
                        "writable false");
        Fixture fixture = new Fixture(data);
        fixture.config = fixture.config.withSync(mode);
        StoreOpening opening = fixture.reopen();
        assertThat(opening).isInstanceOf(StoreOpening.ProcessCrash.class);
        try (Store store = Fixture.store(opening)) {
            // The write that failed may be there or not; those before it must be.
            assertThat(store.bounds(1).end()).isBetween(20L, 21L);
            assertThat(Fixture.problems(store, 1)).isEmpty();
        }
    }

    /** Or a power cut takes the directory of payload files with all that is in it. */
    @Test
    @Tag("slow")
    void nothingIsAcknowledgedBeforeTheDirectoryOfPayloadsIsOnTheDisk() throws Exception {
        Path flag = dir.resolve("fail-now");
        Path data = dir.resolve("data");
        Map<String, String> environment = ChildProcess.environment(true, false);
        environment.putAll(DiskAssumptions.syncFault(flag).environment());
        environment.put("FAIL_SYNC_END", data.toString());
        Process child =
                ChildProcess.start(
                        dir,
                        environment,
                        "first-payload",
                        data.toString(),
                        "ALWAYS",
                        flag.toString());
        try (BufferedReader reader = child.inputReader(StandardCharsets.UTF_8)) {
            assertThat(reader.lines()).as(() -> ChildProcess.stderr(dir)).contains("acked false");
        }
        assertThat(child.waitFor()).isEqualTo(70);
    }
}
