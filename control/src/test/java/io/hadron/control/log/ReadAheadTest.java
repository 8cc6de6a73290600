package io.hadron.control.log;

import static org.assertj.core.api.Assertions.assertThat;

import io.hadron.control.session.BufferPool;
import io.hadron.control.session.HeapPayload;
import io.hadron.control.session.Payload;
import io.hadron.control.session.TrafficObserver;
import io.hadron.control.shard.ThreadedShard;
import io.hadron.core.model.NodeId;
import io.hadron.core.replication.PeerMessage;
import io.hadron.core.replication.ReplicaSet;
import io.hadron.core.replication.ReplicationInput;
import io.hadron.core.replication.ReplicationInput.Designated;
import io.hadron.core.replication.StopReason;
import io.hadron.core.replication.TermIndex;
import io.hadron.proto.batch.BatchBuilder;
import io.hadron.storage.memory.MemoryDisk;
import io.hadron.storage.memory.MemoryStore;
import io.hadron.storage.memory.MemoryStores;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BooleanSupplier;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** A leader without memory for tails, whose disk reads when it is told to, in any order. */
class ReadAheadTest {
    private static final NodeId SELF = new NodeId(1);
    private static final NodeId BEHIND = new NodeId(2);
    private static final long GROUP = 5;
    private static final int KIB = 1 << 10;

    private final List<Throwable> defects = new CopyOnWriteArrayList<>();
    private final AtomicBoolean room = new AtomicBoolean();
    private final List<PeerMessage> sent = new CopyOnWriteArrayList<>();
    private final List<Runnable> reads = new CopyOnWriteArrayList<>();
    private final MemoryStore store = MemoryStores.fresh(new MemoryDisk(), defects::add);
    private final ThreadedShard shard = new ThreadedShard("log", store, 1, defects::add);
    private final BufferPool buffers = bytes -> new HeapPayload(ByteBuffer.allocate(bytes));
    private final LogServices services =
            new LogServices(
                    TestHost.of(SELF),
                    new Unheard(),
                    new LogReader(store, buffers, shard, TrafficObserver.NONE),
                    new Wire(),
                    reads::add,
                    new ArrivalRoom(1 << 20));

    /** Notes what is sent. */
    private final class Wire implements PeerPort {
        @Override
        public void send(NodeId to, long group, PeerMessage message, List<Payload> batches) {
            sent.add(message);
            batches.forEach(Payload::release);
        }

        @Override
        public boolean isUp(NodeId peer) {
            return true;
        }

        @Override
        public boolean hasRoom(NodeId peer) {
            return room.get();
        }
    }

    @AfterEach
    void end() throws InterruptedException {
        shard.close();
        assertThat(defects).isEmpty();
    }

    private void on(Runnable action) {
        CompletableFuture.runAsync(action, shard).orTimeout(30, TimeUnit.SECONDS).join();
    }

    private void until(BooleanSupplier condition) {
        long deadline = System.nanoTime() + TimeUnit.SECONDS.toNanos(30);
        while (!condition.getAsBoolean()) {
            on(store::runPending);
            assertThat(System.nanoTime()).as("in time").isLessThan(deadline);
        }
    }

    /** A leader with batches of these sizes on disk, and a replica that has nothing. */
    private ReplicaLog lead(List<Integer> sizes) {
        shard.start();
        ReplicaLog log =
                CompletableFuture.supplyAsync(
                                () ->
                                        TestHost.open(
                                                GROUP, true, shard, services, new QuietListener()),
                                shard)
                        .join();
        ReplicaSet alone = ReplicaSet.of(SELF);
        ReplicaSet learner = ReplicaSet.of(BEHIND);
        on(() -> log.designated(new Designated(1, SELF, alone, 0, ReplicaSet.NONE, learner)));
        until(() -> store.bounds(GROUP).end() == 1);
        on(() -> log.step(new ReplicationInput.EstablishedAccepted(1)));
        assertThat(log.isServing()).isTrue();
        for (int size : sizes) {
            ByteBuffer batch = BatchBuilder.single(1_000, null, new byte[size], List.of());
            on(() -> log.append(new HeapPayload(batch), 1, () -> {}));
        }
        until(() -> store.bounds(GROUP).end() == sizes.size() + 1);
        return log;
    }

