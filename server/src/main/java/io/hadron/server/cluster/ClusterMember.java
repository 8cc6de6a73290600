package io.hadron.server.cluster;

import io.hadron.control.courier.Couriers;
import io.hadron.control.quota.DiskUsageSurvey;
import io.hadron.core.cluster.MetadataView;
import io.hadron.core.cluster.planner.StreamDefaults;
import io.hadron.core.model.NodeId;
import io.hadron.core.model.NodeInfo;
import io.hadron.proto.wire.peer.SystemFlush;
import io.hadron.raft.ClusterController;
import io.hadron.server.config.HostPort;
import io.hadron.server.network.NodePorts;
import io.hadron.server.peer.PeerEvents;
import io.hadron.server.peer.PeerNetwork;
import io.hadron.server.peer.PeerPlace;
import io.hadron.server.topic.TopicRouter;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.BiConsumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * This node as a member of its cluster: starts, schedules and ends the parts that work with other
 * nodes. Any thread.
 */
public final class ClusterMember implements AutoCloseable {
    private static final long CHECK_MS = 500;
    private static final long COURIER_MS = 1_000;
    private static final long REPORT_MS = 1_000;

    private final NodeId self;
    private final GroupTraffic groups;
    private final Couriers couriers;
    private final NodeClock clock;
    private final ScheduledExecutorService timer;
    private final PeerDispatch dispatch;
    private final IsolationWatch isolation = new IsolationWatch();
    private final HealWatch healing;
    private final NodeCalls calls = new NodeCalls();
    private volatile @Nullable MemberParts parts;
    private NodeInfo[] nodes = {};

    public ClusterMember(
            NodeId self,
            GroupTraffic groups,
            Couriers couriers,
            TopicRouter topics,
            NodeClock clock,
            ScheduledExecutorService timer) {
        this.self = self;
        this.groups = groups;
        this.couriers = couriers;
        this.clock = clock;
        this.timer = timer;
        this.healing = new HealWatch(clock.clusterTime());
        this.dispatch = new PeerDispatch(groups, couriers, topics, clock, () -> parts);
    }

    /** Returns the receiver for the peer network. */
    public PeerEvents peerEvents() {
        return dispatch;
    }

    /** Sets the receiver of the messages about system streams. It must return at once. */
    public void onSystemFlush(BiConsumer<NodeId, SystemFlush> receiver) {
        dispatch.flushes = receiver;
    }

    /** Sets the receiver of other members' requests. Until then they are refused. */
    public void onCall(NodeCalls.Receiver receiver) {
        calls.receiver = receiver;
    }

    /**
     * Sets {@code cluster.healAfter}, before {@link #begin}: zero for off, null for the default.
     */
    public void healAfter(@Nullable Duration delay) {
        healing.configure(delay);
    }

    /** Measures the use of disk quotas now, and then regularly with the other nodes. */
    public void surveyDisks(DiskUsageSurvey survey, Supplier<MetadataView> metadata) {
        dispatch.sizes = survey::heard;
        SizeReports reports =
                new SizeReports((node, message) -> {
                    MemberParts known = parts;
                    if (known != null) {
                        known.network().send(node, message);
                    }
                });
        Runnable round =
                () -> {
                    MetadataView view = metadata.get();
                    reports.tell(
                            view.nodes().stream()
                                    .map(NodeInfo::id)
                                    .filter(this::isConnected)
                                    .toList(),
                            survey.measure(view));
                };
        round.run();
        every(REPORT_MS, round);
    }

    /** Returns a live view of the cluster, which asks other nodes through the given ports. */
    public ClusterSight sight(NodePorts ports) {
        return new MemberSight(
                self,
                groups,
                clock,
                new MemberSight.Watches(isolation, healing),
                ports,
                () -> parts);
    }

