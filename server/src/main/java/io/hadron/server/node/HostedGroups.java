package io.hadron.server.node;

import io.hadron.control.courier.BatchCourier;
import io.hadron.control.courier.BatchReception;
import io.hadron.control.courier.Couriers;
import io.hadron.control.log.ArrivalRoom;
import io.hadron.control.log.LogHost;
import io.hadron.control.log.LogReader;
import io.hadron.control.log.LogSizes;
import io.hadron.control.log.LogTap;
import io.hadron.control.node.BackgroundPace;
import io.hadron.control.node.GroupDefinitions;
import io.hadron.control.node.NodeGroups;
import io.hadron.control.node.Partitions;
import io.hadron.control.node.ReplicaDirector;
import io.hadron.control.node.TransactionRoutes;
import io.hadron.control.session.TrafficObserver;
import io.hadron.control.shard.HeapAccount;
import io.hadron.core.cluster.MetadataView;
import io.hadron.core.model.NodeId;
import io.hadron.core.model.SecurityMode;
import io.hadron.server.api.Api;
import io.hadron.server.cluster.ClusterMember;
import io.hadron.server.cluster.ExpirySweeper;
import io.hadron.server.cluster.NodeClock;
import io.hadron.server.config.ServerConfig;
import io.hadron.server.metrics.BrokerMetrics;
import io.hadron.server.peer.PeerGate;
import io.hadron.server.system.SystemWriters;
import io.hadron.server.topic.TopicPeers;
import io.hadron.server.topic.TopicRouter;
import java.security.SecureRandom;
import java.util.concurrent.TimeUnit;

/**
 * The control groups of a node, and their connection to the other nodes. The director opens the
 * groups when the events of the cluster controller reach it.
 *
 * @param peers the network between nodes; closed until that has started
 * @param arrivals memory for messages of other nodes
 */
