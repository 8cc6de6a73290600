package io.hadron.control.consumer;

import static org.assertj.core.api.Assertions.assertThat;

import io.hadron.control.log.ArrivalRoom;
import io.hadron.control.log.LogReader;
import io.hadron.control.log.LogServices;
import io.hadron.control.log.LogSizes;
import io.hadron.control.log.PeerPort;
import io.hadron.control.log.TermReports;
import io.hadron.control.log.TestHost;
import io.hadron.control.session.BufferPool;
import io.hadron.control.session.LeaderHints;
import io.hadron.control.session.OutOfBuffersException;
import io.hadron.control.session.TrafficObserver;
import io.hadron.control.shard.ReadMemory;
import io.hadron.control.shard.ThreadedShard;
import io.hadron.control.share.Shares;
import io.hadron.control.stream.NoTransactions;
import io.hadron.control.stream.PartitionPlace;
import io.hadron.control.stream.ProduceAnswer;
import io.hadron.control.stream.ProduceCall;
import io.hadron.control.stream.StreamClock;
import io.hadron.control.stream.StreamController;
import io.hadron.control.stream.StreamServices;
import io.hadron.control.stream.TransactionPost;
import io.hadron.core.cluster.MetadataView;
import io.hadron.core.cluster.state.MetadataState;
import io.hadron.core.model.GroupSpec;
import io.hadron.core.model.Labels;
import io.hadron.core.model.NodeId;
import io.hadron.core.model.ObjectId;
import io.hadron.core.model.ObjectMeta;
import io.hadron.core.model.ObjectName;
import io.hadron.core.model.QualifiedName;
import io.hadron.core.model.SchemaObject;
import io.hadron.core.model.StreamSpec;
import io.hadron.core.partition.AckLevel;
import io.hadron.core.partition.BatchInfo;
import io.hadron.core.partition.PartitionLimits;
import io.hadron.core.replication.ReplicaSet;
import io.hadron.core.replication.ReplicationInput;
import io.hadron.core.replication.StopReason;
import io.hadron.proto.batch.BatchBuilder;
import io.hadron.proto.batch.BatchCodec;
import io.hadron.proto.batch.Compression;
import io.hadron.proto.batch.ProducerStamp;
import io.hadron.proto.batch.RecordHeader;
import io.hadron.proto.wire.Failure;
import io.hadron.storage.OpenRequest;
import io.hadron.storage.StorageConfig;
import io.hadron.storage.StorageLimits;
import io.hadron.storage.StoreObserver;
import io.hadron.storage.StoreOp;
import io.hadron.storage.StoreOpening;
import io.hadron.storage.memory.MemoryDisk;
import io.hadron.storage.memory.MemoryStore;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * One partition with its consumer controller on a shard. The store works only when {@link #until}
 * lets it, on the shard's thread.
 */
final class PartitionBench implements AutoCloseable {
    static final long STREAM_GROUP = 1;
    static final long CONSUMER_GROUP = 2;
    private static final NodeId SELF = new NodeId(1);
    private static final UUID CLUSTER = new UUID(1, 1);
    private static final long PATIENCE_NANOS = TimeUnit.SECONDS.toNanos(30);

    final List<Throwable> defects = new CopyOnWriteArrayList<>();
    final FakeDirectory directory = new FakeDirectory();
    final AtomicInteger handovers = new AtomicInteger();
    final AtomicInteger buffersToRefuse = new AtomicInteger();
    final FakeSession session = new FakeSession();
    final BenchClock clock = new BenchClock();
    final AtomicLong deliveredBytes = new AtomicLong();
    final MemoryStore store;
    final ThreadedShard shard;
    final LogReader reader;
    final StreamController partition;
    final ConsumerController consumers;
    private ReplicaSet learners = ReplicaSet.NONE;

    PartitionBench(MemoryDisk disk, FakeDirectory known, long term) {
        this(disk, known, term, StorageLimits.DEFAULT, 16 << 20);
    }

    PartitionBench(
            MemoryDisk disk, FakeDirectory known, long term, StorageLimits limits, long tailBytes) {
        this(disk, known, term == 1, LeaderHints.NONE, limits, new Host(tailBytes));
        lead(term);
    }

    /** The partition of the stream {@code orders} of a schema, on a node with this heap. */
    PartitionBench(MemoryDisk disk, long term, MetadataView schema, long heapBytes) {
        this(
                disk,
                new FakeDirectory(),
                term == 1,
                LeaderHints.NONE,
                StorageLimits.DEFAULT,
                new Host(16 << 20, LogSizes.ofHeap(heapBytes), schema));
        lead(term);
    }

    PartitionBench(MemoryDisk disk, FakeDirectory known, long term, MetadataView schema) {
        this(
                disk,
                known,
                term == 1,
                LeaderHints.NONE,
                StorageLimits.DEFAULT,
                new Host(16 << 20, LogSizes.ofHeap(1 << 30), schema));
        lead(term);
    }

    PartitionBench(FakeDirectory known, LogSizes sizes) {
        this(
                new MemoryDisk(),
                known,
                true,
                LeaderHints.NONE,
                StorageLimits.DEFAULT,
                new Host(16 << 20, sizes, MetadataState.genesis()));
        lead(1);
    }

    /** Has a learner that is down. */
    PartitionBench(
            MemoryDisk disk, long term, MetadataView schema, LogSizes sizes, NodeId learner) {
        this(
                disk,
                new FakeDirectory(),
                term == 1,
                LeaderHints.NONE,
                StorageLimits.DEFAULT,
                new Host(16 << 20, sizes, schema));
        learners = ReplicaSet.of(learner);
        lead(term);
    }

    /** One of several partitions of the stream {@code orders}. */
    PartitionBench(MemoryDisk disk, long term, TransactionPost post, int index, long heapBytes) {
        this(
                disk,
                new FakeDirectory(),
                term == 1,
                LeaderHints.NONE,
                StorageLimits.DEFAULT,
                new Host(16 << 20, LogSizes.ofHeap(heapBytes), post, index));
        lead(term);
    }

    private record Host(long tailBytes, LogSizes sizes, TransactionPost post, int index) {
        Host(long tailBytes, LogSizes sizes, MetadataView schema) {
            this(tailBytes, sizes, new NoTransactions(schema), 0);
        }

        Host(long tailBytes) {
            this(
                    tailBytes,
                    LogSizes.ofHeap(Runtime.getRuntime().maxMemory()),
                    MetadataState.genesis());
        }
    }

    /** Nobody has been named the leader yet. */
    PartitionBench(LeaderHints hints) {
        this(
                new MemoryDisk(),
                new FakeDirectory(),
                true,
                hints,
                StorageLimits.DEFAULT,
                new Host(16 << 20));
    }

    private PartitionBench(
            MemoryDisk disk,
            FakeDirectory known,
            boolean fresh,
            LeaderHints hints,
            StorageLimits limits,
            Host host) {
        SchemaObject.StreamInfo stream =
                host.post.metadata().stream(QualifiedName.of("default", "orders"));
        directory.groups.putAll(known.groups);
        StoreOpening opening =
                MemoryStore.open(
                        disk,
                        StorageConfig.at(Path.of("memory")).withLimits(limits),
                        fresh ? OpenRequest.create(CLUSTER, 1) : OpenRequest.existing(CLUSTER, 1),
                        new UUID(2, 2),
                        fault -> defects.add(fault.cause()),
                        new StoreObserver() {});
        store = (MemoryStore) ((StoreOpening.Opened) opening).store();
        shard = new ThreadedShard("bench", store, host.tailBytes, defects::add);
        shard.start();
        BufferPool buffers =
                bytes -> {
                    if (buffersToRefuse.getAndUpdate(left -> Math.max(0, left - 1)) > 0) {
                        throw new OutOfBuffersException("no buffer");
                    }
                    return new CountedPayload(ByteBuffer.allocate(bytes));
                };
        reader = new LogReader(store, buffers, shard, TrafficObserver.NONE);
        TermReports reports = new AlwaysAccepted();
        LogServices logs =
                new LogServices(
                        TestHost.of(SELF, host.sizes),
                        reports,
                        reader,
                        PeerPort.NONE,
                        shard::execute,
                        new ArrivalRoom(1 << 20));
        partition =
                ask(() ->
                        new StreamController(
                                new PartitionPlace(
                                        stream == null ? new ObjectId(7) : stream.id(),
                                        QualifiedName.of("default", "orders"),
                                        host.index),
                                STREAM_GROUP,
                                stream == null ? StreamSpec.standard() : stream.spec(),
                                shard,
                                new StreamServices(
                                        logs,
                                        hints,
                                        PartitionLimits.DEFAULT,
                                        TrafficObserver.NONE,
                                        new Shares(1 << 20),
                                        clock,
                                        host.post)));
        consumers =
                ask(() ->
                        new ConsumerController(
                                CONSUMER_GROUP,
                                partition,
                                directory,
                                new ConsumerServices(
                                        logs,
                                        LeaderHints.NONE,
                                        buffers,
                                        new ReadMemory(64 << 20),
                                        new TrafficObserver() {
                                            @Override
                                            public void delivered(
                                                    ObjectId stream, long records, long bytes) {
                                                deliveredBytes.addAndGet(bytes);
                                            }
                                        },
                                        clock)));
    }

    /** The partition's clock, which a test may replace. */
    static final class BenchClock implements StreamClock {
        volatile StreamClock now = StreamClock.of(InstantSource.system());

        @Override
        public Instant instant() {
            return now.instant();
        }

        @Override
        public long keptFrom(long retentionMs) {
            return now.keptFrom(retentionMs);
        }

        @Override
        public long wallAheadMs() {
            return now.wallAheadMs();
        }
    }

    /** Names this node the leader of both groups, and waits until it serves. */
    void lead(long term) {
        on(() -> partition.log().designated(designated(term)));
        if (partition.gaveUp() == null) {
            on(() -> consumers.log().designated(designated(term)));
        }
        until(this::isSettled);
    }

    private boolean isSettled() {
        boolean consumersAre = consumers.isLeading() || consumers.gaveUp() != null;
        return partition.log().gaveUp() != null || (partition.isServing() && consumersAre);
    }

    ReplicationInput.Designated designated(long term) {
        ReplicaSet alone = ReplicaSet.of(SELF);
        return new ReplicationInput.Designated(
                term, SELF, alone, term - 1, term == 1 ? ReplicaSet.NONE : alone, learners);
    }

    /** The cluster controller of a test. */
    private final class AlwaysAccepted implements TermReports {
        @Override
        public void established(long group, long term) {
            ReplicationInput accepted = new ReplicationInput.EstablishedAccepted(term);
            shard.execute(() -> {
                if (group == STREAM_GROUP) {
                    partition.log().step(accepted);
                } else {
                    consumers.log().step(accepted);
                }
            });
        }

        @Override
        public void newTermNeeded(long group, long term, @Nullable NodeId leader) {
            defects.add(new IllegalStateException("term " + term + " is not new"));
        }

        @Override
        public void learnerCaughtUp(long group, long term, NodeId replica) {}

        @Override
        public void replicaDamaged(
                long group, long term, NodeId replica, long acked, long reported) {}

        @Override
        public void leaderGaveUp(long group, long term) {
            handovers.incrementAndGet();
        }

        @Override
        public void repairNeeded(long group, long term) {
            defects.add(new IllegalStateException("group " + group + " is damaged"));
        }
    }

    /** Stops both replicas, and cuts their logs within the last term. */
    void cut(long inputEnd, long logEnd) {
        on(consumers.leader()::appendAll);
        until(() -> consumers.log().committedEnd() == consumers.log().endOffset());
        AtomicInteger done = new AtomicInteger();
        on(() -> {
            consumers.close(StopReason.DEPOSED);
            partition.close(StopReason.DEPOSED);
            shard.write(
                    new StoreOp.TruncateSuffix(
                            STREAM_GROUP, Math.min(inputEnd, partition.log().endOffset())),
                    done::incrementAndGet);
            shard.write(
                    new StoreOp.TruncateSuffix(
                            CONSUMER_GROUP, Math.min(logEnd, consumers.log().endOffset())),
                    done::incrementAndGet);
        });
        until(() -> done.get() == 2);
    }

    /** Runs on the shard. */
    void on(Runnable action) {
        boolean _ =
                ask(() -> {
                    action.run();
                    return true;
                });
    }

    <T> T ask(Supplier<T> question) {
        CompletableFuture<T> answer = new CompletableFuture<>();
        shard.execute(() -> {
            try {
                answer.complete(question.get());
            } catch (RuntimeException | Error e) {
                answer.completeExceptionally(e);
                throw e;
            }
        });
        return answer.orTimeout(30, TimeUnit.SECONDS).join();
    }

    /** From now on the store works without being asked. */
    void runByItself() {
        shard.execute(() -> {
            store.runPending();
            shard.schedule(1, this::runByItself);
        });
    }

    /** Lets store and shard work until the condition, seen on the shard, holds. */
    void until(BooleanSupplier condition) {
        long deadline = System.nanoTime() + PATIENCE_NANOS;
        while (!ask(condition::getAsBoolean)) {
            on(store::runPending);
            assertThat(defects).isEmpty();
            assertThat(System.nanoTime()).as("in time").isLessThan(deadline);
        }
    }

    /** What became of a produced batch. */
    static final class Fate implements ProduceAnswer {
        final AtomicInteger acks = new AtomicInteger();
        final AtomicInteger releases = new AtomicInteger();
        volatile long offset = -1;
        volatile boolean duplicate;
        boolean followsCommitted;
        volatile @Nullable Failure failure;

        @Override
        public void acked(long baseOffset, long term, boolean again) {
            acks.incrementAndGet();
            offset = baseOffset;
            duplicate = again;
        }

        @Override
        public void failed(Failure why) {
            failure = why;
        }

        @Override
        public boolean followsCommitted() {
            return followsCommitted;
        }
    }

    Fate produce(int records, int valueBytes, AckLevel acks, int sequence) {
        return produce(records, valueBytes, acks, sequence, List.of());
    }

    Fate produce(
            int records, int valueBytes, AckLevel acks, int sequence, List<RecordHeader> headers) {
        ByteBuffer room =
                ByteBuffer.allocate(100 + records * (valueBytes + 40 + 64 * headers.size()));
        CountedPayload payload;
        try (BatchCodec codec = new BatchCodec()) {
            BatchBuilder builder = new BatchBuilder(codec).begin(room);
            for (int i = 0; i < records; i++) {
                assertThat(builder.tryAppend(1_000L + i, null, new byte[valueBytes], headers))
                        .isTrue();
            }
            payload =
                    new CountedPayload(
                            builder.build(
                                    new ProducerStamp(5, (short) 0, sequence), Compression.NONE));
        }
        Fate fate = new Fate();
        BatchInfo info = BatchInfo.idempotent(records, payload.size(), 1_000, 5, 0, sequence);
        Runnable release =
                () -> {
                    fate.releases.incrementAndGet();
                    payload.release();
                };
        on(() -> partition.produce(new ProduceCall(info, payload, acks, 30_000, fate, release)));
        return fate;
    }

    /** A batch at which the partition's machine fails, as it does when it is wrong about itself. */
    @SuppressWarnings("NullAway")
    Fate produceDefect() {
        Fate fate = new Fate();
        Runnable release = fate.releases::incrementAndGet;
        CountedPayload nothing = new CountedPayload(ByteBuffer.allocate(1));
        on(() ->
                partition.produce(
                        new ProduceCall(null, nothing, AckLevel.MAJORITY, 1_000, fate, release)));
        return fate;
    }

    /** Waits for a group and connects a consumer; returns its number. */
    long subscribe(ObjectId group, long channel, int credit) {
        until(() -> consumers.machine().groups().contains(group));
        long member =
                ask(() -> consumers.channels().open(session.channel(channel), group, "m", credit));
        until(() -> session.answer(channel) != null);
        return member;
    }

    @Override
    public void close() throws InterruptedException {
        shard.close();
        assertThat(defects).isEmpty();
    }

    /** Returns the definition of a group. A null id makes the consumer machine fail. */
    static SchemaObject.GroupInfo definition(ObjectId id) {
        return new SchemaObject.GroupInfo(
                ObjectMeta.created(id, Labels.NONE, null, 0),
                QualifiedName.of("default", "late"),
                new ObjectId(1),
                GroupSpec.of(new ObjectName("orders")));
    }
}
