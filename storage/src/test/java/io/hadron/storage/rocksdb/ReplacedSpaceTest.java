package io.hadron.storage.rocksdb;

import static org.assertj.core.api.Assertions.assertThat;

import io.hadron.storage.Batches;
import io.hadron.storage.LogBounds;
import io.hadron.storage.RetentionPolicy;
import io.hadron.storage.StoreOp;
import io.hadron.storage.journal.PayloadPolicy;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Random;
import java.util.stream.IntStream;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Replaced batches give their space back while the low mark stays 0. */
@Tag("slow")
class ReplacedSpaceTest {
    private static final int BATCHES = 120;

    @TempDir Path dir;

    /** Tries blob files, small payload files, and one payload file that is still being written. */
    @ParameterizedTest
    @ValueSource(ints = {0, 2 << 20, 1 << 30})
    void filesShrinkAndTheRestSurvivesAKill(int fileBytes) throws Exception {
        Fixture fixture = new Fixture(dir.resolve("data"));
        fixture.payloads =
                fileBytes == 0
                        ? new PayloadPolicy(Long.MAX_VALUE, Integer.MAX_VALUE, 4 << 20)
                        : Fixture.pointing(fileBytes);
        Random random = new Random(1);
        Fixture killed;
        LogBounds bounds;
        try (RocksStore store = fixture.create()) {
            fixture.append(store, 1, BATCHES, 400_000);
            // One early replacement lets the reclaimer remember the rows of all files.
            replace(fixture, store, List.of(Batches.of(0, 1, 10, 0, random)));
            replace(
                    fixture,
                    store,
                    IntStream.range(0, BATCHES / 20)
                            .mapToObj(i -> Batches.of(20L * i, 19, 10, 0, random))
                            .toList());
            Awaitility.await()
                    .atMost(Duration.ofSeconds(60))
                    .until(() -> store.metrics().diskUsedBytes() < 20 * Fixture.MIB);
            bounds = store.bounds(1);
            assertThat(bounds).isEqualTo(new LogBounds(0, BATCHES, 6 * (400_061 + 71)));
            killed = fixture.killedCopy(dir.resolve("killed"));
        }
        try (RocksStore store = Fixture.store(killed.reopen())) {
            assertThat(store.bounds(1)).isEqualTo(bounds);
            assertThat(Fixture.problems(store, 1)).isEmpty();
        }
        assertThat(fixture.faults).isEmpty();
    }

    @Test
    void aLimitOfSizeCountsTheBytesThatAreLeft() throws Exception {
        Fixture fixture = new Fixture(dir.resolve("data"));
        try (RocksStore store = fixture.create()) {
            fixture.append(store, 1, BATCHES, 939);
            // Ten batches of 1,000 bytes stay, and all others shrink to 71 bytes.
            replace(fixture, store, List.of(Batches.of(10, BATCHES - 10, 10, 0, new Random(1))));
            RetentionPolicy limit = RetentionPolicy.bySize(6_071);
            assertThat(store.retentionOffset(1, limit, BATCHES)).isEqualTo(4);

            fixture.write(store, new StoreOp.TrimPrefix(1, 4));
            assertThat(store.retentionOffset(1, limit, BATCHES)).isEqualTo(4);
            fixture.append(store, 1, 2, 939);
            assertThat(store.retentionOffset(1, limit, BATCHES)).isEqualTo(6);
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aLimitOfSizeWaitsForTheSizeAfterAReplacement(boolean thinned) throws Exception {
        Fixture fixture = new Fixture(dir.resolve("data"));
        try (RocksStore store = fixture.create()) {
            fixture.append(store, 1, BATCHES, 939);
            if (thinned) {
                fixture.write(store, new StoreOp.SetSize(1, 5, 5_000));
            }
            // The writer never publishes to this second view of the log.
            StoredLog log = LogTable.recover(store.engine()).getOrCreate(1);
            LogSearch search = new LogSearch(store.engine());
            RetentionPolicy limit = RetentionPolicy.bySize(110_000);
            assertThat(search.retentionOffset(log, limit, BATCHES)).isEqualTo(10);

            log.replacements.incrementAndGet();
            replace(fixture, store, List.of(Batches.of(10, BATCHES - 10, 10, 0, new Random(1))));

            assertThat(search.retentionOffset(log, limit, BATCHES)).isZero();
        }
    }

    private static void replace(Fixture fixture, RocksStore store, List<ByteBuffer> batches)
            throws InterruptedException {
        fixture.write(store, new StoreOp.Replace(1, batches));
        fixture.write(store, new StoreOp.SetSize(1, BATCHES, store.bounds(1).sizeBytes()));
    }
}
