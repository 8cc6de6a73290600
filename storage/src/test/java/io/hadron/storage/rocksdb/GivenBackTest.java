package io.hadron.storage.rocksdb;

import static org.assertj.core.api.Assertions.assertThat;

import io.hadron.storage.Batches;
import io.hadron.storage.StoreOp;
import io.hadron.storage.StoreWrite;
import io.hadron.storage.SyncMode;
import io.hadron.storage.files.StorePaths;
import io.hadron.storage.journal.PayloadPolicy;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.SplittableRandom;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.FutureTask;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Files of deleted batches go, whatever lies between them, and though nothing is written later. */
@Tag("slow")
class GivenBackTest {
    private static final int IN_FLIGHT = 64;
    private static final int KEPT = 1;

    /** Less than this is not worth the work: see {@link Reclaimer}. */
    private static final long NOT_WORTH_IT = 32 * Fixture.MIB;

    private static final long WORTH_IT = 2 * NOT_WORTH_IT;

    @TempDir Path dir;

    /** Makes bytes several times faster than a plain {@link Random}. */
    private final Random random = Random.from(new SplittableRandom(7));

    private Fixture fixture;

    @BeforeEach
    void prepare() {
        fixture = new Fixture(dir.resolve("data"));
        fixture.config = fixture.config.withSync(SyncMode.OS);
        // No batch is too large for the database itself.
        fixture.payloads = new PayloadPolicy(Long.MAX_VALUE, 0, Fixture.MIB);
    }

    /**
     * Batches of all groups in turn, up to so many bytes; one in a hundred goes to the kept one.
     */
    private void fill(RocksStore store, List<Long> groups, long bytes, int payload)
            throws InterruptedException {
        Semaphore room = new Semaphore(IN_FLIGHT);
        long[] ends = new long[1 + groups.size()];
        for (int i = 0; i < ends.length; i++) {
            ends[i] = store.bounds(i == 0 ? KEPT : groups.get(i - 1)).end();
        }
        long count = bytes / payload;
        for (long n = 0; n < count; n++) {
            int which = n % 100 == 0 ? 0 : 1 + (int) (n % groups.size());
            room.acquire();
            StoreOp batch =
                    Batches.append(
                            which == 0 ? KEPT : groups.get(which - 1),
                            ends[which]++,
                            1,
                            payload,
                            random);
            store.submit(new StoreWrite(List.of(batch), room::release));
        }
        room.acquire(IN_FLIGHT);
    }

    private long used() {
        return new StorePaths(fixture.config.dir()).usedBytes();
    }

    private void awaitUsed(long atMost) {
        Awaitility.await()
                .atMost(Duration.ofMinutes(2))
                .untilAsserted(() -> assertThat(used()).isLessThan(atMost));
    }

    /**
     * @param payload of a batch: in a blob file, or among the keys
     * @param drop the log, or all that is in it
     */
    @ParameterizedTest
    @CsvSource({"8000, true", "8000, false", "900, true", "900, false"})
    void aLogThatLayBetweenThoseOfAnother(int payload, boolean drop) throws Exception {
        try (RocksStore store = fixture.create()) {
            fill(store, List.of(2L), WORTH_IT, payload);
            assertThat(used()).isGreaterThan(WORTH_IT);
            long end = store.bounds(2).end();
            fixture.write(store, drop ? new StoreOp.DropLog(2) : new StoreOp.TrimPrefix(2, end));
            awaitUsed(NOT_WORTH_IT + WORTH_IT / 10);
            assertThat(Fixture.problems(store, KEPT)).isEmpty();
            assertThat(fixture.faults).isEmpty();
        }
    }

    @Test
    void everythingThatThereWas() throws Exception {
        try (RocksStore store = fixture.create()) {
            fill(store, List.of(2L), WORTH_IT, 8000);
            fixture.write(store, new StoreOp.DropLog(2), new StoreOp.DropLog(KEPT));
            awaitUsed(3 * Fixture.MIB);
        }
    }

    @Test
    void manyLogsWithLittleInEach() throws Exception {
        List<Long> groups = new ArrayList<>();
        for (long group = 10; group < 210; group++) {
            groups.add(group);
        }
        try (RocksStore store = fixture.create()) {
            fill(store, groups, 150 * Fixture.MIB, 8000);
            for (long group : groups) {
                fixture.write(store, new StoreOp.TrimPrefix(group, store.bounds(group).end()));
            }
            awaitUsed(3 * NOT_WORTH_IT);
            assertThat(Fixture.problems(store, KEPT)).isEmpty();
        }
    }

