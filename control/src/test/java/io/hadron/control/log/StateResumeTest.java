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
import io.hadron.proto.batch.BatchBuilder;
import io.hadron.storage.StoreOp;
import io.hadron.storage.StoreWrite;
import io.hadron.storage.memory.MemoryDisk;
import io.hadron.storage.memory.MemoryStore;
import io.hadron.storage.memory.MemoryStores;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** A leader sends a large state to a new replica over a connection that breaks again and again. */
class StateResumeTest {
    private static final NodeId LEADER = new NodeId(1);
    private static final NodeId FRESH = new NodeId(2);
    private static final long GROUP = 5;
    private static final int PARTS = 40;
    private static final int BREAKS = 5;

    /** What may be on the way when a connection breaks. */
    private static final int AHEAD_PARTS = 6;

    private final List<Throwable> defects = new CopyOnWriteArrayList<>();
    private final ExecutorService disk = Executors.newFixedThreadPool(2);
    private final BufferPool buffers = bytes -> new HeapPayload(ByteBuffer.allocate(bytes));
    private final AtomicInteger partsSent = new AtomicInteger();
    private final Set<Long> copies = ConcurrentHashMap.newKeySet();

    /** So many parts pass before the connection breaks. */
    private final AtomicInteger partsLeft = new AtomicInteger(Integer.MAX_VALUE);

    private final Side leader = new Side(LEADER);
    private final Side fresh = new Side(FRESH);

    /** One node, with its end of the connection. */
    private final class Side implements PeerPort {
        private final NodeId id;
        private final MemoryStore store = MemoryStores.fresh(new MemoryDisk(), defects::add);
        private final ThreadedShard shard;
        private final List<StoredState> installed = new CopyOnWriteArrayList<>();
        private volatile @Nullable ReplicaLog log;

        Side(NodeId id) {
            this.id = id;
            this.shard = new ThreadedShard("node-" + id, store, 1, defects::add);
        }

        void open() {
            shard.start();
            LogServices services =
                    new LogServices(
                            TestHost.of(id),
                            new Accepting(this),
                            new LogReader(store, buffers, disk, TrafficObserver.NONE),
                            this,
                            new BlockingReads(disk),
                            new ArrivalRoom(1 << 20));
            QuietListener listener =
                    new QuietListener() {
                        @Override
                        public void replaced(StoredState state) {
                            installed.add(state);
                        }
                    };
            on(() -> log = TestHost.open(GROUP, false, shard, services, listener));
        }

        ReplicaLog log() {
            ReplicaLog opened = log;
            if (opened == null) {
                throw new IllegalStateException("not open");
            }
            return opened;
        }

        Side other() {
            return id.equals(LEADER) ? fresh : leader;
        }

        void on(Runnable action) {
            CompletableFuture.runAsync(action, shard).orTimeout(30, TimeUnit.SECONDS).join();
        }

        @Override
        public void send(NodeId to, long group, PeerMessage message, List<Payload> payload) {
            int size = payload.stream().mapToInt(Payload::size).sum();
            ByteBuffer bytes = ByteBuffer.allocate(size);
            payload.forEach(part -> bytes.put(part.bytes()));
            try {
                Payload copy = size == 0 ? null : new HeapPayload(bytes.flip());
                PeerPayload checked = Arrivals.check(message, copy);
                if (checked instanceof PeerPayload.StatePart part) {
                    partsSent.incrementAndGet();
                    copies.add(part.copy());
                    partsLeft.decrementAndGet();
                }
                if (isUp(to)) {
                    ReplicaLog there = other().log();
                    other().shard.execute(() -> there.received(id, message, checked));
                }
            } catch (MalformedMessageException e) {
                defects.add(e);
            }
        }

        @Override
        public void confirm(NodeId to, long group, long copy, int parts) {
            ReplicaLog there = other().log();
            if (isUp(to)) {
                other().shard.execute(() -> there.confirmed(id, copy, parts));
            }
        }