    private void answer(ReplicaLog log, PeerMessage message) {
        on(() -> log.received(BEHIND, message, PeerPayload.Records.NONE));
    }

    private void report(ReplicaLog log, long term) {
        until(() -> fence(term) != null);
        long session = ((PeerMessage.FenceRequest) fence(term)).session();
        answer(log, new PeerMessage.Report(term, session, TermIndex.EMPTY, 0, 0, 0));
        room.set(true);
    }

    private PeerMessage fence(long term) {
        return sent.stream()
                .filter(m -> m instanceof PeerMessage.FenceRequest f && f.term() == term)
                .reduce(null, (before, now) -> now);
    }

    private List<PeerMessage.Entries> entries() {
        return sent.stream()
                .filter(m -> m instanceof PeerMessage.Entries e && e.base() < e.end())
                .map(m -> (PeerMessage.Entries) m)
                .toList();
    }

    private void read(int index) {
        reads.remove(index).run();
    }

    @Test
    void readsSeveralPartsAtOnceAndSendsThemInOrder() {
        List<Integer> sizes = new ArrayList<>();
        for (int i = 0; i < 200; i++) {
            sizes.add(64 * KIB);
        }
        ReplicaLog log = lead(sizes);
        report(log, 1);
        until(() -> reads.size() == 1);
        on(shard::stopClock); // without acks, the leader begins a new session after a second
        read(0);
        until(() -> reads.size() == ReadLane.PARTS && !entries().isEmpty());
        assertThat(services.ahead().takenBytes())
                .isEqualTo((long) ReadLane.PARTS * services.host().sizes().messageBytes());
        long before = entries().getLast().end();

        read(3);
        read(1);
        read(1);
        on(() -> {});
        assertThat(entries().getLast().end()).as("the first part is missing").isEqualTo(before);

        read(0);
        until(() -> entries().getLast().end() > before + 40);
        assertContiguous();
        on(() -> log.close(StopReason.DELETED));
        while (!reads.isEmpty()) {
            read(0);
        }
        until(() -> services.ahead().takenBytes() == 0);
    }

    @Test
    void sendsAllOfAnyLog() {
        long seed = System.nanoTime();
        SplittableRandom random = new SplittableRandom(seed);
        List<Integer> sizes = new ArrayList<>();
        int most = 1;
        for (int i = 0; i < 300; i++) {
            most = random.nextInt(20) == 0 ? 1 + random.nextInt(300 * KIB) : most;
            sizes.add(random.nextInt(most));
        }
        ReplicaLog log = lead(sizes);
        report(log, 1);
        long deadline = System.nanoTime() + TimeUnit.SECONDS.toNanos(60);
        long acked = 0;
        while (acked <= sizes.size()) {
            on(store::runPending);
            if (!reads.isEmpty()) {
                read(random.nextInt(reads.size()));
            }
            List<PeerMessage.Entries> arrived = entries();
            if (!arrived.isEmpty() && arrived.getLast().end() > acked) {
                acked = arrived.getLast().end();
                PeerMessage.Entries last = arrived.getLast();
                answer(log, new PeerMessage.EntriesAck(last.term(), last.session(), acked));
            }
            assertThat(System.nanoTime()).as("in time, seed %d", seed).isLessThan(deadline);
        }
        assertContiguous();
        on(() -> log.close(StopReason.DELETED));
        while (!reads.isEmpty()) {
            read(0);
        }
        until(() -> services.ahead().takenBytes() == 0);
    }

    private void assertContiguous() {
        long next = 0;
        for (PeerMessage.Entries each : entries()) {
            assertThat(each.base()).isEqualTo(next);
            next = each.end();
        }
    }
}
