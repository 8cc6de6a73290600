package io.hadron.operations.backup.run;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.hadron.objectstore.DirectoryStore;
import io.hadron.objectstore.Minio;
import io.hadron.objectstore.ObjectStore;
import io.hadron.operations.OperationFailure;
import io.hadron.operations.backup.format.Catalog;
import io.hadron.operations.backup.format.Chain;
import io.hadron.operations.backup.format.Manifest;
import io.hadron.operations.backup.inspect.Inspection;
import io.hadron.operations.backup.restore.Restore;
import io.hadron.operations.backup.restore.RestoreOptions;
import java.io.File;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

@Timeout(300)
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Tag("slow")
class BackupChainsTest {
    private SourceNode node;

    @BeforeAll
    void start(@TempDir Path data) throws Exception {
        node = new SourceNode(data);
    }

    @AfterAll
    void stop() {
        node.close();
    }

    @Test
    void aRunMayDieAtEveryChangeOfTheDestination() throws Exception {
        BackupRig rig = new BackupRig(node.client, "killed", "");
        rig.plan = new BackupPlan(rig.plan.streams(), Duration.ofHours(1), Duration.ofHours(1));
        rig.publish("a");
        rig.point();
        for (int changes = 0; ; changes++) {
            AtomicInteger left = new AtomicInteger(changes);
            rig.clockAhead = rig.clockAhead.plusHours(2);
            try {
                rig.point(
                        new WatchedStore(
                                rig.store,
                                _ -> {
                                    if (left.getAndDecrement() <= 0) {
                                        throw new IOException("killed");
                                    }
                                }));
                assertThat(changes).as("the steps of writing and of deleting").isGreaterThan(6);
                return;
            } catch (OperationFailure e) {
                assertThat(e).hasMessage("killed");
            }
            assertThat(Inspection.verify(rig.store, null, rig::say).json().ok()).isTrue();
            assertThat(rig.keys(rig.point())).containsExactly("a");
            Chain only = Catalog.read(rig.store).chains().getLast();
            assertThat(rig.store.files).hasSize(2 * (int) (only.last() - only.first() + 1));
        }
    }

    @Test
    void damageAndAClockSetBackBeginNewChains() throws Exception {
        BackupRig rig = new BackupRig(node.client, "damaged", "");
        rig.publish("a");
        String pack = rig.point().packs().getFirst().file();
        rig.point();
        rig.store.files.remove(pack);
        assertThat(rig.keys(rig.point())).containsExactly("a");
        assertThat(rig.said).anyMatch(line -> line.contains(pack + " is missing"));
        rig.clockAhead = Duration.ofDays(-1);
        assertThat(rig.point().full()).isTrue();
        assertThat(rig.point().full()).isFalse();
    }

    @Test
    void aRunFindsAFlippedBitInASmallChain() throws Exception {
        BackupRig rig = new BackupRig(node.client, "flipped", "");
        rig.publish("a");
        rig.store.bytes(rig.point().packs().getFirst().file())[20] ^= 1;
        rig.publish("b");

        assertThat(rig.keys(rig.point())).containsExactly("a", "b");
    }

    @Test
    void aChainEndsOnceVerifyHasFoundDamageInIt() throws Exception {
        BackupRig rig = new BackupRig(node.client, "marked", "");
        rig.plan = new BackupPlan(rig.plan.streams(), Duration.ofDays(7), Duration.ofHours(1));
        rig.publish("a");
        byte[] pack = rig.store.bytes(rig.point().packs().getFirst().file());
        pack[20] ^= 1;
        ObjectStore readOnly =
                new WatchedStore(
                        rig.store,
                        _ -> {
                            throw new IOException("read-only");
                        });
        assertThat(Inspection.verify(readOnly, null, rig::say).json().ok()).isFalse();
        assertThat(rig.said).anyMatch(line -> line.contains("--full-every"));
        assertThat(Inspection.verify(rig.store, null, rig::say).json().ok()).isFalse();
        pack[20] ^= 1; // as if it lay outside the run's sample

        rig.clockAhead = Duration.ofHours(2);
        assertThat(rig.point().full()).isTrue();
        assertThat(rig.store.files).as("the mark goes with its chain").hasSize(2);
        assertThat(rig.point().full()).isFalse();
    }

