package io.hadron.control.compaction;

import static org.assertj.core.api.Assertions.assertThat;

import io.hadron.control.log.ArrivalRoom;
import io.hadron.control.log.Arrivals;
import io.hadron.control.log.LogReader;
import io.hadron.control.log.LogServices;
import io.hadron.control.log.LogSizes;
import io.hadron.control.log.MalformedMessageException;
import io.hadron.control.log.PeerPayload;
import io.hadron.control.log.PeerPort;
import io.hadron.control.log.ReplicaLog;
import io.hadron.control.log.TermReports;
import io.hadron.control.log.TestHost;
import io.hadron.control.session.HeapPayload;
import io.hadron.control.session.LeaderHints;
import io.hadron.control.session.Payload;
import io.hadron.control.session.TrafficObserver;
import io.hadron.control.shard.Shard;
import io.hadron.control.share.Shares;
import io.hadron.control.stream.PartitionPlace;
import io.hadron.control.stream.StreamClock;
import io.hadron.control.stream.StreamController;
import io.hadron.control.stream.StreamServices;
import io.hadron.control.tier.replica.ReplicaTier;
import io.hadron.core.cluster.MetadataView;
import io.hadron.core.cluster.state.MetadataState;
import io.hadron.core.compaction.KeyMap;
import io.hadron.core.model.ControlGroup;
import io.hadron.core.model.ControlGroupId;
import io.hadron.core.model.ControlGroupKind;
import io.hadron.core.model.FeatureLevel;
import io.hadron.core.model.Labels;
import io.hadron.core.model.MirrorSpec;
import io.hadron.core.model.NodeId;
import io.hadron.core.model.ObjectId;
import io.hadron.core.model.ObjectMeta;
import io.hadron.core.model.OffsetKind;
import io.hadron.core.model.QualifiedName;
import io.hadron.core.model.Retention;
import io.hadron.core.model.SchemaObject;
import io.hadron.core.model.StreamSpec;
import io.hadron.core.model.StreamType;
import io.hadron.core.partition.PartitionLimits;
import io.hadron.core.replication.CommittedPrefix;
import io.hadron.core.replication.PeerMessage;
import io.hadron.core.replication.ReplicaSet;
import io.hadron.core.replication.ReplicationInput;
import io.hadron.core.replication.TermKind;
import io.hadron.core.tier.StreamTier;
import io.hadron.core.tier.TierToken;
import io.hadron.storage.OpenRequest;
import io.hadron.storage.StorageConfig;
import io.hadron.storage.Store;
import io.hadron.storage.StoreObserver;
import io.hadron.storage.StoreOpening;
import io.hadron.storage.memory.MemoryDisk;
import io.hadron.storage.memory.MemoryStore;
import java.lang.reflect.Proxy;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.TreeMap;
import java.util.UUID;
import java.util.function.BiPredicate;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Three replicas of a compacted partition with their cleaners. One thread runs all of them, and
 * time passes only on request.
 */
public final class Trio {
    static final long GROUP = 1;
    static final Duration AFTER = Duration.ofSeconds(2);
    static final Duration TOMBSTONES = Duration.ofSeconds(10);
    static final ReplicaSet ALL = ReplicaSet.of(new NodeId(1), new NodeId(2), new NodeId(3));
    private static final StreamSpec SPEC =
            new StreamSpec(
                    StreamType.STANDARD,
                    1,
                    3,
                    Retention.UNLIMITED.compacted(AFTER, TOMBSTONES),
                    StreamSpec.DEFAULT_MAX_RECORD_SIZE);

    final List<MemoryDisk> disks = List.of(new MemoryDisk(), new MemoryDisk(), new MemoryDisk());
    final Map<Integer, Node> up = new TreeMap<>();
    final List<NodeId> leaving = new ArrayList<>();
    final List<Integer> askedForRepair = new ArrayList<>();
    long heapBytes = 1 << 30;
    boolean keepsHouse = true;
    long timestampMs = 1_000;
    int level = FeatureLevel.NEWEST;

    /** How far the next processes' steady clocks are behind the cluster's time. */
    long startsBehindMs;

    /** The members and learners of the next term. */
    ReplicaSet members = ALL;

    ReplicaSet learners = ReplicaSet.NONE;

    /** Selects the messages that get lost, by their receiver. */
    BiPredicate<Integer, PeerMessage> loses = (_, _) -> false;

    /** The offset below which the metadata have deleted the records. */
    long start;

    final TrioTier tier;
    private StreamSpec spec;
    private ReplicaSet established = ReplicaSet.NONE;
    long nowMs = 1_700_000_000_000L;
    long term;
    private long establishedTerm;
    private int leader = 1;

    /** One process. Its map holds three keys. */
    final class Node extends Shard implements PeerPort, TermReports {
        final Deque<Runnable> steps = new ArrayDeque<>();
        final Cleaner cleaner =
                new Cleaner(
                        steps::add,
                        _ -> {},
                        Trio::allocate,
                        new CleanerSizes(4 * KeyMap.SLOT_BYTES, 400, 1));
        final StreamController partition;
        boolean cleans = true;
        boolean writes = true;
        private final Deque<Runnable> inbox = new ArrayDeque<>();
        private final NodeId id;

