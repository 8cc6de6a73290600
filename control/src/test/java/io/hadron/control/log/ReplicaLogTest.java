package io.hadron.control.log;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;

import io.hadron.control.session.BufferPool;
import io.hadron.control.session.HeapPayload;
import io.hadron.control.session.Payload;
import io.hadron.control.session.TrafficObserver;
import io.hadron.control.shard.StoredBatch;
import io.hadron.control.shard.ThreadedShard;
import io.hadron.core.model.NodeId;
import io.hadron.core.replication.PeerMessage;
import io.hadron.core.replication.ReplicaSet;
import io.hadron.core.replication.ReplicationInput.Designated;
import io.hadron.core.replication.StopReason;
import io.hadron.core.replication.TermIndex;
import io.hadron.proto.batch.BatchBuilder;
import io.hadron.proto.batch.BatchView;
import io.hadron.storage.SpaceState;
import io.hadron.storage.StoreOp;
import io.hadron.storage.StoreWrite;
import io.hadron.storage.memory.MemoryDisk;
import io.hadron.storage.memory.MemoryStore;
import io.hadron.storage.memory.MemoryStores;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BooleanSupplier;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** A follower's log with a disk that works only when it is asked to, and no memory for tails. */
class ReplicaLogTest {
    private static final NodeId SELF = new NodeId(1);
    private static final NodeId LEADER = new NodeId(2);
    private static final ReplicaSet BOTH = ReplicaSet.of(SELF, LEADER);
    private static final long GROUP = 5;

    private final List<Throwable> defects = new CopyOnWriteArrayList<>();
    private final AtomicBoolean room = new AtomicBoolean(true);
    private final List<PeerMessage> sent = new CopyOnWriteArrayList<>();
    private final MemoryDisk disk = new MemoryDisk();
    private final MemoryStore store = MemoryStores.fresh(disk, defects::add);
    private final ThreadedShard shard = new ThreadedShard("log", store, 1, defects::add);
    private final BufferPool buffers = bytes -> new HeapPayload(ByteBuffer.allocate(bytes));
    private final LogReader reader = new LogReader(store, buffers, shard, TrafficObserver.NONE);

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

