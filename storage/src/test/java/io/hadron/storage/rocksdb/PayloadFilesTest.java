package io.hadron.storage.rocksdb;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.hadron.storage.Batches;
import io.hadron.storage.OpenRequest;
import io.hadron.storage.ReadOutcome;
import io.hadron.storage.Store;
import io.hadron.storage.StoreClosedException;
import io.hadron.storage.StoreObserver;
import io.hadron.storage.StoreOp;
import io.hadron.storage.StoreOpening;
import io.hadron.storage.StoreWrite;
import io.hadron.storage.SyncMode;
import io.hadron.storage.files.StoreIdentityFile;
import io.hadron.storage.journal.PayloadFile;
import io.hadron.storage.journal.PayloadPolicy;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Random;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Semaphore;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Payloads beside the database: where they go, and what damage to them looks like. */
class PayloadFilesTest {
    private static final int FILE_BYTES = 256 << 10;

    @TempDir Path dir;

    private Fixture fixture;
    private long live;

    @BeforeEach
    void prepare() {
        fixture = new Fixture(dir.resolve("data"));
        fixture.payloads = Fixture.pointing(FILE_BYTES);
        live = NativeScope.live();
    }

    @AfterEach
    void nothingLeaksAndNothingBreaks() {
        assertThat(NativeScope.live()).isEqualTo(live);
        assertThat(fixture.faults).isEmpty();
    }

    // ---- which batches go there

    @ParameterizedTest
    @EnumSource(SyncMode.class)
    void onlyLargeBatchesOfLargeCommitsGoThere(SyncMode mode) throws Exception {
        fixture.journal = false;
        fixture.payloads = null;
        fixture.config = fixture.config.withSync(mode);
        try (RocksStore store = fixture.create()) {
            fixture.append(store, 1, 20, 100_000);
            assertThat(fixture.payloadFiles()).as("one after the other").isEmpty();
            atOnce(store, 40, 1000);
            assertThat(fixture.payloadFiles()).as("small ones").isEmpty();
            atOnce(store, 40, 100_000);
            assertThat(fixture.payloadFiles()).isNotEmpty();
            assertThat(Fixture.problems(store, 1)).isEmpty();
        }
    }

    /** What a power cut takes without a sync per commit is the end of the database's log. */
    @Test
    void aPowerCutTakesTheEndOfALogAndNothingInTheMiddle() throws Exception {
        fixture.journal = false;
        fixture.config = fixture.config.withSync(SyncMode.OS);
        Fixture after;
        try (RocksStore store = fixture.create()) {
            fixture.append(store, 1, 100, 5000);
            after = fixture.killedCopy(dir.resolve("after"));
        }
        Fixture.cut(after.liveLog(), 0.5);
        StoreOpening opening =
                after.opener(OpenRequest.existing(Fixture.CLUSTER, 1), "another-boot")
                        .open(after.faults::add, StoreObserver.NONE);
        try (Store store = Fixture.store(opening)) {
            assertThat(store.bounds(1).end()).isBetween(20L, 80L);
            assertThat(Fixture.problems(store, 1)).isEmpty();
            after.append(store, 1, 100, 5000);
            assertThat(Fixture.problems(store, 1)).isEmpty();
        }
    }

    /** The writer is held up until all are queued. */
    private static void atOnce(RocksStore store, int batches, int payload) throws Exception {
        CountDownLatch queued = new CountDownLatch(1);
        long base = store.bounds(1).end();
        Semaphore done = new Semaphore(0);
        StoreOp first = Batches.append(1, base, 1, 10, new Random(1));
        store.submit(
                new StoreWrite(
                        List.of(first),
                        () -> {
                            queued.countDown();
                            done.acquireUninterruptibly();
                        }));
        queued.await();
        Semaphore all = new Semaphore(0);
        for (int i = 1; i <= batches; i++) {
            StoreOp op = Batches.append(1, base + i, 1, payload, new Random(i));
            store.submit(new StoreWrite(List.of(op), all::release));
        }
        done.release();
        all.acquire(batches);
    }

    @Test
    void aStoreOfTheFormatBeforeOpens() throws Exception {
        fixture.journal = false;
        try (RocksStore store = fixture.create()) {
            fixture.append(store, 1, 5, 1000);
        }
        Path identity = fixture.config.dir().resolve("identity");
        StoreIdentityFile now = StoreIdentityFile.read(identity);
        new StoreIdentityFile(1, now.identity(), now.bootId(), now.sync()).write(identity);
        try (Store store = Fixture.store(fixture.reopen())) {
            assertThat(store.bounds(1).end()).isEqualTo(5);
        }
        assertThat(StoreIdentityFile.read(identity).format()).isEqualTo(2);
    }

    // ---- damage

    @Test
    void aFlippedBitIsFoundByTheReader() throws Exception {
        try (RocksStore store = fixture.create()) {
            fixture.append(store, 1, 100, 5000);
        }
        Fixture.flip(fixture.payloadFiles().getFirst(), 0.01);
        try (Store store = Fixture.store(fixture.reopen())) {
            assertThat(Fixture.problems(store, 1))
                    .singleElement()
                    .isInstanceOf(ReadOutcome.Corrupt.class);
        }
    }