    /** The first compaction of the new process runs before the trimmed keys are deleted. */
    @Test
    void aLogThatWasTrimmedJustBeforeAKill() throws Exception {
        Fixture killed;
        try (RocksStore store = fixture.create()) {
            fill(store, List.of(2L), WORTH_IT, 8000);
            // The completion runs on the writer's thread, so the writer deletes nothing meanwhile.
            var copy = new FutureTask<>(() -> fixture.killedCopy(dir.resolve("killed")));
            StoreOp trim = new StoreOp.TrimPrefix(2, store.bounds(2).end());
            store.submit(new StoreWrite(List.of(trim), copy::run));
            killed = copy.get();
        }
        fixture = killed;
        try (RocksStore store = Fixture.store(fixture.reopen())) {
            awaitUsed(NOT_WORTH_IT);
            assertThat(Fixture.problems(store, KEPT)).isEmpty();
        }
    }

    @Test
    void theEndOfALogThatWasCutOff() throws Exception {
        try (RocksStore store = fixture.create()) {
            fill(store, List.of(2L), WORTH_IT, 8000);
            fixture.write(store, new StoreOp.TruncateSuffix(2, 10));
            awaitUsed(NOT_WORTH_IT);
            assertThat(store.bounds(2).end()).isEqualTo(10);
            assertThat(Fixture.problems(store, 2)).isEmpty();
        }
    }

    /** Each process deletes less than is worth the work. */
    @Test
    void littleBeforeEachRestart() throws Exception {
        fixture.create().close();
        for (long group = 10; group < 14; group++) {
            try (RocksStore store = Fixture.store(fixture.reopen())) {
                fill(store, List.of(group), 25 * Fixture.MIB, 8000);
                fixture.write(store, new StoreOp.DropLog(group));
            }
        }
        try (RocksStore store = Fixture.store(fixture.reopen())) {
            awaitUsed(2 * NOT_WORTH_IT);
            assertThat(Fixture.problems(store, KEPT)).isEmpty();
        }
    }

    /** It would go on for the next batches, which never come. */
    @Test
    void thePayloadFileThatIsBeingWritten() throws Exception {
        fixture.payloads = Fixture.pointing(64 * Fixture.MIB);
        try (RocksStore store = fixture.create()) {
            fixture.append(store, KEPT, 1, 1000);
            fixture.append(store, 2, 10, 900_000);
            fixture.write(store, new StoreOp.DropLog(KEPT), new StoreOp.DropLog(2));
            Awaitility.await()
                    .atMost(Duration.ofMinutes(1))
                    .untilAsserted(() -> assertThat(used()).isLessThan(Fixture.MIB));
        }
    }

    /** The batches that keep the files alive belong to a log that every commit appends to. */
    @Test
    void payloadFilesWithBatchesOfALogThatNeverRests() throws Exception {
        fixture.payloads = new PayloadPolicy(0, 1000, 4 * Fixture.MIB);
        try (RocksStore store = fixture.create()) {
            fill(store, List.of(2L), 100 * Fixture.MIB, 8000);
            int before = fixture.payloadFiles().size();
            AtomicBoolean going = new AtomicBoolean(true);
            CountDownLatch ended = new CountDownLatch(1);
            appendInEveryCommit(store, going, ended);
            try {
                fixture.write(store, new StoreOp.DropLog(2));
                Awaitility.await()
                        .atMost(Duration.ofMinutes(1))
                        .untilAsserted(() ->
                                assertThat(fixture.payloadFiles()).hasSizeLessThan(before / 2));
            } finally {
                going.set(false);
                assertThat(ended.await(1, TimeUnit.MINUTES)).isTrue();
            }
            assertThat(Fixture.problems(store, KEPT)).isEmpty();
            assertThat(fixture.faults).isEmpty();
        }
    }

    /** A completion runs on the writer's thread, so its append is queued before the next commit. */
    private void appendInEveryCommit(RocksStore store, AtomicBoolean going, CountDownLatch ended) {
        if (!going.get()) {
            ended.countDown();
            return;
        }
        StoreOp batch = Batches.append(KEPT, store.bounds(KEPT).end(), 1, 10, random);
        store.submit(
                new StoreWrite(List.of(batch), () -> appendInEveryCommit(store, going, ended)));
    }

    /** Consumer groups keep large states, and their logs are short. */
    @Test
    void theStateOfADeletedGroup() throws Exception {
        try (RocksStore store = fixture.create()) {
            byte[] value = new byte[1_000_000];
            for (int i = 0; i < 70; i++) {
                random.nextBytes(value);
                fixture.write(store, new StoreOp.PutState(2, new byte[] {(byte) i}, value.clone()));
            }
            fixture.write(store, new StoreOp.PutState(KEPT, new byte[] {1}, value));
            assertThat(used()).isGreaterThan(63 * Fixture.MIB);
            fixture.write(store, new StoreOp.DropLog(2));
            awaitUsed(NOT_WORTH_IT);
            assertThat(store.getState(KEPT, new byte[] {1})).isEqualTo(value);
        }
    }
}
