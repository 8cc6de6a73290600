package io.hadron.server.cluster;

import io.hadron.control.courier.Couriers;
import io.hadron.control.session.Payload;
import io.hadron.core.cluster.MetadataCommand;
import io.hadron.core.cluster.MetadataCommand.LostNode;
import io.hadron.core.cluster.MetadataCommand.TermChange;
import io.hadron.core.cluster.MetadataView;
import io.hadron.core.cluster.failure.JudgeEffect;
import io.hadron.core.cluster.failure.JudgeInput.Link;
import io.hadron.core.cluster.leadership.LeaderChoice.LogEnd;
import io.hadron.core.cluster.placement.Rebalancer;
import io.hadron.core.model.ControlGroup;
import io.hadron.core.model.ControlGroupId;
import io.hadron.core.model.NodeId;
import io.hadron.core.model.NodeInfo;
import io.hadron.core.replication.PeerMessage;
import io.hadron.proto.frame.FrameException;
import io.hadron.proto.wire.peer.ClockReading;
import io.hadron.proto.wire.peer.NodeMessage;
import io.hadron.proto.wire.peer.StateParts;
import io.hadron.raft.ClusterController;
import io.hadron.server.config.HostPort;
import io.hadron.server.peer.NettyPeerNetwork;
import io.hadron.server.peer.PeerEvents;
import io.hadron.server.peer.PeerPlace;
import io.hadron.server.topic.TopicRouter;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * This node as a member of its cluster: tracks the other nodes, dispatches their messages, and
 * replaces lost leaders while this node leads the cluster controller. Any thread.
 */
