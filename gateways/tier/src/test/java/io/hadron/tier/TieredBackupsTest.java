package io.hadron.tier;

import static io.hadron.server.fixture.InProcessBroker.PATIENCE;
import static io.hadron.server.fixture.InProcessBroker.unchecked;
import static io.hadron.server.fixture.InProcessBroker.until;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.hadron.objectstore.DirectoryStore;
import io.hadron.operations.Figures;
import io.hadron.operations.OperationFailure;
import io.hadron.operations.backup.restore.Restore;
import io.hadron.operations.backup.restore.RestoreOptions;
import io.hadron.operations.backup.run.BackupPlan;
import io.hadron.operations.backup.run.BackupRun;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Backups read through the tier, and restores fill it. */
@Tag("slow")
class TieredBackupsTest {
    private static final int RECORDS = 20;

    @TempDir private Path folder;
    private final TieredCluster cluster = TieredCluster.shared();
    private final CopySite tiered = CopySite.of(cluster);
    private final CopySite plain = CopySite.withoutTier();

    @AfterEach
    void heal() {
        cluster.bucket.heal();
    }

    private void backUp() {
        var plan = new BackupPlan(List.of("default/b-saved"), BackupPlan.FULL_EVERY, null);
        unchecked(() -> {
            try (var run =
                    new BackupRun(
                            tiered,
                            () -> new DirectoryStore(folder),
                            plan,
                            InstantSource.system())) {
                run.once(_ -> {});
            }
            return null;
        });
    }

    private void restore(CopySite site, boolean noTier) {
        try (var store = new DirectoryStore(folder)) {
            Restore.run(
                    site,
                    store,
                    new RestoreOptions(
                            null,
                            List.of("default/b-saved"),
                            "default/b-restored",
                            null,
                            false,
                            false,
                            null,
                            noTier,
                            false));
        }
    }

    /** Runs a command in an outage until it says so, and then lets it finish. */
    private void throughOutage(Runnable command, String notice, Runnable meanwhile)
            throws Exception {
        cluster.bucket.outage(true);
        var done = CompletableFuture.runAsync(command, Thread::startVirtualThread);
        until(() -> done.isDone() || tiered.hasSaid(notice));
        assertThat(done).isNotDone();
        meanwhile.run();
        cluster.bucket.heal();
        done.get(PATIENCE.toSeconds(), TimeUnit.SECONDS);
    }

    @Test
    void aTieredStreamComesBackWithOrWithoutATier() throws Exception {
        cluster.apply("Stream", "b-saved", "retention: {time: 1d, local: {time: 1s, size: 1MiB}}");
        tiered.publish("b-saved", 0, RECORDS, 200_000);
        tiered.admin().trim("b-saved", 0, 2);
        tiered.awaitOnlyInTier("b-saved");
        throughOutage(this::backUp, "waits for the tier", () -> {});
        tiered.publish("b-saved", RECORDS, RECORDS + 1, 200_000);
        tiered.awaitOnlyInTier("b-saved");
        backUp();
        assertThat(tiered.said())
                .anyMatch(line -> line.contains("each full point downloads everything"))
                .noneMatch(line -> line.contains("anew") || line.contains("lost"));
        List<String> saved = tiered.read("b-saved", RECORDS);

        assertThatThrownBy(() -> restore(plain, false))
                .isInstanceOfSatisfying(
                        OperationFailure.class,
                        refusal -> assertThat(refusal.advice()).contains("--no-tier"));
        try (var full =
                new TieredCluster(1, "storage.fullBelow=1000TiB", "storage.lowBelow=1000TiB")) {
            assertThatThrownBy(() -> restore(CopySite.of(full), false))
                    .hasMessageContaining("needs about " + Figures.size(1 << 20));
        }
        restore(plain, true);
        assertThat(plain.read("b-restored", RECORDS)).isEqualTo(saved);

        throughOutage(
                () -> restore(tiered, false),
                "waits for the uploads",
                () -> assertThat(tiered.local("b-restored").bytes()).isLessThan(3 << 20));
        until(() -> tiered.local("b-restored").bytes() < 200_000);
        assertThat(tiered.read("b-restored", RECORDS)).isEqualTo(saved);
    }
}
