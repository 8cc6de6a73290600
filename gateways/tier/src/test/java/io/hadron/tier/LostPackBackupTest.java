package io.hadron.tier;

import static io.hadron.server.fixture.InProcessBroker.patiently;
import static org.assertj.core.api.Assertions.assertThat;

import io.hadron.objectstore.DirectoryStore;
import io.hadron.operations.backup.format.BackupPoint;
import io.hadron.operations.backup.inspect.Inspection;
import io.hadron.operations.backup.restore.Restore;
import io.hadron.operations.backup.restore.RestoreOptions;
import io.hadron.operations.backup.run.BackupPlan;
import io.hadron.operations.backup.run.BackupRun;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A lost pack costs a backup only its own records, and every command says so. */
@Tag("slow")
class LostPackBackupTest {
    private static final String HOLE = "the damaged offsets";

    @AutoClose private final TieredCluster cluster = new TieredCluster(1);
    private final CopySite site = CopySite.of(cluster);
    @TempDir private Path folder;
    private Duration clockAhead = Duration.ZERO;

    /** Returns the shortfalls of the point. A full point comes when the others have expired. */
    private List<String> backUp(boolean full) throws InterruptedException {
        clockAhead = clockAhead.plusHours(full ? 10 : 0).plusSeconds(1);
        var plan = new BackupPlan(List.of(), Duration.ofHours(5), Duration.ofHours(1));
        List<String> lacked = new ArrayList<>();
        try (var run =
                new BackupRun(
                        site,
                        () -> new DirectoryStore(folder),
                        plan,
                        () -> Instant.now().plus(clockAhead))) {
            run.once(point -> lacked.addAll(point.coverage().shortfalls()));
        }
        return lacked;
    }

    private List<Long> points() {
        try (var store = new DirectoryStore(folder)) {
            return Inspection.list(store, _ -> {}).json().stream().map(BackupPoint::point).toList();
        }
    }

    private List<String> restore(String stream, String as) {
        var options =
                new RestoreOptions(
                        null,
                        List.of("default/" + stream),
                        "default/" + as,
                        null,
                        false,
                        false,
                        null,
                        true,
                        false);
        try (var store = new DirectoryStore(folder)) {
            return Restore.run(site, store, options).warnings();
        }
    }

    @ParameterizedTest
    @CsvSource({"spaced, 0", "dense, 1", "spaced, 2"})
    void theRestIsSavedAndTheLastCopyStays(String offsets, int lost) throws Exception {
        cluster.apply("Stream", "invoices", "");
        site.publish("invoices", 0, 1, 100);
        cluster.apply(
                "Stream", "clicks", "offsets: " + offsets + ", retention: {local: {time: 1s}}");
        List<Path> packs = new ArrayList<>();
        for (int id = 0; id < 3; id++) {
            site.publish("clicks", id, id + 1, 100);
            site.awaitOnlyInTier("clicks");
            packs.add(cluster.packs().getLast());
        }
        List<String> all = site.read("clicks", 3);
        assertThat(backUp(true)).isEmpty();
        byte[] pack = Files.readAllBytes(packs.get(lost));
        Files.delete(packs.get(lost));
        cluster.restart(1); // empties the cache

        assertThat(backUp(true)).singleElement().asString().contains(HOLE, "default/clicks/0");
        assertThat(backUp(true)).singleElement().asString().contains(HOLE);
        assertThat(backUp(false)).singleElement().asString().contains(HOLE);
        assertThat(points()).containsExactly(1L, 3L, 4L);
        try (var store = new DirectoryStore(folder)) {
            var verified = Inspection.verify(store, null, _ -> {});
            assertThat(verified.json().incomplete()).isEqualTo(2);
            assertThat(verified.notes()).anyMatch(note -> note.contains(HOLE));
        }
        assertThat(restore("invoices", "bills")).noneMatch(line -> line.contains(HOLE));
        assertThat(site.read("bills", 1)).hasSize(1);
        assertThat(restore("clicks", "holed")).anyMatch(line -> line.contains(HOLE));
        assertThat(site.read("holed", 2)).hasSize(2).isSubsetOf(all).doesNotContain(all.get(lost));

        Files.write(packs.get(lost), pack);
        patiently().until(() -> backUp(false).isEmpty());
        assertThat(points()).doesNotContain(1L);
        try (var store = new DirectoryStore(folder)) {
            assertThat(Inspection.verify(store, null, _ -> {}).failure()).isNull();
        }
        assertThat(restore("clicks", "whole")).noneMatch(line -> line.contains("lacks"));
        assertThat(site.read("whole", 3)).isEqualTo(all);
    }
}