    /** Begins to take part in the cluster. The node must be registered. */
    public void begin(PeerNetwork network, ClusterController controller, StreamDefaults defaults) {
        LogSurvey survey = new LogSurvey(self, network, groups);
        LeaderWatch leaders = new LeaderWatch(self, controller, survey, network::isUp);
        ReplicaSizes sizes = new ReplicaSizes(groups::stateBytes, network::send);
        ControllerContact contact = new ControllerContact(self, controller, network::send);
        DiskReports disks = new DiskReports(self, groups::diskReport, network::send);
        PeerReports reports = new PeerReports(sizes, disks, contact);
        SyncSurvey sync = new SyncSurvey(self, survey, network::isUp, leaders, reports);
        Deposition deposition =
                new Deposition(
                        self,
                        controller::current,
                        controller::submit,
                        survey,
                        network::isUp,
                        leaders);
        Failover failover =
                new Failover(self, network, controller, deposition, timer, this::wakeDuties);
        StoppedGroups stopped =
                new StoppedGroups(
                        self,
                        () ->
                                new StoppedGroups.Report(
                                        groups.stopped(),
                                        groups.isDiskFull(),
                                        groups.isDiskLow(),
                                        groups.failedCompactions()),
                        network::send);
        ClusterDuties duties =
                new ClusterDuties(
                        controller, sync, reports, healing, failover::isDeposing, defaults);
        parts =
                new MemberParts(
                        network,
                        controller,
                        failover,
                        survey,
                        sync,
                        stopped,
                        reports,
                        duties,
                        calls);

        duties.start();
        every(CHECK_MS, failover::findCutOffs);
        every(
                CHECK_MS,
                () ->
                        isolation.checked(
                                parts != null
                                        && (failover.watch().isAlone()
                                                || contact.detached().contains(self))));
        every(REPORT_MS, () -> stopped.tickIfDue(controller.current().shareOf(self).held()));
        every(
                REPORT_MS,
                () -> {
                    sizes.tick();
                    contact.tick();
                    disks.tick(controller.current(), controller.leader());
                });
        every(CHECK_MS, leaders::tick);
        every(COURIER_MS, couriers.outgoing()::tick);
        every(REPORT_MS, () -> network.states().keySet().forEach(dispatch::tellTime));
        changed(controller.current());
    }

    private void every(long delayMs, Runnable task) {
        timer.scheduleWithFixedDelay(task, delayMs, delayMs, TimeUnit.MILLISECONDS);
    }

    /** The nodes or replicas in the metadata have changed. */
    public void changed(MetadataView view) {
        MemberParts known = parts;
        if (known == null) {
            return;
        }
        followNodes(known, view);
        known.duties().wake();
    }

    /** Most commands leave the nodes alone, and a loss brings one command from each new leader. */
    private synchronized void followNodes(MemberParts known, MetadataView view) {
        NodeInfo[] now = view.nodes().toArray(NodeInfo[]::new);
        if (!Arrays.equals(now, nodes)) {
            nodes = now;
            known.network().update(places(view));
            known.watch().members(view);
        }
    }

    /** This node begins to lead the cluster controller. */
    public void leads() {
        MemberParts known = parts;
        if (known != null) {
            known.failover().leads();
            known.duties().wake();
        }
    }

    /** Returns true if a process of that node answers this one. */
    public boolean isConnected(NodeId node) {
        MemberParts known = parts;
        return known != null && known.network().isUp(node);
    }

    private void wakeDuties() {
        MemberParts known = parts;
        if (known != null) {
            known.duties().wake();
        }
    }

    private List<PeerPlace> places(MetadataView view) {
        List<PeerPlace> places = new ArrayList<>();
        for (NodeInfo node : view.nodes()) {
            if (!node.id().equals(self) && !node.peerAddress().isEmpty()) {
                places.add(
                        new PeerPlace(
                                node.id(),
                                HostPort.parse("peer address", node.peerAddress()),
                                node.storeId(),
                                node.session()));
            }
        }
        return places;
    }

    /** Hands the groups that this node leads over to other nodes, while it still serves. */
    @Override
    public void close() throws InterruptedException {
        MemberParts known = parts;
        if (known != null) {
            known.duties().close();
            known.survey().leave();
            new Handover(self, known.controller(), known.sync()).run();
            known.failover().close();
            parts = null; // from here on only the remaining nodes act
        }
    }
}
