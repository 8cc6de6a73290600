package io.hadron.control.log;

import static org.assertj.core.api.Assertions.assertThat;

import io.hadron.control.session.HeapPayload;
import io.hadron.control.session.Payload;
import io.hadron.control.session.TrafficObserver;
import io.hadron.control.shard.SteppedShard;
import io.hadron.core.model.NodeId;
import io.hadron.core.replication.PeerMessage;
import io.hadron.core.replication.PushWindow;
import io.hadron.core.replication.ReplicaSet;
import io.hadron.core.replication.ReplicationInput;
import io.hadron.core.replication.ReplicationInput.Designated;
import io.hadron.proto.batch.BatchBuilder;
import io.hadron.storage.StoreOp;
import io.hadron.storage.memory.MemoryDisk;
import io.hadron.storage.memory.MemoryStore;
import io.hadron.storage.memory.MemoryStores;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.stream.IntStream;
import org.assertj.core.api.Assertions;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A replica gets a state whose rows are many times larger than its heap. */
class RowCopyTest {
    private static final NodeId LEADER = new NodeId(1);
    private static final NodeId LEARNER = new NodeId(2);
    private static final long GROUP = 5;
    private static final int ROWS = 100;
    private static final int ROW_BYTES = 100;
    private static final byte[] HEAD = {'c'};
    private static final LogSizes SIZES =
            new LogSizes(PushWindow.DEFAULT, 1_000, 500, 1_000, 1_000);

    private final Deque<Runnable> wire = new ArrayDeque<>();
    private final Set<Long> copies = new HashSet<>();
    private final Side leader = new Side(LEADER, new MemoryDisk());
    private Side learner = new Side(LEARNER, new MemoryDisk());
    private int version;
    private int confirmed;

    private final class Side extends QuietListener implements PeerPort {
        final MemoryDisk disk;
        final MemoryStore store;
        final SteppedShard shard;
        final ReplicaLog log;

        Side(NodeId id, MemoryDisk disk) {
            this.disk = disk;
            store = MemoryStores.fresh(disk, Assertions::fail);
            shard = new SteppedShard(store);
            LogReader reader =
                    new LogReader(
                            store,
                            bytes -> new HeapPayload(ByteBuffer.allocate(bytes)),
                            shard,
                            TrafficObserver.NONE);
            log =
                    TestHost.open(
                            GROUP,
                            false,
                            shard,
                            new LogServices(
                                    TestHost.of(id, SIZES),
                                    new Unheard(),
                                    reader,
                                    this,
                                    shard::execute,
                                    new ArrivalRoom(1 << 20)),
                            this);
        }

        void run(long ms) {
            shard.execute(() -> {});
            shard.pass(ms);
        }

        void designate() {
            ReplicaSet alone = ReplicaSet.of(LEADER);
            log.designated(
                    new Designated(1, LEADER, alone, 0, ReplicaSet.NONE, ReplicaSet.of(LEARNER)));
            run(0);
        }

        /** Checks that the rows are those of the snapshot, and returns its version. */
        int version(StoredState state) {
            byte[] head = state.get(HEAD);
            int stored = head == null ? 0 : ByteBuffer.wrap(head).getInt();
            List<Integer> keys = new ArrayList<>();
            log.rows()
                    .forEach(
                            key(0),
                            key(Integer.MAX_VALUE),
                            (key, _) -> keys.add(ByteBuffer.wrap(key).getInt()));
            assertThat(keys)
                    .isEqualTo(
                            IntStream.range(stored, stored == 0 ? 0 : stored + ROWS)
                                    .boxed()
                                    .toList());
            return stored;
        }

        int version() {
            return version(StoredState.onDisk(store, GROUP));
        }

        @Override
        public void replaced(StoredState state) {
            int _ = version(state);
        }

        @Override
        public void send(NodeId to, long group, PeerMessage message, List<Payload> payload) {
            ByteBuffer bytes = ByteBuffer.allocate(payload.stream().mapToInt(Payload::size).sum());
            payload.forEach(part -> bytes.put(part.bytes()));
            try {
                PeerPayload checked =
                        Arrivals.check(
                                message, payload.isEmpty() ? null : new HeapPayload(bytes.flip()));
                if (checked instanceof PeerPayload.StatePart part) {
                    copies.add(part.copy());
                }
                wire.add(() ->
                        (to.equals(LEADER) ? leader : learner)
                                .log.received(log.node(), message, checked));
            } catch (MalformedMessageException e) {
                throw new AssertionError(e);
            }
        }

        @Override
        public void confirm(NodeId to, long group, long copy, int parts) {
            confirmed = parts;
            wire.add(() -> leader.log.confirmed(LEARNER, copy, parts));
        }

        @Override
        public boolean isUp(NodeId peer) {
            return true;
        }
    }

    private static byte[] key(int number) {
        return ByteBuffer.allocate(Integer.BYTES).putInt(number).array();
    }

    @BeforeEach
    void begin() {
        leader.designate();
        learner.designate();
        leader.log.step(new ReplicationInput.EstablishedAccepted(1));
        fallBehind();
    }

