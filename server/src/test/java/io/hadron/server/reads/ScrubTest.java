package io.hadron.server.reads;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.hadron.control.log.ArrivalRoom;
import io.hadron.control.log.Arrivals;
import io.hadron.control.log.LogHost;
import io.hadron.control.log.LogListener;
import io.hadron.control.log.LogReader;
import io.hadron.control.log.LogServices;
import io.hadron.control.log.LogSizes;
import io.hadron.control.log.MalformedMessageException;
import io.hadron.control.log.PeerPayload;
import io.hadron.control.log.PeerPort;
import io.hadron.control.log.ReplicaLog;
import io.hadron.control.log.StoredState;
import io.hadron.control.log.TermReports;
import io.hadron.control.session.BufferPool;
import io.hadron.control.session.HeapPayload;
import io.hadron.control.session.Payload;
import io.hadron.control.session.TrafficObserver;
import io.hadron.core.model.NodeId;
import io.hadron.core.replication.PeerMessage;
import io.hadron.core.replication.ReplicaSet;
import io.hadron.core.replication.ReplicationInput.Designated;
import io.hadron.proto.batch.BatchBuilder;
import io.hadron.proto.batch.BatchCodec;
import io.hadron.proto.batch.BatchThinner;
import io.hadron.proto.batch.BatchView;
import io.hadron.proto.batch.Compression;
import io.hadron.proto.batch.GapBatch;
import io.hadron.proto.batch.ProducerStamp;
import io.hadron.server.shard.ShardThread;
import io.hadron.storage.memory.MemoryDisk;
import io.hadron.storage.memory.MemoryStore;
import io.hadron.storage.memory.MemoryStores;
import java.lang.reflect.Proxy;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Supplier;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ScrubTest {
    private static final NodeId SELF = new NodeId(1);
    private static final NodeId LEADER = new NodeId(2);
    private static final long GROUP = 5;
    private static final int FLIPPED_BIT = 300;

    private final List<Throwable> defects = new CopyOnWriteArrayList<>();
    private final List<PeerMessage> sent = new CopyOnWriteArrayList<>();
    private final MemoryDisk disk = new MemoryDisk();
    private final MemoryStore store = MemoryStores.fresh(disk, defects::add);
    private final ShardThread shard = new ShardThread("log", store, 1, defects::add);

    @Test
    void damageThatNobodyReadsIsFound() throws Exception {
        shard.start();
        ReplicaLog log = follower(2, 2);
        try (shard;
                Scrub scrub = new Scrub(store, () -> List.of(log), 1L << 40, 60_000)) {
            scrub.pass();
            assertThat(scrub.bytes()).isPositive();
            assertThat(disk.flipBit(GROUP, 2, FLIPPED_BIT)).isTrue();
            scrub.pass();
            assertThat(scrub.damaged()).as("offset 2 is not committed").isZero();
            assertThat(disk.flipBit(GROUP, 0, FLIPPED_BIT)).isTrue();
            scrub.pass();
            assertThat(scrub.damaged()).isOne();
            until(log::isRepairing);
        }
        assertThat(defects).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(longs = {0, 4, 6})
    void gapsAndThinnedBatchesAreCheckedLikeOthers(long damaged) throws Exception {
        shard.start();
        ReplicaLog log = follower(5, 8);
        ByteBuffer thinned =
                new BatchThinner(new BatchCodec(), 1_000)
                        .thin(BatchView.of(pairAt(6), 0), record -> record.offset() == 6);
        List<ByteBuffer> cleaned =
                List.of(
                        GapBatch.of(0, 4, 1, 1_000),
                        BatchThinner.emptied(BatchView.of(pairAt(4), 0)),
                        Objects.requireNonNull(thinned));
        int bytes = cleaned.stream().mapToInt(ByteBuffer::remaining).sum();
        AtomicBoolean replaced = new AtomicBoolean();
        shard.execute(() -> log.cleaning().replace(cleaned, () -> replaced.set(true)));
        until(replaced::get);
        try (shard;
                Scrub scrub = new Scrub(store, () -> List.of(log), 1L << 40, 60_000)) {
            scrub.pass();
            assertThat(scrub.bytes()).isEqualTo(bytes);
            assertThat(scrub.damaged()).isZero();

            assertThat(disk.flipBit(GROUP, damaged, FLIPPED_BIT)).isTrue();
            scrub.pass();
            assertThat(scrub.damaged()).isOne();
            until(log::isRepairing);
        }
        assertThat(defects).isEmpty();
    }

    @Test
    void eachRowIsReadOnce() throws Exception {
        shard.start();
        ReplicaLog log = follower(1, 0);
        shard.execute(() -> {
            for (byte key = 0; key < 7; key++) {
                log.rows().put(new byte[] {key}, new byte[400_000]);
            }
        });
        until(() -> log.rows().get(new byte[] {6}) != null);
        try (shard;
                Scrub scrub = new Scrub(store, () -> List.of(log), 1L << 40, 60_000)) {
            scrub.pass();
            assertThat(scrub.bytes()).isEqualTo(7 * 400_002);
        }
    }

    private static ByteBuffer pairAt(long offset) {
        BatchBuilder builder = new BatchBuilder(new BatchCodec()).begin(ByteBuffer.allocate(200));
        for (int i = 0; i < 2; i++) {
            assertThat(builder.tryAppend(1_000, null, new byte[] {1}, List.of())).isTrue();
        }
        ByteBuffer batch = builder.build(ProducerStamp.NONE, Compression.NONE);
        BatchView.setBaseOffset(batch, batch.position(), offset);
        BatchView.setLeaderEpoch(batch, batch.position(), 1);
        return batch;
    }

    /** Returns a log whose batches have two records each. */
    private ReplicaLog follower(int pairs, long committedEnd) throws MalformedMessageException {
        int end = 2 * pairs;
        ReplicaLog log = CompletableFuture.supplyAsync(this::open, shard).join();
        ReplicaSet all = ReplicaSet.of(SELF, LEADER, new NodeId(3));
        shard.execute(() -> {
            log.designated(new Designated(1, LEADER, all, 0, ReplicaSet.NONE, ReplicaSet.NONE));
            log.received(LEADER, new PeerMessage.FenceRequest(1, 1), PeerPayload.Records.NONE);
        });
        until(() -> sent.stream().anyMatch(PeerMessage.Report.class::isInstance));
        ByteBuffer batches = ByteBuffer.allocate(1_000);
        for (int offset = 0; offset < end; offset += 2) {
            batches.put(pairAt(offset));
        }
        var entries = new PeerMessage.Entries(1, 1, 0, 1, 0, end, committedEnd, 0);
        var payload = Arrivals.check(entries, new HeapPayload(batches.flip()));
        shard.execute(() -> log.received(LEADER, entries, payload));
        until(() -> store.bounds(GROUP).end() == end);
        return log;
    }

    private ReplicaLog open() {
        BufferPool buffers = bytes -> new HeapPayload(ByteBuffer.allocate(bytes));
        PeerPort peers =
                new PeerPort() {
                    @Override
                    public void send(
                            NodeId to, long group, PeerMessage message, List<Payload> batches) {
                        sent.add(message);
                    }

                    @Override
                    public boolean isUp(NodeId peer) {
                        return true;
                    }
                };
        LogServices services =
                new LogServices(
                        LogHost.of(
                                SELF, InstantSource.system(), () -> 1, LogSizes.ofHeap(256 << 20)),
                        ignoring(TermReports.class),
                        new LogReader(store, buffers, shard, TrafficObserver.NONE),
                        peers,
                        shard::execute,
                        new ArrivalRoom(1 << 20));
        return new ReplicaLog(
                GROUP,
                false,
                0,
                StoredState.onDisk(store, GROUP),
                shard,
                services,
                ignoring(LogListener.class));
    }

    private static <T> T ignoring(Class<T> listener) {
        return listener.cast(
                Proxy.newProxyInstance(
                        listener.getClassLoader(), new Class<?>[] {listener}, (_, _, _) -> null));
    }

    private void until(Supplier<Boolean> condition) {
        await().atMost(Duration.ofSeconds(60))
                .until(() -> {
                    shard.execute(store::runPending);
                    return CompletableFuture.supplyAsync(condition, shard).get();
                });
    }
}