        @Override
        public boolean isUp(NodeId peer) {
            return partsLeft.get() >= 0;
        }
    }

    /** The controller accepts every term. */
    private record Accepting(Side side) implements TermReports {
        @Override
        public void established(long group, long term) {
            side.shard.execute(
                    () -> side.log().step(new ReplicationInput.EstablishedAccepted(term)));
        }

        @Override
        public void newTermNeeded(long group, long term, @Nullable NodeId leader) {}

        @Override
        public void learnerCaughtUp(long group, long term, NodeId replica) {}

        @Override
        public void replicaDamaged(
                long group, long term, NodeId replica, long acked, long reported) {}

        @Override
        public void leaderGaveUp(long group, long term) {}

        @Override
        public void repairNeeded(long group, long term) {}
    }

    @BeforeEach
    void begin() {
        leader.open();
        fresh.open();
    }

    @AfterEach
    void end() throws InterruptedException {
        disk.shutdownNow();
        leader.shard.close();
        fresh.shard.close();
        assertThat(defects).isEmpty();
    }

    private void until(BooleanSupplier condition) {
        long deadline = System.nanoTime() + TimeUnit.SECONDS.toNanos(30);
        while (!condition.getAsBoolean()) {
            leader.on(leader.store::runPending);
            fresh.on(fresh.store::runPending);
            assertThat(System.nanoTime()).as("in time").isLessThan(deadline);
        }
    }

    /** The log begins behind a large state. */
    private void lead() {
        ReplicaSet alone = ReplicaSet.of(LEADER);
        leader.on(() ->
                leader.log()
                        .designated(
                                new Designated(
                                        1, LEADER, alone, 0, ReplicaSet.NONE, ReplicaSet.NONE)));
        until(() -> leader.log().isServing());
        leader.on(() -> {
            ByteBuffer batch = BatchBuilder.single(1_000, null, new byte[] {1}, List.of());
            leader.log().append(new HeapPayload(batch), 1, () -> {});
        });
        until(() -> leader.log().committedEnd() == 2);
        List<StoreOp> state = new ArrayList<>();
        for (int i = 0; i < PARTS; i++) {
            state.add(new StoreOp.PutState(GROUP, new byte[] {'p', (byte) i}, new byte[1 << 20]));
        }
        leader.store.submit(new StoreWrite(state, () -> {}));
        leader.on(() -> leader.log().trim(1));
        until(() -> leader.store.bounds(GROUP).lowMark() == 1);
    }

    private void designate(Side side) {
        side.on(() ->
                side.log()
                        .designated(
                                new Designated(
                                        2,
                                        LEADER,
                                        ReplicaSet.of(LEADER, FRESH),
                                        1,
                                        ReplicaSet.of(LEADER),
                                        ReplicaSet.of(FRESH))));
    }

    private void connect(boolean up) {
        leader.on(() -> leader.log().peer(FRESH, up));
        fresh.on(() -> fresh.log().peer(LEADER, up));
    }

    @Test
    void aCopyGoesOnWhereItsConnectionBroke() {
        lead();
        partsLeft.set(PARTS / BREAKS);
        designate(fresh);
        designate(leader);
        for (int i = 0; i < BREAKS; i++) {
            until(() -> partsLeft.get() < 0);
            connect(false);
            assertThat(fresh.installed).isEmpty();
            partsLeft.set(i + 1 < BREAKS ? PARTS / BREAKS : Integer.MAX_VALUE);
            connect(true);
        }
        until(() -> !fresh.installed.isEmpty());
        until(() -> fresh.store.bounds(GROUP).end() == leader.log().endOffset());
        assertThat(copies).as("one reading of the state").hasSize(1);
        assertThat(partsSent.get()).isLessThanOrEqualTo(PARTS + 1 + BREAKS * AHEAD_PARTS);
        assertThat(fresh.installed).hasSize(1);
    }
}
