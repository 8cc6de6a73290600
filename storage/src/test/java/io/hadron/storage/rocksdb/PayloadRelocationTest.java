package io.hadron.storage.rocksdb;

import static org.assertj.core.api.Assertions.assertThat;

import io.hadron.fixtures.time.Patience;
import io.hadron.storage.OpenRequest;
import io.hadron.storage.ReadOutcome;
import io.hadron.storage.StoreOp;
import io.hadron.storage.StoreWrite;
import io.hadron.storage.SyncMode;
import io.hadron.storage.journal.PayloadFile;
import io.hadron.storage.journal.PayloadPointer;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Payload files give their room back, also when a few of their batches are still needed. */
@Tag("slow")
class PayloadRelocationTest {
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

    @Test
    void filesGoWithTheBatchesInThem() throws Exception {
        try (RocksStore store = fixture.create()) {
            fixture.append(store, 1, 300, 20_000);
            int before = fixture.payloadFiles().size();
            assertThat(before).isGreaterThan(20);
            fixture.write(store, new StoreOp.TrimPrefix(1, 290));
            awaitFiles(4);
            assertThat(Fixture.problems(store, 1)).isEmpty();
            fixture.write(store, new StoreOp.DropLog(1));
            awaitFiles(1);
        }
        try (RocksStore store = Fixture.store(fixture.reopen())) {
            fixture.append(store, 2, 1, 20_000);
            fixture.write(store, new StoreOp.DropLog(2));
            awaitFiles(1);
        }
    }

    private void awaitFiles(int most) {
        Patience.await()
                .untilAsserted(
                        () -> assertThat(fixture.payloadFiles()).hasSizeLessThanOrEqualTo(most));
    }

    /** Each file has a batch of a log that is not trimmed, and nothing else that is wanted. */
    private void appendSlowAndFast(RocksStore store) throws Exception {
        for (int i = 0; i < 200; i++) {
            fixture.append(store, 1, 3, 100_000);
            fixture.append(store, 2, 1, 1000);
        }
        assertThat(fixture.payloadFiles()).hasSizeGreaterThan(150);
    }

    /** Up to 32 MiB of dead payloads are not worth a relocation. */
    private static final int MOST_FILES = (32 << 20) / FILE_BYTES + 5;