        @Override
        public void flush() {}
    }

    @AfterEach
    void end() throws InterruptedException {
        shard.close();
        assertThat(defects).isEmpty();
    }

    private static PeerPayload batches(PeerMessage.Entries entries) {
        ByteBuffer all = ByteBuffer.allocate(10_000);
        for (long at = entries.base(); at < entries.end(); at++) {
            ByteBuffer batch = BatchBuilder.single(1_000, null, new byte[] {1}, List.of());
            BatchView.setBaseOffset(batch, batch.position(), at);
            BatchView.setLeaderEpoch(batch, batch.position(), (int) entries.entryTerm());
            all.put(batch);
        }
        try {
            return Arrivals.check(entries, new HeapPayload(all.flip()));
        } catch (MalformedMessageException e) {
            throw new IllegalStateException(e);
        }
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
        on(() ->
                log.designated(
                        new Designated(
                                term,
                                LEADER,
                                BOTH,
                                term - 1,
                                term == 1 ? ReplicaSet.NONE : BOTH,
                                ReplicaSet.NONE)));
        on(() ->
                log.received(
                        LEADER,
                        new PeerMessage.FenceRequest(term, term),
                        PeerPayload.Records.NONE));
        until(() ->
                sent.stream().anyMatch(m -> m instanceof PeerMessage.Report r && r.term() == term));
    }

    private void push(ReplicaLog log, PeerMessage.Entries entries) {
        PeerPayload payload = batches(entries);
        on(() -> log.received(LEADER, entries, payload));
    }

    @Test
    void whatIsCutIsNotReadWhileItIsStillOnTheDisk() {
        shard.start();
        ReplicaLog log = open(new QuietListener());
        lead(log, 1);
        push(log, new PeerMessage.Entries(1, 1, 0, 1, 0, 3, 0, 0));
        until(() -> store.bounds(GROUP).end() == 3);
        lead(log, 2);
        push(log, new PeerMessage.Entries(2, 2, 1, 2, 1, 2, 2, 0));
        assertThat(log.committedEnd()).isEqualTo(2);

        CompletableFuture<Integer> epoch = new CompletableFuture<>();
        on(() -> {
            LogRead now = reader.readNow(log, 1, 2, 1_000);
            assertThat(now).isEqualTo(new ReadResult.Batches(List.of()));
            reader.read(log, 1, 2, 1_000, result -> read(result, epoch));
        });
        for (int i = 0; i < 10; i++) {
            on(() -> {}); // the readers' turns
        }
        assertThat(epoch).as("the disk still has another term's batch").isNotDone();
        until(epoch::isDone);
        assertThat(epoch).isCompletedWithValue(2);
    }

    @Test
    void nothingIsPushedToANodeThatTakesNoMore() {
        shard.start();
        ReplicaLog log = open(new QuietListener());
        room.set(false);
        on(() ->
                log.designated(new Designated(1, SELF, BOTH, 0, ReplicaSet.NONE, ReplicaSet.NONE)));
        until(() -> sent.stream().anyMatch(m -> m instanceof PeerMessage.FenceRequest));
        on(() ->
                log.received(
                        LEADER,
                        new PeerMessage.Report(1, 1, TermIndex.EMPTY, 0, 0, 0),
                        PeerPayload.Records.NONE));
        until(() -> store.bounds(GROUP).end() == 1);
        assertThat(sent).noneMatch(m -> m instanceof PeerMessage.Entries);
        room.set(true);
        until(() -> sent.stream().anyMatch(m -> m instanceof PeerMessage.Entries));
    }

    /** The store looks at its free space when it writes. */
    private void resize(long capacity, SpaceState expected) {
        on(() -> {
            disk.limitCapacity(capacity);
            store.submit(new StoreWrite(List.of(ReplicaLog.fence(GROUP + 1, 1)), () -> {}));
        });
        until(() -> store.health().space() == expected);
    }

    private boolean isAcknowledged(long term, long end) {
        return sent.contains(new PeerMessage.EntriesAck(term, term, end));
    }

    @Test
    void aFollowerWithAFullDiskFallsBehindAndCatchesUpWhenThereIsRoom() {
        shard.start();
        ReplicaLog log = open(new QuietListener(), true);
        lead(log, 1);
        push(log, new PeerMessage.Entries(1, 1, 0, 1, 0, 3, 0, 0));
        resize(1 << 20, SpaceState.FULL);
        var next = new PeerMessage.Entries(1, 1, 1, 1, 3, 5, 3, 0);
        push(log, next);
        assertThat(log.endOffset()).isEqualTo(3);
        assertThat(log.committedEnd()).isEqualTo(3);
        assertThat(isAcknowledged(1, 5)).isFalse();

        resize(1L << 40, SpaceState.OK);
        push(log, next);
        until(() -> isAcknowledged(1, 5));
    }

    @Test
    void aFullDiskTakesTheRecordsThatANewTermWaitsFor() {
        var older = new PeerMessage.Entries(2, 1, 1, 1, 3, 5, 3, 0);
        var newer = new PeerMessage.Entries(2, 1, 2, 2, 3, 5, 3, 0);
        long later = FullDisk.PATIENCE_NANOS;
        FullDisk full = new FullDisk();
        full.established(1);
        assertThat(full.admit(older, batches(older), 3, 0)).isNotEqualTo(older);
        assertThat(full.admit(older, batches(older), 3, later)).isEqualTo(older);
        assertThat(full.admit(newer, batches(newer), 3, later)).isNotEqualTo(newer);
        full.established(2);
        assertThat(full.admit(older, batches(older), 3, 2 * later)).isNotEqualTo(older);
    }

    /** A complaint would make the leader send the omitted records again at once, without end. */
    @Test
    void aFullDiskDoesNotComplainOfTheGapThatItHasMade() {
        var beyond = new PeerMessage.Entries(2, 1, 1, 1, 5, 5, 3, 0);
        assertThat(new FullDisk().admit(beyond, PeerPayload.Records.NONE, 3, 0))
                .isEqualTo(new PeerMessage.CommitNotice(2, 3, 0));
    }

    private ReplicaLog open(LogListener listener) {
        return open(listener, false);
    }

    private ReplicaLog open(LogListener listener, boolean partition) {
        LogServices services =
                new LogServices(
                        TestHost.of(SELF),
                        reports,
                        reader,
                        new Wire(),
                        shard::execute,
                        new ArrivalRoom(1 << 20));
        return CompletableFuture.supplyAsync(
                        () -> TestHost.open(GROUP, partition, shard, services, listener), shard)
                .join();
    }

    @Test
    void aFollowerThatHearsTwoLeadersStopsAndTheNodeLivesOn() {
        shard.start();
        QuietListener listener = new QuietListener();
        ReplicaLog log = open(listener);
        lead(log, 1);
        on(() ->
                log.received(
                        new NodeId(3),
                        new PeerMessage.FenceRequest(1, 9),
                        PeerPayload.Records.NONE));
        assertThat(listener.stops).containsExactly(StopReason.CONTRADICTED);
        assertThat(log.gaveUp()).isEqualTo(StopReason.CONTRADICTED);
        assertThat(reports.gaveUp).as("it did not lead").isEmpty();
        int before = sent.size();
        push(log, new PeerMessage.Entries(1, 1, 0, 1, 0, 3, 0, 0));
        on(() ->
                log.received(LEADER, new PeerMessage.FenceRequest(2, 2), PeerPayload.Records.NONE));
        assertThat(sent).hasSize(before);
        assertThat(listener.stops).hasSize(1);
    }

    @Test
    void aLeaderThatIsToldTheImpossibleLeavesToAnother() {
        shard.start();
        QuietListener listener = new QuietListener();
        ReplicaLog log = open(listener);
        on(() ->
                log.designated(new Designated(1, SELF, BOTH, 0, ReplicaSet.NONE, ReplicaSet.NONE)));
        until(() -> sent.stream().anyMatch(m -> m instanceof PeerMessage.FenceRequest));
        on(() ->
                log.received(
                        LEADER,
                        new PeerMessage.Report(1, 1, TermIndex.EMPTY, 0, 0, 0),
                        PeerPayload.Records.NONE));
        until(() -> store.bounds(GROUP).end() == 1);
        on(() ->
                log.received(
                        LEADER, new PeerMessage.EntriesAck(1, 1, 99), PeerPayload.Records.NONE));
        assertThat(log.gaveUp()).isEqualTo(StopReason.CONTRADICTED);
        assertThat(reports.gaveUp).isNotEmpty().containsOnly(1L);
        on(() ->
                log.designated(new Designated(3, SELF, BOTH, 0, ReplicaSet.NONE, ReplicaSet.NONE)));
        assertThat(reports.gaveUp).as("the controller decides what next").containsOnly(1L);
        assertThat(log.term()).isEqualTo(3);
    }

    @Test
    void aDamagedReplicaAsksForItsRepair() {
        shard.start();
        ReplicaLog log = open(new QuietListener());
        ReplicaSet all = ReplicaSet.of(SELF, LEADER, new NodeId(3));
        on(() ->
                log.designated(
                        new Designated(1, LEADER, all, 0, ReplicaSet.NONE, ReplicaSet.NONE)));
        on(() ->
                log.received(LEADER, new PeerMessage.FenceRequest(1, 1), PeerPayload.Records.NONE));
        until(() -> sent.stream().anyMatch(m -> m instanceof PeerMessage.Report));
        push(log, new PeerMessage.Entries(1, 1, 0, 1, 0, 3, 2, 0));
        until(() -> store.bounds(GROUP).end() == 3);
        on(() -> log.damaged(new ReadResult.Damaged(0, "a flipped bit")));
        on(() -> assertThat(reports.repairs).containsExactly(1L));
        assertThat(log.isRepairing()).isTrue();
    }

    @Test
    void aReplicaWhoseDiskMakesNoSenseIsMadeAnew() {
        shard.start();
        TermIndex terms = new TermIndex(List.of(new TermIndex.Start(7, 0)));
        AtomicBoolean stored = new AtomicBoolean();
        on(() -> {
            shard.write(ReplicaLog.fence(GROUP, 5)); // below the last term of its log
            shard.write(
                    new StoreOp.PutState(GROUP, "rt".getBytes(US_ASCII), terms.encode()),
                    () -> stored.set(true));
        });
        until(stored::get);
        QuietListener listener = new QuietListener();
        ReplicaLog log = open(listener);
        assertThat(log.gaveUp()).isNull();
        NodeId third = new NodeId(3);
        ReplicaSet all = ReplicaSet.of(SELF, LEADER, third);
        on(() -> log.designated(new Designated(8, LEADER, all, 7, all, ReplicaSet.NONE)));
        assertThat(listener.stops).containsExactly(StopReason.DAMAGED);
        assertThat(reports.repairs).containsExactly(8L);
        on(() ->
                log.received(LEADER, new PeerMessage.FenceRequest(8, 1), PeerPayload.Records.NONE));
        assertThat(sent).isEmpty();
        Designated learning = new Designated(9, LEADER, all, 7, all, ReplicaSet.of(SELF));
        on(() -> assertThat(log.isToBeDropped(learning)).isTrue());
    }

    private static void read(LogRead result, CompletableFuture<Integer> epoch) {
        if (!(result instanceof ReadResult.Batches found)) {
            epoch.completeExceptionally(new IllegalStateException(String.valueOf(result)));
            return;
        }
        StoredBatch batch = found.batches().getFirst();
        epoch.complete(BatchView.of(batch.payload().bytes(), 0).leaderEpoch());
        found.batches().forEach(each -> each.payload().release());
    }

    private final Unheard reports = new Unheard();
}