        private Node(int id, Store store) {
            super(store, 1 << 20);
            this.id = new NodeId(id);
            InstantSource time = () -> Instant.ofEpochMilli(nowMs);
            StreamClock clock = new TrioClock(time, startsBehindMs);
            var logs =
                    new LogServices(
                            TestHost.of(this.id, LogSizes.ofHeap(heapBytes), time, () -> level),
                            this,
                            new LogReader(store, Trio::allocate, this, TrafficObserver.NONE),
                            this,
                            this::execute,
                            new ArrivalRoom(1 << 20));
            partition =
                    new StreamController(
                            new PartitionPlace(
                                    new ObjectId(7), QualifiedName.of("default", "prices"), 0),
                            GROUP,
                            spec,
                            this,
                            new StreamServices(
                                    logs,
                                    LeaderHints.NONE,
                                    PartitionLimits.DEFAULT,
                                    TrafficObserver.NONE,
                                    new Shares(1 << 20),
                                    clock,
                                    new TrioPost(metadata())));
            ReplicaTier.attach(
                    partition, tier == null ? null : tier.open(Trio.this, this, metadata()));
        }

        private boolean work() {
            boolean worked = turn();
            if (writes) {
                ((MemoryStore) store()).runPending();
            }
            if (cleans && !steps.isEmpty()) {
                steps.remove().run();
                return true;
            }
            return worked || !inbox.isEmpty();
        }

        @Override
        public void execute(Runnable task) {
            inbox.add(task);
        }

        @Override
        public void executeHere(Runnable task) {
            inbox.add(task);
        }

        @Override
        public long nanoTime() {
            return nowMs * 1_000_000;
        }

        @Override
        protected boolean isTurnOfCaller() {
            return true;
        }

        @Override
        protected @Nullable Runnable poll() {
            return inbox.poll();
        }

        @Override
        public boolean isUp(NodeId peer) {
            return up.containsKey(peer.value());
        }

        @Override
        public void send(NodeId to, long group, PeerMessage message, List<Payload> batches) {
            if (loses.test(to.value(), message)) {
                return;
            }
            ByteBuffer bytes = ByteBuffer.allocate(batches.stream().mapToInt(Payload::size).sum());
            batches.forEach(batch -> bytes.put(batch.bytes()));
            try {
                PeerPayload checked = Arrivals.check(message, new HeapPayload(bytes.flip()));
                onLog(to, log -> log.received(id, message, checked));
            } catch (MalformedMessageException e) {
                throw new AssertionError(e);
            }
        }

        @Override
        public void confirm(NodeId to, long group, long copy, int parts) {
            onLog(to, log -> log.confirmed(id, copy, parts));
        }

        @Override
        public void established(long group, long accepted) {
            onLog(id, log -> log.step(new ReplicationInput.EstablishedAccepted(accepted)));
        }

        @Override
        public void newTermNeeded(long group, long old, @Nullable NodeId wanted) {
            Objects.requireNonNull(tier, "node " + id + " needs a new term").needsTerm = true;
        }

        @Override
        public void learnerCaughtUp(long group, long now, NodeId replica) {}

        @Override
        public void replicaDamaged(long group, long now, NodeId replica, long acked, long has) {
            throw new AssertionError("node " + replica + " has lost entries");
        }

        @Override
        public void leaderGaveUp(long group, long old) {
            throw new AssertionError("node " + id + " gave up");
        }

        @Override
        public void repairNeeded(long group, long now) {
            askedForRepair.add(id.value());
        }
    }

    public Trio() {
        this(SPEC);
    }

    static Trio dense() {
        return new Trio(SPEC.withOffsets(OffsetKind.DENSE));
    }

    static Trio denseMirror() {
        return new Trio(
                SPEC.withOffsets(OffsetKind.DENSE).withMirror(new MirrorSpec.Restored("test")));
    }

    static Trio mirror() {
        return mirror(new MirrorSpec.Restored("test"));
    }

    static Trio mirror(MirrorSpec origin) {
        return new Trio(SPEC.withMirror(origin));
    }

    void promote() {
        configure(spec.withMirror(null));
        lead(leader);
    }

    void configure(StreamSpec changed) {
        spec = changed;
        up.values().forEach(node -> node.partition.configure(changed));
    }

    private Trio(StreamSpec spec) {
        this(spec, null);
    }

    Trio(StreamSpec spec, TrioTier tier) {
        this.tier = tier;
        this.spec = spec;
        List.of(1, 2, 3).forEach(this::open);
        lead(1);
    }

    private static Payload allocate(int bytes) {
        return new HeapPayload(ByteBuffer.allocate(bytes));
    }

