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
import io.hadron.core.replication.ReplicationInput.Designated;
import io.hadron.proto.batch.BatchBuilder;
import io.hadron.proto.batch.BatchView;
import io.hadron.storage.StoreOp;
import io.hadron.storage.StoreWrite;
import io.hadron.storage.memory.MemoryDisk;
import io.hadron.storage.memory.MemoryStore;
import io.hadron.storage.memory.MemoryStores;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** A follower that has trimmed its log gives its state to a recovering leader. */
class StateSenderTest {
    private static final NodeId SELF = new NodeId(1);
    private static final NodeId LEADER = new NodeId(2);
    private static final ReplicaSet BOTH = ReplicaSet.of(SELF, LEADER);
    private static final long GROUP = 5;
    private static final long MIB = 1 << 20;
    private static final long SEED = 11;

    /** Parts that are sent before one is confirmed. */
    private static final int MOST_AHEAD = 4;

    private final List<Throwable> defects = new CopyOnWriteArrayList<>();
    private final List<PeerMessage> sent = new CopyOnWriteArrayList<>();
    private final List<PeerPayload.StatePart> parts = new CopyOnWriteArrayList<>();
    private final AtomicBoolean taking = new AtomicBoolean(true);
    private volatile long queuedBytes;
    private final AtomicInteger arrived = new AtomicInteger();
    private volatile @Nullable ReplicaLog log;
    private final AtomicLong patienceMs = new AtomicLong(20_000);
    private final MemoryStore store = MemoryStores.fresh(new MemoryDisk(), defects::add);
    private final ThreadedShard shard = new ThreadedShard("log", store, 1, defects::add);
    private final ExecutorService disk = Executors.newFixedThreadPool(2);
    private final BufferPool buffers = bytes -> new HeapPayload(ByteBuffer.allocate(bytes));
    private final LogServices services =
            new LogServices(
                    TestHost.of(SELF),
                    new Unheard(),
                    new LogReader(store, buffers, disk, TrafficObserver.NONE),
                    new Wire(),
                    new BlockingReads(disk),
                    new ArrivalRoom(1 << 20));

    /** The other node: confirms what comes while it takes anything. */
    private final class Wire implements PeerPort {
        @Override
        public long waitingBytes(NodeId peer) {
            return queuedBytes;
        }

        @Override
        public void send(NodeId to, long group, PeerMessage message, List<Payload> payload) {
            sent.add(message);
            for (Payload bytes : payload) {
                try {
                    take(StateEntries.decode(bytes.bytes()));
                } catch (MalformedMessageException e) {
                    defects.add(e);
                }
            }
        }

        private void take(PeerPayload.StatePart part) {
            parts.add(part);
            if (taking.get()) {
                answer(part, arrived.incrementAndGet());
            }
        }

        @Override
        public boolean isUp(NodeId peer) {
            return true;
        }

        @Override
        public long patienceMs() {
            return patienceMs.get();
        }
    }

    private void answer(PeerPayload.StatePart part, int count) {
        shard.execute(() -> sending().confirmed(LEADER, part.copy(), count));
    }

    private ReplicaLog sending() {
        ReplicaLog opened = log;
        if (opened == null) {
            throw new IllegalStateException("not open");
        }
        return opened;
    }

    @BeforeEach
    void begin() {
        shard.start();
    }