record HostedGroups(
        ReplicaDirector director,
        ClusterMember member,
        PeerGate peers,
        ArrivalRoom arrivals,
        TopicRouter topics,
        TrafficObserver traffic,
        HeapAccount heap,
        NodeClock clock,
        SystemWriters.Host systemHost) {
    /** At most 1/8 of direct memory holds batches between deliveries. */
    private static final int KEPT_SHARE = 8;

    static HostedGroups create(
            ServerConfig config,
            NodeId self,
            NodeStorage storage,
            ControllerLink controller,
            Partitions partitions,
            BrokerMetrics metrics) {
        TrafficMeters traffic =
                new TrafficMeters(metrics, new TransactionMeters(metrics, partitions));

        NodeClock clock =
                NodeClock.start(
                        config.node().data(),
                        storage.timer(),
                        () -> members(self, controller),
                        partitions::clockJumped);
        metrics.gauge(
                "hadron.clock.ahead.seconds",
                "How far the clock is ahead of those of the other nodes",
                clock::aheadSeconds);
        new ExpirySweeper(controller::isLeader, controller::metadata, clock::keptFrom, controller)
                .start(storage.timer());
        PeerGate peers = new PeerGate();
        ArrivalRoom arrivals = new ArrivalRoom(config.roomForArrivals().bytes());
        // Streams have their own limits, which are checked first.
        int largestBatch = config.limits().batchBytes(Integer.MAX_VALUE);
        Couriers couriers =
                new Couriers(
                        new BatchCourier(peers, new SecureRandom().nextLong(), System::nanoTime),
                        new BatchReception(
                                peers, partitions::partition, storage.buffers(), largestBatch));
        TransactionRoutes routes =
                new TransactionRoutes(
                        self, controller::metadata, partitions, couriers.outgoing(), peers);
        LogReader reader =
                new LogReader(storage.store(), storage.buffers(), storage.diskReads(), traffic);
        GroupDefinitions definitions =
                new GroupDefinitions(self, controller::metadata, partitions, couriers.outgoing());
        ReplicaDirector director =
                NodeGroups.direct(
                        new NodeGroups.Controller(
                                controller::metadata,
                                controller,
                                (delayMs, action) ->
                                        storage.timer()
                                                .schedule(action, delayMs, TimeUnit.MILLISECONDS)),
                        new NodeGroups.Logs(
                                host(self, controller, clock),
                                reader,
                                peers,
                                storage.catchUpReads(),
                                arrivals,
                                BackgroundPace.DEFAULT),
                        new NodeGroups.Clients(
                                Partitions.limits(largestBatch),
                                storage.buffers(),
                                traffic,
                                clock,
                                config.limits().directMemory().bytes() / KEPT_SHARE,
                                routes),
                        partitions,
                        definitions,
                        storage.shards());
        TopicRouter topics =
                topics(new TopicPeers(self, controller::metadata, peers::send), storage, metrics);
        ClusterMember member =
                new ClusterMember(
                        self,
                        new DirectedTraffic(
                                director,
                                partitions,
                                routes,
                                Troubles.Disk.of(storage.store()),
                                reader.heap(),
                                new DiskGauge(
                                        storage.store(), config.storage().lowBelow().bytes())),
                        couriers,
                        topics,
                        clock,
                        storage.timer());
        metrics.gauge(
                "hadron.healing.replicas",
                "Replicas of absent nodes that healing has yet to rebuild",
                () -> controller.orNull() == null ? 0 : replicasToRebuild(controller.metadata()));
        member.healAfter(config.cluster().healDelay());
        director.dormantAfter(config.cluster().dormantDelay());
        metrics.gauge(
                "hadron.partitions.dormant",
                "Dormant partitions of which this node holds a replica",
                () ->
                        partitions.all().stream()
                                .filter(each -> each.dormancy().isDormant())
                                .count());
        var systemHost =
                new SystemWriters.Host(
                        self,
                        controller::metadata,
                        partitions,
                        definitions::publish,
                        peers,
                        storage.buffers());
        return new HostedGroups(
                director,
                member,
                peers,
                arrivals,
                topics,
                traffic,
                reader.heap(),
                clock,
                systemHost);
    }

    /** The writers must be closed before the node hands its partitions over. */
    SystemWriters writeSystemStreams(Api api, BrokerMetrics metrics, SecurityMode mode) {
        SystemWriters writers =
                SystemWriters.begin(systemHost, api, metrics, mode != SecurityMode.OPEN);
        member.onSystemFlush(writers::received);
        return writers;
    }

    private static TopicRouter topics(
            TopicPeers peers, NodeStorage storage, BrokerMetrics metrics) {
        TopicRouter topics = new TopicRouter(peers);
        storage.timer()
                .scheduleWithFixedDelay(
                        topics::tick,
                        TopicRouter.TICK_MS,
                        TopicRouter.TICK_MS,
                        TimeUnit.MILLISECONDS);
        metrics.counter(
                "hadron.topic.messages",
                "Topic messages that clients have published on this node",
                topics::published);
        metrics.counter(
                "hadron.topic.dropped",
                "Topic messages that a slow subscriber or node has lost",
                topics::dropped);
        metrics.gauge(
                "hadron.topic.subscriptions",
                "Topic subscriptions and responders on this node",
                topics::subscriptions);
        return topics;
    }

    private static int replicasToRebuild(MetadataView view) {
        return view.healing().rebuilds().keySet().stream()
                .mapToInt(node -> view.shareOf(node).held())
                .sum();
    }

    /**
     * Counts the clocks. One of two nodes goes on alone, but a larger cluster needs its majority,
     * whose nodes may still be listed as down when all start.
     */
    private static int members(NodeId self, ControllerLink controller) {
        if (controller.orNull() == null) {
            return 1;
        }
        var nodes = controller.metadata().nodes();
        return nodes.size() > 2
                        || nodes.stream().anyMatch(node -> node.isUp() && !node.id().equals(self))
                ? nodes.size()
                : 1;
    }

    /** This process, for the logs of its groups. */
    private static LogHost host(NodeId self, ControllerLink controller, NodeClock clock) {
        // Origins must differ between machines that start from the same image at the same time.
        SecureRandom random = new SecureRandom();
        return new LogHost(
                self,
                () -> controller.metadata().featureLevel(),
                clock.clusterTime(),
                () -> random.nextLong(1, Long.MAX_VALUE),
                LogSizes.ofHeap(Runtime.getRuntime().maxMemory()),
                LogTap.NONE);
    }
}
