package io.hadron.storage.rocksdb;

import static org.assertj.core.api.Assertions.assertThat;

import io.hadron.storage.Batches;
import io.hadron.storage.OpenRequest;
import io.hadron.storage.StorageConfig;
import io.hadron.storage.Store;
import io.hadron.storage.StoreObserver;
import io.hadron.storage.StoreOp;
import io.hadron.storage.StoreOpening;
import io.hadron.storage.SyncMode;
import io.hadron.storage.journal.PayloadPolicy;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.Map;
import java.util.Random;
import java.util.SplittableRandom;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** After a power cut, each page that was written since the last sync is old or new, at random. */
class PowerCutImagesTest {
    private static final int SEEDS = Integer.getInteger("hadron.cuts.seeds", 6);
    private static final int PAGE = 4096;
    private static final int SYNCED = 10;
    private static final int LOGS = 2;

    @TempDir Path dir;

    private static StoreOp.Append batch(long log, long offset) {
        Random random = new Random(new SplittableRandom(offset * LOGS + log).nextLong());
        // The larger batches of the second log go to payload files.
        int size = 3000 + random.nextInt(log == 1 ? 6000 : 12_000);
        return Batches.append(log, offset, 1, size, random);
    }

    private static void append(Fixture fixture, Store store, int writes) throws Exception {
        for (int i = 0; i < writes; i++) {
            long offset = store.bounds(1).end();
            fixture.write(store, batch(1, offset), batch(2, offset));
        }
    }

    @ParameterizedTest
    @EnumSource
    void theStoreOpensAsAPrefixWithAllSyncedWrites(SyncMode mode) throws Exception {
        Fixture running = Fixture.withoutJournal(dir.resolve("data"));
        StorageConfig c = running.config;
        running.config =
                new StorageConfig(
                        c.dir(),
                        mode,
                        Duration.ofMinutes(1),
                        c.memory(),
                        c.limits(),
                        c.space(),
                        true);
        running.payloads = new PayloadPolicy(0, 10_000, Fixture.MIB);
        // With a sync for each commit, only one commit is ever unsynced.
        int unsynced = mode == SyncMode.ALWAYS ? 1 : 12;
        Fixture before;
        Fixture after;
        try (RocksStore store = running.create()) {
            append(running, store, SYNCED);
            store.engine().db().flushWal(true);
            store.testify();
            before = running.killedCopy(dir.resolve("before"));
            append(running, store, unsynced);
            store.testify();
            after = running.killedCopy(dir.resolve("after"));
        }
        assertThat(after.liveLog().getFileName()).isEqualTo(before.liveLog().getFileName());
        for (int seed = 0; seed < SEEDS; seed++) {
            SplittableRandom random = new SplittableRandom(seed);
            Fixture image = after.killedCopy(dir.resolve("image-" + seed));
            mix(before.liveLog(), image.liveLog(), random);
            // In mode always, the witness names a commit only after its sync.
            if (mode == SyncMode.ALWAYS || random.nextBoolean()) {
                Files.write(witness(image), Files.readAllBytes(witness(before)));
            }
            judge(image, SYNCED + unsynced, mode + ", seed " + seed);
        }
    }

    private static Path witness(Fixture fixture) {
        return fixture.config.dir().resolve("witness");
    }

    /** Takes back random pages of a file, and perhaps a part of its growth. */
    private static void mix(Path synced, Path file, SplittableRandom random) throws Exception {
        byte[] bytes = Files.readAllBytes(file);
        byte[] old = Arrays.copyOf(Files.readAllBytes(synced), bytes.length);
        double lost = random.nextDouble(0.6);
        for (int at = 0; at < bytes.length; at += PAGE) {
            if (random.nextDouble() < lost) {
                System.arraycopy(old, at, bytes, at, Math.min(PAGE, bytes.length - at));
            }
        }
        int least = (int) Files.size(synced);
        int length = random.nextBoolean() ? bytes.length : random.nextInt(least, bytes.length + 1);
        Files.write(file, Arrays.copyOf(bytes, length));
    }

    private static void judge(Fixture image, long written, String cut) throws Exception {
        StoreOpening opening =
                image.opener(OpenRequest.existing(Fixture.CLUSTER, 1), "another-boot")
                        .open(image.faults::add, StoreObserver.NONE);
        assertThat(opening).as(cut).isInstanceOf(StoreOpening.MachineCrash.class);
        try (Store store = Fixture.store(opening)) {
            long end = store.bounds(1).end();
            assertThat(end).as(cut).isBetween((long) SYNCED, written);
            append(image, store, 1);
            for (long log = 1; log <= LOGS; log++) {
                Map<Long, ByteBuffer> read = Fixture.readable(store, log);
                assertThat(read).as(cut).hasSize((int) end + 1);
                for (long offset = 0; offset <= end; offset++) {
                    assertThat(read.get(offset)).as(cut).isEqualTo(batch(log, offset).batch());
                }
            }
        }
        assertThat(image.faults).as(cut).isEmpty();
    }
}
