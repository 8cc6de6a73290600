package io.hadron.testkit;

import io.hadron.client.internal.cluster.EventClock;
import io.hadron.control.courier.BatchCourier;
import io.hadron.control.log.ArrivalRoom;
import io.hadron.control.log.LogHost;
import io.hadron.control.log.LogReader;
import io.hadron.control.log.LogSizes;
import io.hadron.control.node.BackgroundPace;
import io.hadron.control.node.GroupDefinitions;
import io.hadron.control.node.NodeGroups;
import io.hadron.control.node.Partitions;
import io.hadron.control.node.PendingWork;
import io.hadron.control.node.ReplicaDirector;
import io.hadron.control.node.TransactionRoutes;
import io.hadron.control.quota.DiskUsageSurvey;
import io.hadron.control.session.HeapPayload;
import io.hadron.control.session.Identity;
import io.hadron.control.session.TrafficObserver;
import io.hadron.core.cluster.AccessCommand;
import io.hadron.core.cluster.MetadataCommand;
import io.hadron.core.cluster.MetadataOutcome;
import io.hadron.core.cluster.MetadataView;
import io.hadron.core.cluster.placement.Rebalancer;
import io.hadron.core.machine.Invariant;
import io.hadron.core.model.FeatureLevel;
import io.hadron.core.model.NodeId;
import io.hadron.core.model.NodeProfile;
import io.hadron.core.model.SecurityMode;
import io.hadron.core.model.TokenHash;
import io.hadron.proto.AccessTokens;
import io.hadron.server.api.Api;
import io.hadron.server.api.calls.ServingWaiter;
import io.hadron.server.cluster.ClusterSight;
import io.hadron.server.cluster.ControllerMembership;
import io.hadron.server.config.ConfigLoader;
import io.hadron.server.config.ServerConfig;
import io.hadron.server.network.NetworkContext;
import io.hadron.server.network.NetworkEvents;
import io.hadron.server.network.NetworkServer;
import io.hadron.server.network.NodeGreeting;
import io.hadron.server.network.NodePorts;
import io.hadron.server.network.PooledBuffers;
import io.hadron.server.peer.PeerGate;
import io.hadron.server.peer.PeerVersions;
import io.hadron.server.request.Dispatcher;
import io.hadron.server.system.SystemWriters;
import io.hadron.server.topic.TopicPeers;
import io.hadron.server.topic.TopicRouter;
import io.hadron.storage.OpenRequest;
import io.hadron.storage.StorageConfig;
import io.hadron.storage.StoreObserver;
import io.hadron.storage.StoreOpening;
import io.hadron.storage.memory.MemoryDisk;
import io.hadron.storage.memory.MemoryStore;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeMap;
import java.util.UUID;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * The parts of a node that a local broker needs: the real drivers and request handlers, on a store
 * in memory and a loopback port.
 */
final class LocalNode implements AutoCloseable {
    private static final String VERSION = "local";
    private static final long MEMORY_BYTES = 16L << 20;
    private static final NodeId SELF = LocalController.SELF;

    private final ServerConfig config;
    private final @Nullable String adminToken;
    private final ScheduledExecutorService timer =
            Executors.newSingleThreadScheduledExecutor(
                    Thread.ofPlatform().name("local-access").daemon().factory());
    private final UUID cluster = UUID.randomUUID();
    private final UUID storeId = UUID.randomUUID();
    private final Partitions partitions = new Partitions();
    private final PooledBuffers buffers = new PooledBuffers(1);
    private final MemoryStore store = openStore();
    private final VirtualShard shard = new VirtualShard(store, MEMORY_BYTES);
    private final LocalController controller = new LocalController(shard::now);
    private final PeerGate peers = new PeerGate();
    private final BatchCourier courier = new BatchCourier(peers, 1, shard::nanoTime);
    private final GroupDefinitions definitions =
            new GroupDefinitions(SELF, controller::current, partitions, courier);
    private final LocalFigures figures = new LocalFigures(controller::current);
    private final SystemWriters writers;
    private final ReplicaDirector director;
    private final LocalCleaner cleaner;
    private final Api api;
    private final NetworkServer network;
    private final Runnable takeClockBack;

    static LocalNode start() {
        return start(SecurityMode.OPEN);
    }

    static LocalNode start(SecurityMode mode) {
        return start(mode, FeatureLevel.NEWEST);
    }

    private static LocalNode start(SecurityMode mode, int level) {
        try {
            return new LocalNode(mode, level);
        } catch (IOException e) {
            throw new UncheckedIOException("the local broker cannot listen on loopback", e);
        }
    }

    /** Starts at an older feature level, for tests of the upgrade. */
    static LocalNode startAt(int level) {
        return start(SecurityMode.OPEN, level);
    }