    @AfterEach
    void end() throws InterruptedException {
        disk.shutdownNow();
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

    private void lead(ReplicaLog log, long term) {
        ReplicaSet before = term == 1 ? ReplicaSet.NONE : BOTH;
        on(() ->
                log.designated(
                        new Designated(term, LEADER, BOTH, term - 1, before, ReplicaSet.NONE)));
        received(log, new PeerMessage.FenceRequest(term, term));
        until(() ->
                sent.stream().anyMatch(m -> m instanceof PeerMessage.Report r && r.term() == term));
    }

    private void received(ReplicaLog log, PeerMessage message) {
        on(() -> log.received(LEADER, message, PeerPayload.Records.NONE));
    }

    /** Three batches, of which two are trimmed, and a state of so many bytes. */
    private ReplicaLog trimmed(long stateBytes) {
        ReplicaLog opened =
                CompletableFuture.supplyAsync(
                                () ->
                                        TestHost.open(
                                                GROUP, false, shard, services, new QuietListener()),
                                shard)
                        .join();
        log = opened;
        lead(opened, 1);
        ByteBuffer all = ByteBuffer.allocate(10_000);
        for (int at = 0; at < 3; at++) {
            ByteBuffer batch = BatchBuilder.single(1_000, null, new byte[] {1}, List.of());
            BatchView.setBaseOffset(batch, batch.position(), at);
            BatchView.setLeaderEpoch(batch, batch.position(), 1);
            all.put(batch);
        }
        PeerMessage.Entries entries = new PeerMessage.Entries(1, 1, 0, 1, 0, 3, 3, 0);
        on(() -> {
            try {
                PeerPayload payload = Arrivals.check(entries, new HeapPayload(all.flip()));
                opened.received(LEADER, entries, payload);
            } catch (MalformedMessageException e) {
                throw new IllegalStateException(e);
            }
        });
        until(() -> store.bounds(GROUP).end() == 3);
        List<StoreOp> ops = new ArrayList<>();
        SplittableRandom random = new SplittableRandom(SEED);
        long bytes = 0;
        for (int i = 0; bytes < stateBytes; i++) {
            byte[] value = new byte[random.nextInt(100_000)];
            random.nextBytes(value);
            byte[] key = {'p', (byte) (i >> 8), (byte) i};
            ops.add(new StoreOp.PutState(GROUP, key, value));
            bytes += value.length;
        }
        if (!ops.isEmpty()) {
            store.submit(new StoreWrite(ops, () -> {}));
        }
        on(() -> opened.trim(2));
        until(() -> store.bounds(GROUP).lowMark() == 2);
        lead(opened, 2);
        return opened;
    }

    private boolean isWhole() {
        return !parts.isEmpty() && parts.getLast().parts() > 0;
    }

    /** What arrives is what is stored, but for what belongs to the log. */
    private void assertStateArrived() {
        assertThat(sent.getLast()).isInstanceOf(PeerMessage.CopiedState.class);
        StateAssembly assembly = new StateAssembly(new StateCopies(1 << 30));
        StateEntries whole = null;
        for (PeerPayload.StatePart part : parts) {
            assertThat(part.state().sizeBytes()).isLessThan(MIB + 101_000);
            if (assembly.add(SELF, part) instanceof StateAssembly.Arrival.Whole found) {
                whole = found.state();
            }
        }
        assertThat(whole).isNotNull();
        List<byte[]> stored = new ArrayList<>();
        store.forEachState(
                GROUP,
                (key, value) -> {
                    if (key[0] == 'p') {
                        stored.add(key);
                        stored.add(value);
                    }
                    return true;
                });
        List<byte[]> found = new ArrayList<>();
        whole.entries()
                .forEach(entry -> {
                    found.add(entry.key());
                    found.add(entry.value());
                });
        assertThat(found.toArray(byte[][]::new)).isDeepEqualTo(stored.toArray(byte[][]::new));
    }

    private void ask(ReplicaLog log) {
        received(log, new PeerMessage.CopyRequest(2, 0, 3));
    }

    /** The other node takes nothing: no more is read than may wait for it. */
    private void stall(ReplicaLog log) {
        taking.set(false);
        ask(log);
        until(() -> parts.size() == MOST_AHEAD);
        for (int i = 0; i < 20; i++) {
            on(() -> {});
        }
        assertThat(parts).hasSize(MOST_AHEAD);
    }

    private void untilNothingIsSent() {
        until(() -> services.copies().maySend(false));
        services.copies().sent(false);
        assertThat(isWhole()).isFalse();
    }

    @Test
    void aStateIsReadWhileItIsTaken() {
        ReplicaLog log = trimmed(12 * MIB);
        stall(log);
        taking.set(true);
        answer(parts.getLast(), arrived.addAndGet(MOST_AHEAD));
        until(this::isWhole);
        assertThat(parts).hasSizeBetween(11, 14);
        assertStateArrived();
        untilFree();
    }

    private void untilFree() {
        until(() -> services.copies().maySend(false));
        services.copies().sent(false);
    }

    @Test
    void anEmptyStateIsOnePart() {
        ask(trimmed(0));
        until(this::isWhole);
        assertThat(parts).hasSize(1);
        assertStateArrived();
        untilFree();
    }

    @Test
    void whatWasLostIsSentAgain() {
        patienceMs.set(4_000);
        queuedBytes = 1; // nothing is sent again while bytes wait for the connection
        ReplicaLog log = trimmed(12 * MIB);
        stall(log);
        parts.clear();
        taking.set(true);
        queuedBytes = 0;
        until(this::isWhole);
        assertThat(parts.getFirst().part()).isZero();
        assertStateArrived();
    }

    @Test
    void aStateThatTheOtherNodeHasForgottenBeginsAnew() {
        ReplicaLog log = trimmed(12 * MIB);
        stall(log);
        long copy = parts.getFirst().copy();
        answer(parts.getFirst(), 2);
        until(() -> parts.size() == MOST_AHEAD + 2);
        parts.clear();
        taking.set(true);
        shard.execute(() -> log.confirmed(LEADER, copy, 0));
        until(this::isWhole);
        assertThat(parts).extracting(PeerPayload.StatePart::copy).doesNotContain(copy);
        assertStateArrived();
    }

    @Test
    void aStateOfATermThatIsOverIsNotHeld() {
        patienceMs.set(TimeUnit.HOURS.toMillis(1));
        ReplicaLog log = trimmed(12 * MIB);
        stall(log);
        lead(log, 3);
        untilNothingIsSent();
    }

    @Test
    void aStateThatNobodyTakesIsNotHeld() {
        patienceMs.set(200);
        ReplicaLog log = trimmed(12 * MIB);
        taking.set(false);
        ask(log);
        until(() -> parts.size() >= MOST_AHEAD);
        untilNothingIsSent();
        parts.clear();
        patienceMs.set(20_000);
        taking.set(true);
        ask(log);
        until(this::isWhole);
        assertStateArrived();
    }
}
