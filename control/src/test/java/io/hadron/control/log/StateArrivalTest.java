package io.hadron.control.log;

import static org.assertj.core.api.Assertions.assertThat;

import io.hadron.control.session.BufferPool;
import io.hadron.control.session.HeapPayload;
import io.hadron.control.session.Payload;
import io.hadron.control.session.TrafficObserver;
import io.hadron.control.shard.ThreadedShard;
import io.hadron.core.model.NodeId;
import io.hadron.core.replication.PeerMessage;
import io.hadron.core.replication.PeerMessage.StateOffer;
import io.hadron.core.replication.ReplicaSet;
import io.hadron.core.replication.ReplicationInput.Designated;
import io.hadron.core.replication.StopReason;
import io.hadron.core.replication.TermIndex;
import io.hadron.storage.memory.MemoryDisk;
import io.hadron.storage.memory.MemoryStore;
import io.hadron.storage.memory.MemoryStores;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** A new replica is sent a state in parts while the cluster around it is not quiet. */
class StateArrivalTest {
    private static final NodeId SELF = new NodeId(1);
    private static final NodeId LEADER = new NodeId(2);
    private static final NodeId THIRD = new NodeId(3);
    private static final ReplicaSet ALL = ReplicaSet.of(SELF, LEADER, THIRD);
    private static final long GROUP = 5;
    private static final StateOffer OFFER =
            new StateOffer(4, 1, 7, new TermIndex(List.of(new TermIndex.Start(3, 0))), 7);

    private final List<Throwable> defects = new CopyOnWriteArrayList<>();
    private final List<PeerMessage> sent = new CopyOnWriteArrayList<>();
    private final List<StoredState> installed = new CopyOnWriteArrayList<>();
    private final MemoryStore store = MemoryStores.fresh(new MemoryDisk(), defects::add);
    private final ThreadedShard shard = new ThreadedShard("log", store, 1, defects::add);
    private final BufferPool buffers = bytes -> new HeapPayload(ByteBuffer.allocate(bytes));
    private final QuietListener listener =
            new QuietListener() {
                @Override
                public void replaced(StoredState state) {
                    installed.add(state);
                }
            };

    private volatile int confirmed = -1;
    private volatile long patienceMs = 10_000;
    private ReplicaLog log;

    /** Notes what is sent. */
    private final class Wire implements PeerPort {
        @Override
        public void send(NodeId to, long group, PeerMessage message, List<Payload> payload) {
            sent.add(message);
        }

        @Override
        public void confirm(NodeId to, long group, long copy, int parts) {
            confirmed = parts;
        }

        @Override
        public long patienceMs() {
            return patienceMs;
        }

        @Override
        public boolean isUp(NodeId peer) {
            return true;
        }
    }

    @BeforeEach
    void begin() {
        shard.start();
        LogServices services =
                new LogServices(
                        TestHost.of(SELF),
                        new Unheard(),
                        new LogReader(store, buffers, shard, TrafficObserver.NONE),
                        new Wire(),
                        shard::execute,
                        new ArrivalRoom(1 << 20));
        on(() -> log = TestHost.open(GROUP, false, shard, services, listener));
        on(() -> log.designated(new Designated(4, LEADER, ALL, 3, ALL, ReplicaSet.NONE)));
        on(() ->
                log.received(LEADER, new PeerMessage.FenceRequest(4, 1), PeerPayload.Records.NONE));
        until(() -> sent.stream().anyMatch(PeerMessage.Report.class::isInstance));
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

    private void part(int part, int parts) {
        part(part, parts, new byte[9]);
    }

    private void part(int part, int parts, byte[] value) {
        StateEntries.Entry entry = new StateEntries.Entry(new byte[] {'p', (byte) part}, value);
        StateEntries state = new StateEntries(List.of(entry));
        on(() -> log.received(LEADER, OFFER, new PeerPayload.StatePart(8, part, parts, state)));
    }

    @Test
    void whatHasArrivedIsKeptWhenConnectionsBreak() {
        part(0, 0);
        on(() -> log.peer(THIRD, false));
        part(1, 0);
        on(() -> log.peer(LEADER, false));
        on(() -> log.peer(LEADER, true));
        assertThat(confirmed).isEqualTo(2);
        part(2, 3);
        assertThat(installed).hasSize(1);
        until(() -> store.bounds(GROUP).lowMark() == OFFER.base());
        assertThat(confirmed).isEqualTo(3);
    }

    @Test
    void whatNobodyContinuesIsDropped() {
        patienceMs = 10;
        part(0, 0);
        until(() -> {
            part(2, 0); // says how many are here
            return confirmed == 0;
        });
        part(1, 2);
        assertThat(installed).isEmpty();
    }

    @Test
    void aStateThatTheProcessCanNotHoldStopsTheGroup() {
        byte[] large = new byte[32 << 20]; // held once, and counted each time
        for (int part = 0; listener.stops.isEmpty(); part++) {
            part(part, 0, large);
        }
        assertThat(listener.stops).containsExactly(StopReason.TOO_LARGE);
        assertThat(log.gaveUp()).isEqualTo(StopReason.TOO_LARGE);
        confirmed = -1;
        part(0, 0);
        assertThat(confirmed).as("it does not begin anew").isEqualTo(-1);
    }
}