    private LocalNode(SecurityMode mode, int level) throws IOException {
        config =
                ConfigLoader.fromEnvironment(
                        Map.of(
                                "HADRON_LISTEN_PORT",
                                "0",
                                "HADRON_NETWORK_IO_THREADS",
                                "1",
                                "HADRON_SECURITY_MODE",
                                mode.word()));
        director = director();
        var disks =
                new DiskUsageSurvey(
                        SELF,
                        group -> shard.store().bounds(group).sizeBytes(),
                        partitions.quotas());
        cleaner =
                new LocalCleaner(
                        shard,
                        partitions,
                        config.storage().retentionInterval(),
                        () -> disks.measure(controller.current()));
        ServingWaiter watch = new ServingWaiter(controller::current);
        controller.listen((state, events) -> {
            director.onEvents(state, events);
            watch.changed();
        });
        api = new Api(config, node(), controller::current, partitions, watch, TrafficObserver.NONE);
        NetworkContext context =
                new NetworkContext(
                        config,
                        new NodeGreeting(cluster.toString(), SELF.toString(), VERSION),
                        new Dispatcher(api),
                        new NetworkEvents() {});
        network = NetworkServer.start(new NodePorts(config), context, buffers);
        takeClockBack = EventClock.lend(network.port(), shard::now);
        shard.start();
        director.expect(1);
        long now = shard.now().toEpochMilli();
        var _ = controller.apply(new MetadataCommand.RaiseLevel(null, level, now));
        NodeProfile profile =
                new NodeProfile(address(), "", "", new TreeMap<>(), PeerVersions.of(VERSION));
        MetadataOutcome started =
                controller.apply(
                        new MetadataCommand.NodeStarted(
                                cluster,
                                SELF,
                                profile,
                                storeId,
                                1,
                                store.identity().incarnation(),
                                true,
                                false,
                                now));
        Invariant.check(
                started instanceof MetadataOutcome.NodeAccepted,
                "the local node was not accepted: %s",
                started);
        writers =
                SystemWriters.begin(
                        new SystemWriters.Host(
                                SELF,
                                controller::current,
                                partitions,
                                definitions::publish,
                                peers,
                                // This node keeps all its records on the heap anyway.
                                bytes -> new HeapPayload(ByteBuffer.allocate(bytes))),
                        api,
                        figures::sample,
                        shard::nanoTime);
        adminToken = mode == SecurityMode.OPEN ? null : AccessTokens.draw();
        if (adminToken != null) {
            TokenHash hash = TokenHash.of(AccessTokens.hash(adminToken));
            var _ =
                    controller.apply(
                            new AccessCommand.ReplaceAdminToken(hash, Identity.NODE.id(), now));
            var _ = timer.scheduleWithFixedDelay(api.admissions()::tick, 1, 1, TimeUnit.SECONDS);
        }
    }

    /** Returns null for an open broker. */
    @Nullable String adminToken() {
        return adminToken;
    }

    private MemoryStore openStore() {
        StoreOpening opening =
                MemoryStore.open(
                        new MemoryDisk(),
                        StorageConfig.at(Path.of("memory")),
                        OpenRequest.create(cluster, SELF.value()),
                        storeId,
                        fault -> {
                            throw new IllegalStateException(
                                    "the store in memory has failed", fault.cause());
                        },
                        new StoreObserver() {});
        return (MemoryStore) ((StoreOpening.Opened) opening).store();
    }

    private ReplicaDirector director() {
        LogHost host =
                LogHost.of(
                        SELF,
                        shard::now,
                        () -> ThreadLocalRandom.current().nextLong(1, Long.MAX_VALUE),
                        LogSizes.ofHeap(Runtime.getRuntime().maxMemory()));
        return NodeGroups.direct(
                new NodeGroups.Controller(
                        controller::current,
                        controller::submit,
                        (delayMs, action) -> shard.execute(() -> shard.schedule(delayMs, action))),
                new NodeGroups.Logs(
                        host,
                        new LogReader(store, buffers, shard, TrafficObserver.NONE),
                        peers,
                        shard::execute,
                        new ArrivalRoom(MEMORY_BYTES),
                        BackgroundPace.DEFAULT),
                new NodeGroups.Clients(
                        Partitions.limits(config.limits().batchBytes(Integer.MAX_VALUE)),
                        buffers,
                        figures,
                        new LocalClock(shard),
                        MEMORY_BYTES,
                        new TransactionRoutes(
                                SELF, controller::current, partitions, courier, peers)),
                partitions,
                definitions,
                List.of(shard));
    }

    private Api.Node node() {
        ClusterSight sight =
                new ClusterSight() {
                    @Override
                    public Map<NodeId, Set<Long>> stopped() {
                        return Map.of(SELF, partitions.stopped());
                    }

                    @Override
                    public long latestTimeMs() {
                        return shard.now().toEpochMilli();
                    }

                    // Pauses and triggers of schedules take the virtual time.
                    @Override
                    public OptionalLong scheduleTimeMs() {
                        return OptionalLong.of(latestTimeMs());
                    }

                    @Override
                    public List<MetadataCommand> plan(MetadataView view, Rebalancer.Limits limits) {
                        return List.of();
                    }
                };
        return new Api.Node(
                SELF,
                VERSION,
                controller::submit,
                () -> controller,
                new ControllerMembership(
                        null, true, PeerVersions.of(VERSION), () -> controller, () -> null),
                sight,
                new TopicRouter(new TopicPeers(SELF, controller::current, (_, _) -> {})));
    }

    String address() {
        return "127.0.0.1:" + network.port();
    }

    PooledBuffers buffers() {
        return buffers;
    }

    Api api() {
        return api;
    }

    /** Waits until the system streams, if they exist, have all due records. */
    void awaitSystemStreams() {
        var _ = writers.caughtUp().orTimeout(1, TimeUnit.MINUTES).join();
    }

    LocalCleaner cleaner() {
        return cleaner;
    }

    VirtualShard shard() {
        return shard;
    }

    /** Returns the number of tasks and messages that clients hold. Shard thread only. */
    long heldByClients() {
        return partitions.all().stream()
                .mapToLong(partition -> PendingWork.of(partition, partitions).held())
                .sum();
    }

    @Override
    public void close() {
        try {
            writers.close();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        timer.close();
        api.admissions().signedTokens().close();
        takeClockBack.run();
        network.close();
        director.close();
        shard.close();
    }
}