public final class ClusterMember implements PeerEvents, ClusterSight, AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(ClusterMember.class);

    private static final long CUT_OFF_MS = 500;
    private static final long COURIER_MS = 1_000;
    private static final long STOPPED_MS = 1_000;
    private static final long CLOCK_MS = 10_000;
    private static final long ENDS_MS = 2_000;

    /** A node that has just started may need this long for its first connections. */
    private static final long CONNECTING_MS = 1_500;

    /** An isolated node runs the {@link #whenAlone} actions on every tenth check. */
    private static final int ALONE_LOOKS = 10;

    private final NodeId self;
    private final GroupTraffic groups;
    private final Couriers couriers;
    private final TopicRouter topics;
    private final NodeClock clock;
    private final ScheduledExecutorService timer;
    private final CutOffs cutOffs = new CutOffs();
    private final AtomicBoolean deposing = new AtomicBoolean();
    private final List<Runnable> whenAlone = new CopyOnWriteArrayList<>();
    private int alone;
    private volatile @Nullable Parts parts;
    private volatile List<LostNode> lastDepose = List.of();

    /** Parts that need the network and the cluster controller. */
    private record Parts(
            NettyPeerNetwork network,
            ClusterController controller,
            FailureWatch watch,
            LogSurvey survey,
            SyncSurvey sync,
            Deposition deposition,
            StoppedGroups stopped,
            ReplicaSizes sizes,
            ClusterDuties duties) {}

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
        this.topics = topics;
        this.clock = clock;
        this.timer = timer;
    }

    /** Begins to take part in the cluster. The node must be registered. */
    public void begin(NettyPeerNetwork network, ClusterController controller) {
        LogSurvey survey = new LogSurvey(self, network, groups);
        LeaderWatch leaders = new LeaderWatch(self, controller, survey, network::isUp);
        ReplicaSizes sizes = new ReplicaSizes(groups::stateBytes, network::send);
        SyncSurvey sync = new SyncSurvey(self, survey, network::isUp, leaders, sizes);
        Parts made =
                new Parts(
                        network,
                        controller,
                        new FailureWatch(
                                self,
                                network,
                                timer,
                                this::judged,
                                () -> TimeUnit.NANOSECONDS.toMillis(System.nanoTime())),
                        survey,
                        sync,
                        new Deposition(
                                self,
                                controller::current,
                                controller::submit,
                                survey,
                                network::isUp,
                                leaders),
                        new StoppedGroups(
                                self,
                                () ->
                                        new StoppedGroups.Report(
                                                groups.stopped(), groups.isDiskFull()),
                                network::send),
                        sizes,
                        new ClusterDuties(controller, sync, sizes, deposing::get));
        parts = made;
        made.duties().start();
        timer.scheduleWithFixedDelay(
                this::findCutOffs, CUT_OFF_MS, CUT_OFF_MS, TimeUnit.MILLISECONDS);
        timer.scheduleWithFixedDelay(
                this::lookAround, CUT_OFF_MS, CUT_OFF_MS, TimeUnit.MILLISECONDS);
        timer.scheduleWithFixedDelay(
                () -> made.stopped().tickIfDue(controller.current().controlGroups().size()),
                STOPPED_MS,
                STOPPED_MS,
                TimeUnit.MILLISECONDS);
        timer.scheduleWithFixedDelay(sizes::tick, STOPPED_MS, STOPPED_MS, TimeUnit.MILLISECONDS);
        timer.scheduleWithFixedDelay(leaders::tick, CUT_OFF_MS, CUT_OFF_MS, TimeUnit.MILLISECONDS);
        timer.scheduleWithFixedDelay(
                couriers.outgoing()::tick, COURIER_MS, COURIER_MS, TimeUnit.MILLISECONDS);
        timer.scheduleWithFixedDelay(
                () -> network.states().keySet().forEach(this::tellTime),
                CLOCK_MS,
                CLOCK_MS,
                TimeUnit.MILLISECONDS);
        changed(controller.current());
    }

    private void tellTime(NodeId node) {
        Parts known = parts;
        if (known != null) {
            ClockReading reading = ClockReading.newBuilder().setUnixMs(clock.wallMs()).build();
            known.network().send(node, NodeMessage.newBuilder().setClockReading(reading).build());
        }
    }

    @Override
    public List<NodeId> missing() {
        Parts known = parts;
        return known == null ? List.of() : known.watch().missing();
    }

    @Override
    public long latestTimeMs() {
        return clock.latestMs();
    }

    /** The nodes or replicas in the metadata have changed. */
    public void changed(MetadataView view) {
        Parts known = parts;
        if (known == null) {
            return;
        }
        known.network().update(places(view));
        known.watch().members(view);
        known.duties().wake();
    }

    @Override
    public Map<NodeId, Set<Long>> stopped() {
        Parts known = parts;
        return known == null ? Map.of(self, groups.stopped()) : known.stopped().all();
    }

    @Override
    public boolean isFull(NodeId node) {
        Parts known = parts;
        return node.equals(self)
                ? groups.isDiskFull()
                : known != null && known.stopped().isFull(node);
    }

    @Override
    public Map<Long, Long> stateBytes() {
        Parts known = parts;
        return known == null ? groups.stateBytes() : known.sizes().all();
    }

    @Override
    public List<MetadataCommand> plan(MetadataView view, Rebalancer.Limits limits)
            throws InterruptedException {
        Parts known = parts;
        return known == null ? Rebalancer.plan(view, limits) : known.sync().plan(view, limits);
    }

    /** This node begins to lead the cluster controller. */
    public void leads() {
        Parts known = parts;
        if (known != null) {
            depose(lastDepose);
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

    // ------------------------------------------------------------------ peers

    @Override
    public void up(NodeId node, long session) {
        groups.peerChanged(node, true);
        topics.peerChanged(node, true);
        Parts known = parts;
        if (known != null) {
            known.stopped().up(node);
            known.sizes().up(node);
        }
        tellTime(node);
        see(node, session, Link.UP);
    }

    @Override
    public void down(NodeId node) {
        groups.peerChanged(node, false);
        couriers.down(node);
        topics.peerChanged(node, false);
        Parts known = parts;
        if (known != null) {
            known.stopped().down(node);
            known.sizes().down(node);
        }
    }

    @Override
    public void lost(NodeId node, long session, boolean processGone) {
        see(node, session, processGone ? Link.GONE : Link.LOST);
        Parts known = parts;
        if (processGone && known != null) {
            known.controller().processGone(node);
        }
    }

    /** Whether a process of that node answers this one. */
    public boolean isConnected(NodeId node) {
        Parts known = parts;
        return known != null && known.network().isUp(node);
    }

    private void see(NodeId node, long session, Link link) {
        Parts known = parts;
        if (known != null) {
            known.watch().sees(node, session, link);
        }
    }

    @Override
    public void received(NodeId from, long group, PeerMessage message, @Nullable Payload bytes)
            throws FrameException {
        groups.received(from, group, message, bytes);
    }

    @Override
    public void received(NodeId from, NodeMessage message) {
        Parts known = parts;
        if (known == null) {
            return;
        }
        switch (message.getMessageCase()) {
            case FAILURE_REPORT -> known.watch().told(from, message.getFailureReport());
            case LOG_SURVEY_REQUEST -> known.survey().asked(from, message.getLogSurveyRequest());
            case LOG_SURVEY_ANSWER -> known.survey().answered(message.getLogSurveyAnswer());
            case STOPPED_GROUPS -> known.stopped().heard(from, message.getStoppedGroups());
            case STATE_SIZES -> known.sizes().heard(from, message.getStateSizes());
            case CLOCK_READING -> clock.heard(from, message.getClockReading().getUnixMs());
            case STATE_PARTS -> {
                StateParts here = message.getStateParts();
                groups.confirmed(from, here.getGroup(), here.getCopy(), here.getParts());
            }
            case TRANSACTION -> groups.received(message.getTransaction());
            case TOPIC -> topics.received(from, message.getTopic());
            case BATCH_PART -> couriers.received(from, message.getBatchPart());
            case BATCH_ANSWER -> couriers.received(from, message.getBatchAnswer());
            case MESSAGE_NOT_SET ->
                    LOG.debug("node {} sends a message that only newer versions know", from);
        }
    }

    // ------------------------------------------------------------------ failures

    private void judged(JudgeEffect effect) {
        Parts known = parts;
        if (known == null) {
            return;
        }
        switch (effect) {
            case JudgeEffect.Depose(List<LostNode> nodes) -> {
                lastDepose = nodes;
                depose(nodes);
            }
            case JudgeEffect.Restore(NodeId node, long session) -> {
                if (known.controller().isLeader()) {
                    LOG.info("node {} is back", node);
                    var _ =
                            known.controller()
                                    .submit(new MetadataCommand.NodeReachable(node, session));
                }
            }
            case JudgeEffect.Isolated() -> {
                var _ =
                        timer.schedule(
                                () -> warnIfAlone(known), CONNECTING_MS, TimeUnit.MILLISECONDS);
            }
        }
    }

    /** On the timer, like the watch. */
    private static void warnIfAlone(Parts known) {
        if (known.watch().isAlone()) {
            LOG.warn("this node reaches no majority of the cluster, so it declares no node lost");
        }
    }

    @Override
    public Map<NodeId, LogEnd> ends(ControlGroup group) {
        Parts known = parts;
        Map<NodeId, LogEnd> ends = new TreeMap<>();
        if (known != null) {
            Map<NodeId, List<ControlGroupId>> wanted = new TreeMap<>();
            group.holders().stream()
                    .filter(node -> node.equals(self) || known.network().isUp(node))
                    .forEach(node -> wanted.put(node, List.of(group.id())));
            known.survey()
                    .ask(wanted, ENDS_MS)
                    .logs()
                    .forEach((node, logs) -> {
                        LogEnd end = logs.get(group.id());
                        if (end != null) {
                            ends.put(node, end);
                        }
                    });
        }
        return ends;
    }

    @Override
    public void whenAlone(Runnable action) {
        whenAlone.add(action);
    }

    /** On the timer, like the watch. */
    private void lookAround() {
        Parts known = parts;
        alone = known != null && known.watch().isAlone() ? alone + 1 : 0;
        if (alone % ALONE_LOOKS == 1) {
            whenAlone.forEach(Runnable::run);
        }
    }

    /** On the timer, like the watch. */
    private void findCutOffs() {
        Parts known = parts;
        if (known == null || !known.controller().isLeader()) {
            return;
        }
        List<TermChange> due =
                cutOffs.due(known.controller().current(), known.watch()::isConnected);
        if (!due.isEmpty()) {
            LOG.warn(
                    "{} leaders reach too few of their followers; other nodes take over",
                    due.size());
            for (List<TermChange> step : MetadataCommand.steps(due)) {
                var _ = known.controller().submit(new MetadataCommand.StartTerms(step));
            }
        }
    }

    private void depose(List<LostNode> nodes) {
        Parts known = parts;
        if (known == null
                || nodes.isEmpty()
                || !known.controller().isLeader()
                || !deposing.compareAndSet(false, true)) {
            return;
        }
        Thread.ofVirtual()
                .name("depose")
                .start(() -> {
                    try {
                        known.deposition().depose(nodes);
                    } catch (InterruptedException e) {
                        Thread.currentThread().interrupt();
                    } catch (RuntimeException e) {
                        LOG.error("could not declare {} lost", nodes, e);
                    } finally {
                        deposing.set(false);
                        known.duties().wake(); // the duties pause while leaders are replaced
                    }
                    if (!lastDepose.equals(nodes)) {
                        depose(lastDepose); // more nodes were lost meanwhile
                    }
                });
    }

    /** Hands the groups that this node leads over to other nodes, while it still serves. */
    @Override
    public void close() throws InterruptedException {
        Parts known = parts;
        if (known != null) {
            known.duties().close();
            known.survey().leave();
            new Handover(self, known.controller(), known.sync()).run();
            parts = null; // from here on only the remaining nodes act
        }
    }
}
