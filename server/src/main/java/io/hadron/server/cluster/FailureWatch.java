package io.hadron.server.cluster;

import io.hadron.core.cluster.MetadataCommand.LostNode;
import io.hadron.core.cluster.MetadataView;
import io.hadron.core.cluster.failure.FailureJudge;
import io.hadron.core.cluster.failure.JudgeEffect;
import io.hadron.core.cluster.failure.JudgeInput;
import io.hadron.core.cluster.failure.JudgeInput.Link;
import io.hadron.core.model.NodeId;
import io.hadron.proto.wire.peer.FailureReport;
import io.hadron.proto.wire.peer.NodeMessage;
import io.hadron.proto.wire.peer.PeerSight;
import io.hadron.server.peer.PeerNetwork;
import java.util.List;
import java.util.TreeMap;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.LongSupplier;

/**
 * Feeds this node's {@link FailureJudge} with the connections of this and all other nodes, and
 * reports this node's connections to the others. All but the entry points run on the node's timer.
 */
final class FailureWatch {
    private static final long TICK_MS = 100;

    private record LinkSight(long session, Link link) {}

    private final NodeId self;
    private final FailureJudge judge;
    private final PeerNetwork network;
    private final ScheduledExecutorService timer;
    private final Consumer<JudgeEffect> effects;
    private final LongSupplier clockMs;
    private final TreeMap<NodeId, LinkSight> sights = new TreeMap<>();
    private boolean ticking;

    /** See {@link #missing}. */
    private volatile List<NodeId> missing = List.of();

    private volatile List<LostNode> lost = List.of();

    /**
     * Makes the watch of a node.
     *
     * @param effects carries out the judge's decisions, on the timer: must not block
     * @param clockMs only goes forward
     */
    FailureWatch(
            NodeId self,
            PeerNetwork network,
            ScheduledExecutorService timer,
            Consumer<JudgeEffect> effects,
            LongSupplier clockMs) {
        this.self = self;
        this.judge = new FailureJudge(self, FailureJudge.FailureSettings.DEFAULT);
        this.network = network;
        this.timer = timer;
        this.effects = effects;
        this.clockMs = clockMs;
    }

    /** The members or their states have changed. */
    void members(MetadataView view) {
        timer.execute(() -> step(JudgeInput.Members.of(view)));
    }

    /** The connection of this node with another one has changed. */
    void sees(NodeId node, long session, Link link) {
        timer.execute(() -> {
            sights.put(node, new LinkSight(session, link));
            NodeMessage report = report(List.of(node));
            for (NodeId peer : sights.keySet()) {
                network.send(peer, report);
            }
            if (link == Link.UP) {
                network.send(node, report(sights.keySet()));
            }
            step(new JudgeInput.Seen(self, node, session, link));
        });
    }

    private NodeMessage report(Iterable<NodeId> nodes) {
        FailureReport.Builder report = FailureReport.newBuilder();
        for (NodeId node : nodes) {
            LinkSight sight = sights.get(node);
            if (sight != null) {
                report.addPeers(
                        PeerSight.newBuilder()
                                .setNode(node.value())
                                .setSession(sight.session())
                                .setSight(wire(sight.link())));
            }
        }
        return NodeMessage.newBuilder().setFailureReport(report).build();
    }

    private static PeerSight.Sight wire(Link link) {
        return switch (link) {
            case UP -> PeerSight.Sight.UP;
            case LOST -> PeerSight.Sight.LOST;
            case GONE -> PeerSight.Sight.GONE;
        };
    }

    /** Another node reports its connections. */
    void told(NodeId reporter, FailureReport report) {
        timer.execute(() -> {
            for (PeerSight seen : report.getPeersList()) {
                Link link =
                        switch (seen.getSight()) {
                            case UP -> Link.UP;
                            case GONE -> Link.GONE;
                            case LOST, UNSEEN, UNRECOGNIZED -> Link.LOST;
                        };
                step(
                        new JudgeInput.Seen(
                                reporter, new NodeId(seen.getNode()), seen.getSession(), link));
            }
        });
    }

    /** Whether this node reaches no majority of the cluster. On the timer. */
    boolean isAlone() {
        return judge.isAlone();
    }

    /** The members that this node lacks for a majority; empty if it has one. Any thread. */
    List<NodeId> missing() {
        return missing;
    }

    /** Whether one node reports a connection with another. On the timer. */
    boolean isConnected(NodeId reporter, NodeId subject) {
        return judge.isConnected(reporter, subject);
    }

    /** See {@link FailureJudge#suspects}. On the timer. */
    List<NodeId> suspects() {
        return judge.suspects();
    }

    /** See {@link FailureJudge#lost}. Any thread. */
    List<LostNode> lost() {
        return lost;
    }

    private void step(JudgeInput input) {
        List<JudgeEffect> found = judge.step(input, clockMs.getAsLong());
        lost = judge.lost();
        found.forEach(effects);
        missing = judge.isAlone() ? judge.outOfReach() : List.of();
        if (!ticking && judge.isRestless()) {
            ticking = true;
            timer.schedule(this::tick, TICK_MS, TimeUnit.MILLISECONDS);
        }
    }

    private void tick() {
        ticking = false;
        step(new JudgeInput.Tick());
    }
}