    @Test
    void whatASlowLogKeepsIsWrittenAnew() throws Exception {
        Fixture killed;
        try (RocksStore store = fixture.create()) {
            appendSlowAndFast(store);
            fixture.write(store, new StoreOp.TrimPrefix(1, 598));
            awaitFiles(MOST_FILES);
            whole(store);
            killed = fixture.killedCopy(dir.resolve("killed"));
        }
        try (RocksStore store = Fixture.store(killed.reopen())) {
            whole(store);
        }
        try (RocksStore store = Fixture.store(fixture.reopen())) {
            whole(store);
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void whatIsDamagedStaysWhereItIs(boolean cutOff) throws Exception {
        try (RocksStore store = fixture.create()) {
            appendSlowAndFast(store);
            PayloadPointer damaged = places(store, 2).get(3).from();
            Path file = PayloadFile.path(fixture.config.dir().resolve("payloads"), damaged.file());
            try (FileChannel channel = FileChannel.open(file, StandardOpenOption.WRITE)) {
                if (cutOff) {
                    channel.truncate(damaged.position() + 200);
                } else {
                    channel.write(ByteBuffer.allocate(100), damaged.position() + 200);
                }
            }
            fixture.write(store, new StoreOp.TrimPrefix(1, 598));
            awaitFiles(MOST_FILES);
            assertThat(file).exists();
            assertThat(Fixture.problems(store, 2))
                    .singleElement()
                    .isInstanceOfSatisfying(
                            ReadOutcome.Corrupt.class,
                            corrupt -> assertThat(corrupt.offset()).isEqualTo(3));
        }
    }

    private static void whole(RocksStore store) {
        assertThat(Fixture.problems(store, 1)).isEmpty();
        assertThat(Fixture.problems(store, 2)).isEmpty();
        assertThat(store.bounds(2).lowMark()).isZero();
        assertThat(store.bounds(2).end()).isEqualTo(200);
    }

    @Test
    void whatHasChangedMeanwhileIsNotWrittenAnew() throws Exception {
        try (RocksStore store = fixture.create()) {
            fixture.append(store, 1, 6, 5000);
            List<Relocation.MovedBatch> found = places(store, 1);
            fixture.write(store, new StoreOp.TruncateSuffix(1, 4));
            fixture.append(store, 1, 1, 3000);
            fixture.write(store, new StoreOp.TrimPrefix(1, 1));
            byte[] before = content(store, 1);

            Relocation relocation = new Relocation(found);
            store.relocate(relocation);
            relocation.await();

            assertThat(store.bounds(1).end()).isEqualTo(5);
            assertThat(content(store, 1)).isEqualTo(before);
            List<Relocation.MovedBatch> now = places(store, 1);
            assertThat(now).hasSize(4);
            assertThat(now.getLast().payload().capacity()).isEqualTo(3000 + 61);
            assertThat(now.subList(0, 3))
                    .allSatisfy(batch ->
                            assertThat(found.stream().map(Relocation.MovedBatch::from))
                                    .doesNotContain(batch.from()));
        }
    }

    /** One that is written anew while its log is cut in the same commit would come back. */
    @Test
    void aCutInTheSameCommitWins() throws Exception {
        try (RocksStore store = fixture.create()) {
            fixture.append(store, 1, 6, 5000);
            Relocation relocation = new Relocation(places(store, 1));
            CountDownLatch held = new CountDownLatch(1);
            CountDownLatch go = new CountDownLatch(1);
            store.submit(
                    new StoreWrite(
                            List.of(new StoreOp.PutState(9, new byte[1], new byte[1])),
                            () -> {
                                held.countDown();
                                try {
                                    go.await();
                                } catch (InterruptedException e) {
                                    Thread.currentThread().interrupt();
                                }
                            }));
            held.await();
            CountDownLatch cut = new CountDownLatch(1);
            store.submit(new StoreWrite(List.of(new StoreOp.TruncateSuffix(1, 4)), cut::countDown));
            store.relocate(relocation);
            go.countDown();
            cut.await();
            relocation.await();
            assertThat(places(store, 1)).hasSize(4);
        }
        try (RocksStore store = Fixture.store(fixture.reopen())) {
            assertThat(store.bounds(1).end()).isEqualTo(4);
            assertThat(Fixture.problems(store, 1)).isEmpty();
        }
    }

    @Test
    void aRelocationEndsWithTheStore() throws Exception {
        RocksStore store = fixture.create();
        fixture.append(store, 1, 1, 5000);
        List<Relocation.MovedBatch> found = places(store, 1);
        store.close();
        Relocation late = new Relocation(found);
        store.relocate(late);
        late.await();
        try (RocksStore again = Fixture.store(fixture.reopen())) {
            assertThat(Fixture.problems(again, 1)).isEmpty();
        }
    }

    /** The payloads that the database points to, also outside the bounds of the log. */
    private static List<Relocation.MovedBatch> places(RocksStore store, long group)
            throws Exception {
        List<Relocation.MovedBatch> found = new ArrayList<>();
        long low = store.bounds(group).lowMark();
        try (LogCursor cursor = new LogCursor(store.engine(), group, low, Long.MAX_VALUE)) {
            for (boolean more = cursor.seek(low); more; more = cursor.next()) {
                PayloadPointer pointer = cursor.pointer();
                assertThat(pointer).isNotNull();
                ByteBuffer payload = ByteBuffer.allocate(pointer.size());
                store.engine().payloads().read(pointer, payload);
                found.add(new Relocation.MovedBatch(group, cursor.key(), pointer, payload));
            }
        }
        return found;
    }

    private static byte[] content(RocksStore store, long group) {
        ByteBuffer target = ByteBuffer.allocate(1 << 20);
        ReadOutcome outcome =
                store.read(group, store.bounds(group).lowMark(), Long.MAX_VALUE, target);
        assertThat(outcome).isInstanceOf(ReadOutcome.Batches.class);
        byte[] bytes = new byte[target.position()];
        target.flip().get(bytes);
        return bytes;
    }

    @Test
    void opensWithoutWritingPastThePageCache() throws Exception {
        try (RocksStore store = fixture.create()) {
            fixture.append(store, 1, 10, 5000);
        }
        // In the weaker modes nothing new goes there, but what is there can be read and moved.
        fixture.config = fixture.config.withSync(SyncMode.OS);
        fixture.payloads = null;
        try (RocksStore store =
                Fixture.store(fixture.open(OpenRequest.existing(Fixture.CLUSTER, 1)))) {
            Relocation relocation = new Relocation(places(store, 1));

            store.relocate(relocation);
            relocation.await();
            long present = PayloadFile.number(fixture.liveLog());
            assertThat(places(store, 1))
                    .hasSize(10)
                    .allMatch(batch -> batch.from().file() == present);
            assertThat(Fixture.problems(store, 1)).isEmpty();
        }
    }
}