    @Test
    void aFileThatIsGoneIsDamageAndNothingIsChanged() throws Exception {
        try (RocksStore store = fixture.create()) {
            fixture.append(store, 1, 100, 5000);
        }
        Files.delete(fixture.payloadFiles().getFirst());
        refused("is missing");
        assertThat(fixture.config.dir().resolve("clean-stop")).exists();
    }

    @Test
    void aFileThatIsTooShortIsDamage() throws Exception {
        try (RocksStore store = fixture.create()) {
            fixture.append(store, 1, 100, 5000);
        }
        Fixture.cut(fixture.payloadFiles().getLast(), 0.5);
        refused("bytes instead of");
    }

    private void refused(String why) {
        StoreOpening opening = fixture.reopen();
        assertThat(opening).isInstanceOf(StoreOpening.Damaged.class);
        assertThat(((StoreOpening.Damaged) opening).reason()).contains(why);
    }

    /** The process died between the payloads and the pointers to them. */
    @Test
    void payloadsWithoutAPointerAreDeletedAndTheirNumberIsNotUsedAgain() throws Exception {
        try (RocksStore store = fixture.create()) {
            fixture.append(store, 1, 100, 5000);
        }
        Path last = fixture.payloadFiles().getLast();
        Path orphan = PayloadFile.path(last.getParent(), PayloadFile.number(last) + 1);
        Files.copy(last, orphan);
        try (RocksStore store = Fixture.store(fixture.reopen())) {
            assertThat(orphan).doesNotExist();
            fixture.append(store, 1, 1, 5000);
            assertThat(fixture.payloadFiles())
                    .contains(PayloadFile.path(last.getParent(), PayloadFile.number(orphan) + 1));
        }
    }

    @Test
    void aKilledStoreGoesOnInAnotherFile() throws Exception {
        Fixture killed;
        try (RocksStore store = fixture.create()) {
            fixture.append(store, 1, 10, 5000);
            killed = fixture.killedCopy(dir.resolve("killed"));
        }
        int files = killed.payloadFiles().size();
        try (RocksStore store = Fixture.store(killed.reopen())) {
            killed.append(store, 1, 10, 5000);
            assertThat(killed.payloadFiles()).hasSize(files + 1);
            assertThat(Fixture.problems(store, 1)).isEmpty();
            assertThat(store.bounds(1).end()).isEqualTo(20);
        }
    }

    @Test
    void aReaderThatIsInterruptedDisturbsNobody() throws Exception {
        try (RocksStore store = fixture.create()) {
            fixture.append(store, 1, 3, 5000);
            Thread.currentThread().interrupt();
            ByteBuffer target = ByteBuffer.allocate(1 << 20);
            assertThatThrownBy(() -> store.read(1, 0, 3, target))
                    .isInstanceOf(StoreClosedException.class);
            assertThatThrownBy(() -> store.readOnce(1, 0, 3, target))
                    .isInstanceOf(StoreClosedException.class);
            assertThat(Thread.interrupted()).isTrue();
            assertThat(Fixture.problems(store, 1)).isEmpty();
        }
    }

    /** Larger than what is read at once, and in the middle of blocks. */
    @ParameterizedTest
    @EnumSource(SyncMode.class)
    void largeBatchesAreReadBothWays(SyncMode mode) throws Exception {
        fixture.config = fixture.config.withSync(mode);
        try (RocksStore store = fixture.create()) {
            for (int payload : new int[] {4096, 777_777, 2_500_001, 5000}) {
                fixture.append(store, 1, 1, payload);
            }
            ByteBuffer all = ByteBuffer.allocateDirect(4 << 20);
            ByteBuffer once = ByteBuffer.allocateDirect(4 << 20);
            assertThat(store.read(1, 0, 4, all)).isInstanceOf(ReadOutcome.Batches.class);
            assertThat(store.readOnce(1, 0, 4, once)).isInstanceOf(ReadOutcome.Batches.class);
            assertThat(all.position()).isGreaterThan(3_000_000);
            assertThat(once.flip()).isEqualTo(all.flip());
        }
    }

    // ---- limits

    @Test
    void moreFilesThanAreKeptOpen() throws Exception {
        fixture.payloads = Fixture.pointing(1);
        try (RocksStore store = fixture.create()) {
            fixture.append(store, 1, 150, 500);
            assertThat(fixture.payloadFiles()).hasSize(151);
            assertThat(Fixture.problems(store, 1)).isEmpty();
            assertThat(Fixture.problems(store, 1)).isEmpty();
        }
    }

    @Test
    void batchesLargerThanTheBufferAndOfBothKindsInOneLog() throws Exception {
        fixture.payloads = new PayloadPolicy(0, 4000, FILE_BYTES);
        ByteBuffer target = ByteBuffer.allocateDirect(16 << 20);
        try (RocksStore store = fixture.create()) {
            fixture.append(store, 1, 2, 9 << 20);
            fixture.append(store, 1, 3, 100);
            fixture.append(store, 1, 2, 5 << 20);
        }
        try (Store store = Fixture.store(fixture.reopen())) {
            for (long at = 0; at < 7; ) {
                ReadOutcome outcome = store.read(1, at, Long.MAX_VALUE, target.clear());
                assertThat(outcome).isInstanceOf(ReadOutcome.Batches.class);
                at = ((ReadOutcome.Batches) outcome).lastOffset() + 1;
            }
        }
    }
}