    /**
     * Empty metadata, but for the partition's control group and the stream of a mirror or a tier.
     */
    private MetadataView metadata() {
        MetadataView empty = MetadataState.genesis();
        return (MetadataView)
                Proxy.newProxyInstance(
                        getClass().getClassLoader(),
                        new Class<?>[] {MetadataView.class},
                        (_, method, arguments) ->
                                switch (method.getName()) {
                                    case "controlGroup" ->
                                            (tier == null || tier.row == null)
                                                    ? group().withStart(start)
                                                    : group().withStart(start).withTier(tier.row);
                                    case "clusterId" -> new UUID(1, 1);
                                    case "tierIdentity" -> tier.identity;
                                    case "tierToken" -> new TierToken(1, 1, 0, false);
                                    case "stream" ->
                                            spec.isMirror() || tier != null ? stream() : null;
                                    default -> method.invoke(empty, arguments);
                                });
    }

    private SchemaObject.StreamInfo stream() {
        return new SchemaObject.StreamInfo(
                        new ObjectMeta(new ObjectId(7), 1, Labels.NONE, null, 0, 0),
                        QualifiedName.parse("default/prices"),
                        spec)
                .withTier(tier == null ? StreamTier.NONE : tier.stream);
    }

    private ControlGroup group() {
        return new ControlGroup(
                new ControlGroupId(GROUP),
                ControlGroupKind.SPC,
                new ObjectId(7),
                0,
                members.members(),
                new NodeId(leader),
                Math.max(1, term),
                Math.max(1, term),
                members.members(),
                learners.members(),
                List.of(),
                leaving,
                List.of(),
                null,
                0,
                null,
                List.of());
    }

    private void onLog(NodeId to, Consumer<ReplicaLog> news) {
        Node node = up.get(to.value());
        if (node != null) {
            node.execute(() -> news.accept(node.partition.log()));
        }
    }

    private void open(int id) {
        StoreOpening opening =
                MemoryStore.open(
                        disks.get(id - 1),
                        StorageConfig.at(Path.of("memory")),
                        OpenRequest.create(new UUID(1, 1), id),
                        new UUID(2, id),
                        fault -> {
                            throw new AssertionError(fault.toString());
                        },
                        StoreObserver.NONE);
        up.put(id, new Node(id, ((StoreOpening.Opened) opening).store()));
        ALL.members().forEach(other -> onLog(other, log -> log.peer(new NodeId(id), true)));
    }

    void kill(int id) {
        crash(id, MemoryDisk.Crash.PROCESS);
    }

    /** Cuts the power of all nodes, and starts the given ones. The first one leads. */
    void cutPower(List<Integer> returning) {
        List.copyOf(up.keySet()).forEach(id -> crash(id, MemoryDisk.Crash.LOSE_UNSYNCED));
        returning.forEach(this::open);
        lead(returning.getFirst());
    }

    private void crash(int id, MemoryDisk.Crash how) {
        up.remove(id);
        disks.get(id - 1).crash(how, new Random(1));
        ALL.members().forEach(other -> onLog(other, log -> log.peer(new NodeId(id), false)));
    }

    /** Starts a node, and a term under the given leader. */
    void restart(int id, int newLeader) {
        open(id);
        lead(newLeader);
    }

    /** Gives a follower an empty disk, and lets it copy the log. */
    void refill(int id) {
        kill(id);
        disks.get(id - 1).wipe();
        restart(id, leader);
    }

    /** Loses all other nodes with their disks, and goes on with the log of this one. */
    void recover(int id) {
        for (int other : List.copyOf(up.keySet())) {
            if (other != id) {
                kill(other);
                disks.get(other - 1).wipe();
            }
        }
        members = ReplicaSet.of(new NodeId(id));
        var log = node(id).partition.log();
        establishedTerm = Math.min(establishedTerm, log.terms().termAt(log.endOffset()));
        established = members;
        lead(id);
    }

    void lead(int id) {
        designate(id);
        established = members;
        establishedTerm = term;
        assertThat(leader().isServing()).isTrue();
    }

    /** Names the leader of a term that need not become established. */
    void designate(int id) {
        leader = id;
        term++;
        var designation =
                new ReplicationInput.Designated(
                        term,
                        new NodeId(id),
                        members,
                        establishedTerm,
                        established,
                        learners,
                        TermKind.of(spec),
                        CommittedPrefix.of(tier == null ? null : tier.row),
                        ReplicaSet.NONE);
        up.values().forEach(node -> node.partition.log().designated(designation));
        pass(Duration.ofSeconds(1));
    }

    Node node(int id) {
        return Objects.requireNonNull(up.get(id));
    }

    public StreamController leader() {
        return node(leader).partition;
    }

    /** Runs all nodes until they rest. */
    void settle() {
        for (boolean busy = true; busy; ) {
            busy = false;
            for (Node node : up.values()) {
                busy |= node.work();
            }
        }
        up.values().forEach(node -> assertThat(node.partition.log().gaveUp()).isNull());
    }

    /** Lets time pass in fifty steps, each with the housekeeping of all nodes. */
    public void pass(Duration time) {
        for (int i = 0; i < 50; i++) {
            nowMs += time.toMillis() / 50;
            for (Node node : up.values()) {
                if (keepsHouse) {
                    node.partition.enforceRetention();
                    node.cleaner.check(node.partition);
                }
            }
            settle();
        }
    }
}