    @Test
    void aScheduleOutlastsAFullDiskAndEndsAtAnInterrupt() {
        BackupRig rig = new BackupRig(node.client, "repeated", "");
        List<String> events = new ArrayList<>();
        ObjectStore filling =
                new WatchedStore(
                        rig.store,
                        file -> {
                            if (events.size() == 1 && file.endsWith(".pack")) {
                                throw new IOException("full");
                            }
                        });
        Consumer<Manifest> made =
                point -> {
                    events.add("point " + point.point());
                    if (point.point() == 2) {
                        Thread.currentThread().interrupt();
                    }
                };
        try (BackupRun run = rig.run(filling)) {
            assertThatThrownBy(() ->
                            run.every(
                                    Duration.ofMillis(1),
                                    made,
                                    failure -> events.add(String.valueOf(failure.getMessage()))))
                    .isInstanceOf(InterruptedException.class);
        }
        assertThat(events).containsExactly("point 1", "full", "point 2");
        assertThat(rig.store.files).hasSize(4);
    }

    @Test
    void aShorterKeepFreesAFullDisk() throws Exception {
        BackupRig rig = new BackupRig(node.client, "filled", "");
        String oldest = rig.point().file();
        rig.clockAhead = Duration.ofDays(8);
        rig.point();
        rig.plan = new BackupPlan(rig.plan.streams(), BackupPlan.FULL_EVERY, Duration.ofHours(1));
        ObjectStore full =
                new WatchedStore(
                        rig.store,
                        file -> {
                            if (file.contains("0003-") && rig.store.files.containsKey(oldest)) {
                                throw new IOException("full");
                            }
                        });
        assertThat(rig.point(full).point()).isEqualTo(3);
    }

    @Test
    void aScheduleWaitsForItsUnmountedDisk(@TempDir Path folder) {
        BackupRig rig = new BackupRig(node.client, "unmounted", "");
        File disk = folder.resolve("disk").toFile();
        File away = folder.resolve("away").toFile();
        List<Long> points = new ArrayList<>();
        Consumer<Manifest> made =
                point -> {
                    points.add(point.point());
                    if (points.size() == 1) {
                        assertThat(disk.renameTo(away)).isTrue();
                    } else {
                        Thread.currentThread().interrupt();
                    }
                };
        Consumer<RuntimeException> failed =
                failure -> {
                    if (String.valueOf(failure.getMessage())
                            .contains("points of this run are gone")) {
                        assertThat(away.renameTo(disk)).isTrue();
                    }
                };
        try (var run =
                new BackupRun(
                        rig, () -> new DirectoryStore(disk.toPath()), rig.plan, Instant::now)) {
            assertThatThrownBy(() -> run.every(Duration.ofMillis(1), made, failed))
                    .isInstanceOf(InterruptedException.class);
        }
        assertThat(points).containsExactly(1L, 2L);
    }

    @Test
    void aDestinationStaysSmallEnoughToBeListed() {
        List<String> said = new ArrayList<>();
        EarlierPoints.checkRoom(299_999, said::add);
        EarlierPoints.checkRoom(300_000, said::add);
        assertThat(said).hasSize(1);
        assertThatThrownBy(() -> EarlierPoints.checkRoom(400_000, said::add))
                .hasMessageContaining("takes no point");
    }

    @Test
    void aChainInS3IsVerifiedAndRestored(@TempDir Path folder) throws Exception {
        try (Minio minio = new Minio(folder);
                ObjectStore bucket = minio.open("s3://bucket/main")) {
            BackupRig rig = new BackupRig(node.client, "remote", "");
            rig.plan = new BackupPlan(rig.plan.streams(), Duration.ofHours(1), Duration.ofHours(1));
            for (String key : List.of("a", "b", "c")) {
                rig.publish(key);
                rig.point(minio.open("s3://bucket/main"));
                rig.clockAhead = Duration.ofHours(2);
            }
            assertThat(Catalog.read(bucket).chains()).containsExactly(new Chain(2, 3));
            assertThat(Inspection.verify(bucket, null, rig::say).json().ok()).isTrue();
            rig.admin().delete(List.of(rig.ref()), true);
            Restore.run(
                    rig, bucket, new RestoreOptions(null, rig.plan.streams(), null, null, false));
            assertThat(rig.keys(rig.point())).containsExactly("a", "b", "c");
        }
    }
}