    /** The rows of version n have the keys from n on. Version 0 has none. */
    private void snapshot(int next) {
        leader.log.append(
                new HeapPayload(BatchBuilder.single(1, null, HEAD, List.of())), 1, () -> {});
        leader.run(0);
        version = next;
        leader.log.rows().deleteRange(key(0), key(Integer.MAX_VALUE));
        for (int i = 0; i < ROWS && next > 0; i++) {
            leader.log.rows().put(key(next + i), new byte[ROW_BYTES]);
        }
        leader.shard.write(new StoreOp.PutState(GROUP, HEAD, key(next)));
        leader.log.trim(leader.log.committedEnd());
        leader.run(0);
    }

    private void fallBehind() {
        fallBehind(version + 1);
    }

    private void fallBehind(int next) {
        leader.log.peer(LEARNER, false);
        wire.clear();
        snapshot(next);
        confirmed = 0;
        leader.log.peer(LEARNER, true);
    }

    private void step() {
        Runnable message = wire.poll();
        if (message != null) {
            message.run();
        }
        leader.run(message == null ? 100 : 1);
        learner.run(message == null ? 100 : 1);
    }

    private void until(BooleanSupplier condition) {
        for (int steps = 0; !condition.getAsBoolean(); steps++) {
            assertThat(steps).isLessThan(5_000);
            step();
        }
    }

    private void catchUp() {
        until(() -> learner.version() == version && wire.isEmpty());
        assertNothingStaged();
        assertThat(learner.stops).isEmpty();
    }

    private void assertNothingStaged() {
        assertThat(learner.store.stateBytes(GROUP))
                .isCloseTo(leader.store.stateBytes(GROUP), Assertions.within((long) ROW_BYTES));
    }

    @Test
    void eachStateReplacesAllRowsOfTheLastOne() {
        for (int next : new int[] {2, 0, 3, 0, 4, 5}) {
            catchUp();
            fallBehind(next);
        }
        catchUp();
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 1})
    void aPowerCutLeavesTheOldStateOrTheNewOne(int earlierCopies) {
        for (int i = 0; i < earlierCopies; i++) {
            catchUp();
            fallBehind();
        }
        for (int steps = 0; steps < 30; steps++) {
            catchUp();
            fallBehind();
            IntStream.range(0, steps).forEach(_ -> step());
            learner.disk.stallSyncs(true);
            step();
            learner.disk.crash(MemoryDisk.Crash.LOSE_UNSYNCED, new Random(steps));
            learner.disk.stallSyncs(false);
            learner = new Side(LEARNER, learner.disk);
            learner.designate();
            assertThat(learner.version())
                    .isEqualTo(
                            learner.log.lowMark() == leader.log.lowMark() ? version : version - 1);
            assertNothingStaged();
            leader.log.peer(LEARNER, true);
        }
    }

    @Test
    void oneCopySufficesWhileTheLeaderTakesSnapshots() {
        until(() -> confirmed > 0);
        while (learner.version() == 0) {
            snapshot(version + 1);
            step();
        }
        until(() -> learner.log.endOffset() == leader.log.endOffset());
        assertThat(copies).hasSize(1);
        until(() -> leader.log.lowMark() == leader.log.endOffset());
    }

    @Test
    void aSlowDiskHoldsTheSenderBack() {
        until(() -> confirmed == 2);
        learner.disk.stallSyncs(true);
        until(wire::isEmpty);
        assertThat(confirmed).isEqualTo(2);
        assertThat(learner.log.lowMark()).isZero();
        learner.disk.stallSyncs(false);
        catchUp();
        assertThat(copies).hasSize(1);
    }

    @Test
    void anAbandonedCopyKeepsNeitherRowsNorLog() {
        until(() -> confirmed == 5);
        leader.log.peer(LEARNER, false);
        snapshot(2);
        for (int second = 0; second < 70; second++) {
            leader.run(1_000);
            learner.run(1_000);
        }
        assertThat(learner.store.stateBytes(GROUP)).isLessThan(ROW_BYTES);
        assertThat(leader.log.lowMark()).isEqualTo(leader.log.endOffset());
    }

    @Test
    void aFullDiskTakesNoRowsAndOnlyAMarginOfLog() {
        setFull(true);
        IntStream.range(0, 200).forEach(_ -> step());
        assertThat(confirmed).isZero();
        setFull(false);
        catchUp();

        setFull(true);
        ByteBuffer batch = BatchBuilder.single(1, null, new byte[1 << 20], List.of());
        for (long bytes = 0;
                bytes < FullDisk.MARGIN_BYTES + (4 << 20);
                bytes += batch.remaining()) {
            leader.log.append(
                    new HeapPayload(
                            ByteBuffer.allocate(batch.remaining()).put(batch.duplicate()).flip()),
                    1,
                    () -> {});
            IntStream.range(0, 4).forEach(_ -> step());
        }
        assertThat(learner.store.bounds(GROUP).sizeBytes() - FullDisk.MARGIN_BYTES)
                .isBetween(0L, 2L << 20);
        setFull(false);
        until(() -> learner.log.endOffset() == leader.log.endOffset());
    }

    private void setFull(boolean full) {
        learner.disk.limitCapacity(full ? 2 * FullDisk.MARGIN_BYTES : 1L << 40);
        learner.shard.write(
                new StoreOp.DeleteState(GROUP + 1, HEAD)); // the store looks after a write
        learner.run(0);
    }
}
