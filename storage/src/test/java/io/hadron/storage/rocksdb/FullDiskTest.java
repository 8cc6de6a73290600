package io.hadron.storage.rocksdb;

import static org.assertj.core.api.Assertions.assertThat;

import io.hadron.fixtures.disk.DiskAssumptions;
import io.hadron.fixtures.disk.SmallDisk;
import io.hadron.fixtures.time.Patience;
import io.hadron.storage.Batches;
import io.hadron.storage.OpenRequest;
import io.hadron.storage.RetentionPolicy;
import io.hadron.storage.SpaceState;
import io.hadron.storage.StorageSpace;
import io.hadron.storage.Store;
import io.hadron.storage.StoreClosedException;
import io.hadron.storage.StoreObserver;
import io.hadron.storage.StoreOp;
import io.hadron.storage.StoreOpening;
import io.hadron.storage.StoreWrite;
import io.hadron.storage.journal.PayloadPolicy;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Random;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicLong;
import org.awaitility.Awaitility;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A real file system of 96 MiB that runs full. */
class FullDiskTest {
    @TempDir Path dir;

    private final List<SpaceState> spaces = new CopyOnWriteArrayList<>();
    private SmallDisk disk;
    private Fixture fixture;

    @AfterEach
    void unmount() {
        if (disk != null) {
            disk.close();
        }
    }

    @BeforeEach
    void mountSmallDisk() throws Exception {
        disk = DiskAssumptions.smallDisk(dir.resolve("small"), 96);
        fixture = new Fixture(disk.root().resolve("data"));
        fixture.config = fixture.config.withWriteOnce(false);
        fixture.payloads = payloads();
    }

    @Nullable PayloadPolicy payloads() {
        return null;
    }

    private RocksStore open(StorageSpace space) {
        fixture.config = fixture.config.withSpace(space);
        StoreObserver observer =
                new StoreObserver() {
                    @Override
                    public void spaceChanged(SpaceState now, long freeBytes) {
                        spaces.add(now);
                    }
                };
        return Fixture.store(fixture.open(OpenRequest.create(Fixture.CLUSTER, 1), observer));
    }

    @Test
    void waterMarksComeBeforeTheFullDiskAndRetentionMakesRoom() throws Exception {
        var marks =
                new StorageSpace(
                        4 * Fixture.MIB, 30 * Fixture.MIB, 45 * Fixture.MIB, Duration.ofMillis(10));
        try (RocksStore store = open(marks)) {
            while (store.health().space() != SpaceState.FULL) {
                fixture.append(store, 1, 1, 100_000);
                // The appends must not pass a mark before the store's timer has seen it.
                Patience.await()
                        .pollInSameThread()
                        .pollDelay(Duration.ZERO)
                        .until(() ->
                                store.health().space()
                                        == marks.stateFor(disk.root().toFile().getUsableSpace()));
            }
            Patience.await()
                    .untilAsserted(
                            // A log that was written out may make room for a moment.
                            () ->
                                    assertThat(spaces)
                                            .startsWith(SpaceState.LOW)
                                            .containsSubsequence(SpaceState.LOW, SpaceState.FULL));
            store.releaseReserve();
            long end = store.bounds(1).end();
            long keep = store.retentionOffset(1, RetentionPolicy.bySize(5 * Fixture.MIB), end);
            fixture.write(store, new StoreOp.TrimPrefix(1, keep));
            Awaitility.await()
                    .atMost(Duration.ofSeconds(30))
                    .until(() -> store.health().writable());
            fixture.append(store, 1, 5, 100_000);
            assertThat(fixture.faults).isEmpty();
            assertThat(Fixture.problems(store, 1)).isEmpty();
        }
    }

    @Test
    @Tag("slow")
    void aFullDiskIsFatalAndLosesNothingThatWasAcknowledged() throws Exception {
        AtomicLong acked = new AtomicLong();
        try (RocksStore store =
                open(new StorageSpace(16 * Fixture.MIB, 0, 0, Duration.ofMillis(10)))) {
            Path ballast = fixture.config.dir().resolve("ballast");
            Patience.await()
                    .until(() -> Files.exists(ballast) && Files.size(ballast) == 16 * Fixture.MIB);
            Random random = new Random(1);
            long end = 0;
            try {
                while (fixture.faults.isEmpty()) {
                    long offset = end++;
                    StoreOp op = Batches.append(1, offset, 1, 100_000, random);
                    store.submit(new StoreWrite(List.of(op), () -> acked.set(offset + 1)));
                    Patience.await()
                            .pollDelay(Duration.ZERO)
                            .pollInterval(Duration.ofMillis(1))
                            .until(() -> acked.get() > offset || !fixture.faults.isEmpty());
                }
            } catch (StoreClosedException e) {
                // The store refuses writes before it calls the handler.
                Patience.await().until(() -> !fixture.faults.isEmpty());
            }
            assertThat(fixture.faults).hasSize(1);
            assertThat(acked.get()).isGreaterThan(100);
        }
        // The reserve makes the recovery possible that the full disk would refuse.
        fixture.config =
                fixture.config.withSpace(
                        new StorageSpace(
                                0, 8 * Fixture.MIB, 8 * Fixture.MIB, Duration.ofMillis(10)));
        fixture.faults.clear();
        StoreOpening opening = fixture.reopen();
        try (Store store = Fixture.store(opening)) {
            assertThat(opening).isInstanceOf(StoreOpening.ProcessCrash.class);
            assertThat(store.bounds(1).end()).isGreaterThanOrEqualTo(acked.get());
            assertThat(Fixture.problems(store, 1)).isEmpty();
        }
    }
}
