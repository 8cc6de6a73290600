package io.hadron.server.node;

import io.hadron.control.node.Partitions;
import io.hadron.control.quota.DiskUsageSurvey;
import io.hadron.core.model.NodeId;
import io.hadron.raft.ClusterController;
import io.hadron.raft.ControllerHooks;
import io.hadron.raft.ControllerMetrics;
import io.hadron.server.admin.AdminPages;
import io.hadron.server.admin.AdminServer;
import io.hadron.server.admin.Readiness;
import io.hadron.server.api.Api;
import io.hadron.server.api.calls.ServingWaiter;
import io.hadron.server.api.kafkagroup.KafkaGroupHost;
import io.hadron.server.api.tier.LedTiers;
import io.hadron.server.audit.AuditFile;
import io.hadron.server.cluster.ControllerMembership;
import io.hadron.server.cluster.SecurityFit;
import io.hadron.server.config.HostPort;
import io.hadron.server.config.ServerConfig;
import io.hadron.server.link.LinkHost;
import io.hadron.server.link.LinkService;
import io.hadron.server.metrics.AccessGauges;
import io.hadron.server.metrics.BrokerMetrics;
import io.hadron.server.network.NetworkContext;
import io.hadron.server.network.NodeGreeting;
import io.hadron.server.network.NodePorts;
import io.hadron.server.network.PooledBuffers;
import io.hadron.server.peer.ClusterSecret;
import io.hadron.server.peer.NettyPeerNetwork;
import io.hadron.server.peer.PeerSelf;
import io.hadron.server.request.Dispatcher;
import io.hadron.server.tls.ListenerTls;
import io.hadron.storage.Store;
import io.hadron.storage.rocksdb.RocksStore;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * One node of a cluster. {@link #start()} lists the steps that start it, and so the parts of the
 * broker. {@link #close} undoes them in reverse order, as does a step that fails.
 */
public final class HadronNode implements AutoCloseable {
    private final ServerConfig config;
    private final String version;
    private final CallOff callOff;
    private final NodePorts ports;
    private final Founding founding;
    private final NodeAccess access;
    private final ControllerStart starting;
    private final FileHandles files = FileHandles.ofProcess();
    private final BrokerMetrics metrics = new BrokerMetrics();
    private final Partitions partitions = new Partitions();
    private final SpaceWatch space = new SpaceWatch(metrics.store(), partitions);
    private final CatchUpWatch catchUp;
    private final ControllerLink controller = new ControllerLink();
    private final AdminStart http;
    private final StartedParts parts = new StartedParts();
    private final ClientListeners listeners;
    private volatile Supplier<Readiness> readiness = () -> Readiness.waitingFor("start");
    private volatile Supplier<Readiness> caughtUp = readiness;
    private @Nullable AdminServer admin;

    private HadronNode(ServerConfig config, String version, CallOff callOff) {
        this.config = config;
        this.version = version;
        this.access = new NodeAccess(config);
        this.callOff = callOff;
        this.catchUp = new CatchUpWatch(config.replication(), space);
        this.ports = new NodePorts(config);
        this.founding = new Founding(config, ports, version, callOff);
        this.starting = new ControllerStart(config, ports);
        this.http = AdminStart.of(config, files);
        this.listeners = new ClientListeners(config, ports, metrics, parts);
    }

    /** Starts a node and waits until it serves. */
    public static HadronNode start(ServerConfig config, String version)
            throws NodeStartException, InterruptedException {
        return start(config, version, new CallOff());
    }

    /**
     * Starts a node and waits until it serves. If that fails, undoes the steps that were done.
     *
     * @throws NodeStartException if the node cannot start
     * @throws InterruptedException if the start was cancelled
     */
    public static HadronNode start(ServerConfig config, String version, CallOff callOff)
            throws NodeStartException, InterruptedException {
        HadronNode node = new HadronNode(config, version, callOff);
        try {
            node.start();
            return node;
        } catch (NodeStartException | InterruptedException | RuntimeException e) {
            node.close();
            throw e;
        }
    }

    private void start() throws NodeStartException, InterruptedException {
        new NodeMarker(config.node()).check();
        LibraryFolder.choose(config.node().data(), config.node().create());
        checkLimits();
        SecurityStart.begin(config, ports);
        ListenerTls tls = parts.add(TlsStart.open(config, ports, metrics));
        access.acceptCertificatesOn(tls.forClients());
        openAdminPort();
        NodeIdentity identity = openDirectory();
        RocksStore store = openStore(identity);
        NodeStorage storage = startThreads(store);
        HostedGroups groups = prepareGroups(identity, storage);
        var virtualTime = VirtualTime.open(config.node().data(), groups.clock(), partitions);
        openTier(storage, groups, identity.self());
        ServingWaiter watch = startController(identity, store, groups);
        Api api = prepareDoor(identity, groups, watch);
        GatedHandler gate = openBrokerPort(identity, storage, groups, api);
        listeners.openKafka(identity, storage.buffers(), api, watch);
        listeners.openNamed();
        NettyPeerNetwork peers = openPeerPort(storage, groups);
        long session = register(identity, store, groups, peers);
        watchDiskQuotas(identity, store, groups);
        joinOtherNodes(store, session, groups, peers);
        groups.clock().awaitAgreement();
        access.watchAdminToken(identity.self(), controller);
        awaitPartitions(identity, groups, gate);
        var writers = parts.add(groups.writeSystemStreams(api, metrics, config.security().mode()));
        InnerPorts brokers = innerPorts(identity.self(), groups);
        groups.member().onCall(new MemberRequests(api, brokers.bound()));
        LinkService.startOn(new LinkHost(config, api, watch, storage.buffers(), metrics))
                .ifPresent(parts::add);
        serve(gate);
        startHousekeeping(storage);
        ErasureSchedule.start(
                config.node().data(), store, partitions, controller::metadata, storage.timer());
        sampleGroups(identity, store, peers, api);
        parts.add(http.gateway())
                .open(
                        new NodeGatewayHost(
                                config,
                                version,
                                identity,
                                http.limits(),
                                api,
                                brokers,
                                writers,
                                virtualTime));
        reportTroubles(identity, storage, groups, gate);
        warmUp(identity);
    }

    // ------------------------------------------------------------------ steps

    private void checkLimits() throws NodeStartException {
        JvmMemory.check(config.limits().directMemory());
        files.check();
    }

    private void openAdminPort() throws NodeStartException {
        if (config.admin().enabled()) {
            AdminPages pages =
                    new AdminPages(
                            () -> readiness.get(), () -> caughtUp.get(), metrics::scrape, access);
            admin =
                    parts.openPort(
                            () -> http.open(ports, pages, metrics), "admin.port (--http-port)");
        }
    }

    private NodeIdentity openDirectory() throws NodeStartException, InterruptedException {
        NodeIdentity identity =
                NodeIdentity.open(
                        config.node().data(), config.node().id(), config.node().create(), founding);
        callOff.check();
        return identity;
    }

    private RocksStore openStore(NodeIdentity identity)
            throws NodeStartException, InterruptedException {
        waitsFor("storage");
        RocksStore store =
                parts.add(NodeStorage.openStore(config, identity, files.tables(), catchUp));
        metrics.store().show(store::metrics);
        metrics.store().showJournal(store::journalMetrics);
        callOff.check();
        return store;
    }

    private NodeStorage startThreads(Store store) {
        NodeStorage storage = NodeStorage.start(config, store, catchUp, parts);
        PooledBuffers buffers = storage.buffers();
        metrics.buffers(buffers::heldBytes, buffers::usedBytes);
        return storage;
    }

    private HostedGroups prepareGroups(NodeIdentity identity, NodeStorage storage) {
        return HostedGroups.create(
                config, identity.self(), storage, controller, partitions, metrics);
    }

    private void openTier(NodeStorage storage, HostedGroups groups, NodeId self)
            throws NodeStartException {
        if (config.tier().isSet()) {
            var tier = TierStart.open(config, storage, controller, groups, self, parts);
            var sight = groups.member().sight(ports);
            tier.watchDisks(node -> sight.isLow(node) || sight.isFull(node));
            partitions.tierBy(tier);
        }
    }

    private ServingWaiter startController(
            NodeIdentity identity, RocksStore store, HostedGroups groups)
            throws NodeStartException, InterruptedException {
        waitsFor("the cluster controller");
        ServingWaiter watch = new ServingWaiter(controller::metadata);
        NodeEvents events =
                new NodeEvents(
                        groups.director(),
                        watch,
                        groups.member(),
                        new LevelWatch(config.node().data(), store));
        ClusterController started =
                starting.start(
                        identity,
                        store,
                        new ControllerHooks(
                                events, Halt::controller, ControllerMetrics.NONE, events),
                        groups.member()::isConnected);
        controller.started(started);
        parts.add(started);
        if (identity.joins()) {
            founding.admit(identity.self(), store.identity().storeId(), started.port());
        }
        starting.checkSecret(controller.metadata());
        callOff.awaitDone(() -> starting.awaitReady(started));
        SecurityStart.check(new SecurityFit(ports.mode(), controller.metadata()));
        callOff.awaitDone(() -> UnknownLogs.check(store.groups(), identity.self(), started));
        return watch;
    }

    private Api prepareDoor(NodeIdentity identity, HostedGroups groups, ServingWaiter watch) {
        Api.Node node =
                new Api.Node(
                        identity.self(),
                        version,
                        controller,
                        controller::orNull,
                        ControllerMembership.of(
                                config, version, controller::controller, starting::whereabouts),
                        groups.member().sight(ports),
                        groups.topics());
        Api api = new Api(config, node, controller::metadata, partitions, watch, groups.traffic());
        parts.add(AuditFile.open(config.node().data(), api.audit()));
        parts.add(access).watch(api, metrics);
        return api;
    }

    /** Clients can connect from now on, but their requests are refused until {@link #serve}. */
    private GatedHandler openBrokerPort(
            NodeIdentity identity, NodeStorage storage, HostedGroups groups, Api api)
            throws NodeStartException {

        GatedHandler gate =
                new GatedHandler(new Dispatcher(api, access.vouchers()), () -> readiness.get());
        NodeGreeting greeting =
                new NodeGreeting(
                        identity.cluster().toString(), Integer.toString(identity.node()), version);
        NetworkContext context =
                new NetworkContext(
                        config, greeting, gate, metrics.network(), files.connections(config));
        listeners.openBroker(context, storage.buffers());
        parts.undoWith(groups.director()::close);
        return gate;
    }

    /** Opens the port for other nodes. Returns null without a cluster secret. */
    private @Nullable NettyPeerNetwork openPeerPort(NodeStorage storage, HostedGroups groups)
            throws NodeStartException {
        if (config.cluster().secret().isEmpty()) {
            // Again: other nodes may have joined during the start.
            starting.checkSecret(controller.metadata());
            return null;
        }
        return parts.openPort(
                () ->
                        NettyPeerNetwork.bind(
                                ports,
                                config.peer(),
                                new ClusterSecret(config.cluster().secrets()),
                                storage.buffers(),
                                groups.arrivals()::within,
                                groups.member().peerEvents()),
                "peer.port");
    }

    /** Returns the session of this process. */
    private long register(
            NodeIdentity identity,
            RocksStore store,
            HostedGroups groups,
            @Nullable NettyPeerNetwork peers)
            throws NodeStartException, InterruptedException {
        identity.established();
        new NodeMarker(config.node()).note(identity);
        return new Registration(
                        config, founding, controller.controller(), groups.director(), callOff)
                .register(
                        store,
                        port(),
                        peers == null ? -1 : peers.port(),
                        kafkaPort(),
                        listeners.addresses());
    }

    private void watchDiskQuotas(NodeIdentity identity, Store store, HostedGroups groups) {
        var survey =
                new DiskUsageSurvey(
                        identity.self(),
                        group -> store.bounds(group).sizeBytes(),
                        partitions.quotas());
        groups.member().surveyDisks(survey, controller::metadata);
        metrics.diskQuotas(controller::metadata, partitions.quotas());
    }

    private void joinOtherNodes(
            Store store, long session, HostedGroups groups, @Nullable NettyPeerNetwork peers) {
        if (peers == null) {
            return;
        }
        groups.peers().open(peers);
        parts.add(groups.member())
                .begin(peers, controller.controller(), config.cluster().streamDefaults());
        peers.begin(
                new PeerSelf(
                        store.identity().clusterId(),
                        new NodeId(store.identity().nodeId()),
                        store.identity().storeId(),
                        session,
                        store.identity().incarnation(),
                        version));
    }

    private void awaitPartitions(NodeIdentity identity, HostedGroups groups, GatedHandler gate)
            throws NodeStartException, InterruptedException {
        waitsFor("partitions");
        if (groups.director().queues().isBusy()) {
            groups.heap().setPartial(true);
            gate.openForPartitions();
        }
        OwnGroups own = new OwnGroups(identity.self(), controller::metadata, partitions);
        callOff.awaitDone(() -> Waiting.until("partitions", own::areThere));
        groups.heap().setPartial(false);
    }

    private void serve(GatedHandler gate) {
        gate.open();
        listeners.serveKafka();
    }

    private void startHousekeeping(NodeStorage storage) {
        parts.undoWith(
                Housekeeping.start(
                        config.storage(), storage.store(), partitions, storage.timer(), metrics));
    }

    private void sampleGroups(
            NodeIdentity identity, Store store, @Nullable NettyPeerNetwork peers, Api api) {
        metrics.gauge("hadron.build.info", "The version of this node", "version", version, () -> 1);
        metrics.byStream().source(new StreamSample(partitions, store));
        metrics.pipelines().source(new PipelineSample(partitions));
        metrics.schedules(api::ledSchedules);
        metrics.holds(api::ledHolds);
        var tier = partitions.tier();
        if (tier != null) {
            var led = new LedTiers(identity.self(), controller::metadata, partitions);
            metrics.tier(led::all, tier::requests, tier::errors);
        }
        metrics.groupLag(
                new GroupLagSample(controller::metadata, partitions, KafkaGroupHost.of(api)));
        metrics.replication(
                () -> peers == null ? List.of() : peers.figures(),
                new ReplicationSample(identity.self(), controller::metadata, partitions));
        metrics.gauge(
                "hadron.cluster.feature.level",
                "The cluster's feature level",
                () -> controller.metadata().featureLevel());
        AccessGauges.register(metrics, controller::metadata);
        LevelWatch.tell(controller.metadata());
    }

    private InnerPorts innerPorts(NodeId self, HostedGroups groups) {
        var bound = new HostPort(config.listen().host(), port());
        var sight = groups.member().sight(ports);
        return new InnerPorts(self, bound, controller::metadata, sight, ports, access.vouchers());
    }

    /** From now on, readiness and waiting clients show the present state of the node. */
    private void reportTroubles(
            NodeIdentity identity, NodeStorage storage, HostedGroups groups, GatedHandler gate) {
        Serving serving =
                new Serving(
                        groups.member().sight(ports)::missing,
                        () -> controller.controller().leader() != null);
        Troubles troubles =
                new Troubles(identity.self(), serving, Troubles.Disk.of(storage.store()));
        storage.timer()
                .scheduleWithFixedDelay(
                        troubles::tick, Serving.TICK_MS, Serving.TICK_MS, TimeUnit.MILLISECONDS);
        gate.troubles(troubles);
        caughtUp =
                new CaughtUp(identity.self(), controller::metadata, groups.member().sight(ports));
        readiness = () -> access.readiness(troubles.readiness());
    }

    private void warmUp(NodeIdentity identity) {
        Rehearsal.begin();
        ControllerDrill.begin(identity.self(), controller.controller());
    }

    // ------------------------------------------------------------------ parts

    private void waitsFor(String what) {
        Readiness now = Readiness.waitingFor(what);
        readiness = () -> now;
    }

    // ------------------------------------------------------------------ views

    /** The bound broker port. */
    public int port() {
        return listeners.port();
    }

    /** The bound port for Kafka's clients, or -1 if there is none. */
    public int kafkaPort() {
        return listeners.kafkaPort();
    }

    /** The bound admin port, or -1 if there is none. */
    public int adminPort() {
        AdminServer started = admin;
        return started == null ? -1 : started.port();
    }

    @Override
    public void close() {
        waitsFor("the node is stopping");
        parts.close();
        metrics.close();
    }
}
