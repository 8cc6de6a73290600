package io.hadron.core.cluster.machine;

import io.hadron.core.cluster.MetadataCommand.LostNode;
import io.hadron.core.cluster.MetadataCommand.NodeReachable;
import io.hadron.core.cluster.MetadataCommand.NodeStarted;
import io.hadron.core.cluster.MetadataCommand.NodesLost;
import io.hadron.core.cluster.MetadataCommand.RegisterNode;
import io.hadron.core.cluster.MetadataCommand.SetNodeMode;
import io.hadron.core.cluster.MetadataCommand.SetNodeProperties;
import io.hadron.core.cluster.MetadataEvent;
import io.hadron.core.cluster.MetadataOutcome;
import io.hadron.core.cluster.machine.ReturningNode.Loss;
import io.hadron.core.cluster.state.MetadataEditor;
import io.hadron.core.cluster.state.MetadataState;
import io.hadron.core.model.FeatureLevel;
import io.hadron.core.model.Healing;
import io.hadron.core.model.Labels;
import io.hadron.core.model.NodeId;
import io.hadron.core.model.NodeInfo;
import io.hadron.core.model.NodeMode;
import io.hadron.core.model.NodeProfile;
import io.hadron.core.model.NodeState;
import io.hadron.core.model.Problem;
import io.hadron.core.model.ProblemCode;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/** Applies commands that register, start, lose, restore and configure nodes. */
final class NodeApplier {
    static final int MAX_NODES = 1_000;

    private final MetadataState state;
    private final MetadataEditor editor;

    NodeApplier(MetadataState state, MetadataEditor editor) {
        this.state = state;
        this.editor = editor;
    }

    MetadataOutcome apply(RegisterNode request) {
        Problem foreign = foreignCluster(request.clusterId(), "the node that registers");
        if (foreign != null) {
            return rejected(foreign);
        }
        Problem unfit = unfit("the node that registers", request.profile());
        if (unfit != null) {
            return rejected(unfit);
        }
        for (NodeInfo node : state.nodes()) {
            if (node.storeId().equals(request.storeId())) {
                return new MetadataOutcome.NodeRegistered(node.id(), true);
            }
        }
        if (state.nodes().size() >= MAX_NODES) {
            return rejected(tooMany());
        }
        NodeId id = new NodeId(Math.max(1, nextNodeId()));
        enter(id, request.clusterId());
        change(
                new NodeInfo(
                        id,
                        request.profile(),
                        request.storeId(),
                        0,
                        1,
                        request.timeMs(),
                        NodeState.DOWN,
                        NodeMode.ACTIVE,
                        Collections.emptySortedMap()));
        return new MetadataOutcome.NodeRegistered(id, false);
    }

    MetadataOutcome apply(NodeStarted started) {
        NodeInfo known = state.node(started.node());
        Problem problem = refusal(started, known);
        if (problem != null) {
            return rejected(problem);
        }
        // A repetition has the same incarnation. A higher one means that the store has lost data
        // since.
        if (known != null
                && known.session() == started.session()
                && known.incarnation() == started.incarnation()) {
            return new MetadataOutcome.NodeAccepted(started.session(), 0);
        }
        enter(started.node(), started.clusterId());
        NodeInfo now =
                new NodeInfo(
                        started.node(),
                        started.profile(),
                        started.storeId(),
                        started.session(),
                        started.incarnation(),
                        started.timeMs(),
                        NodeState.UP,
                        known == null ? NodeMode.ACTIVE : known.mode(),
                        Collections.emptySortedMap());
        change(known == null ? now : now.after(known));
        TierApplier.nodeStarted(editor);
        int led =
                new ReturningNode(editor, started.node())
                        .startTerms(loss(started, known), started.timeMs());
        return new MetadataOutcome.NodeAccepted(started.session(), led);
    }

    private static Loss loss(NodeStarted started, @Nullable NodeInfo known) {
        if (known == null || started.incarnation() == known.incarnation()) {
            return known != null && started.unsure() ? Loss.LAST_WRITE : Loss.NOTHING;
        }
        return started.onlyUnsynced() ? Loss.UNSYNCED : Loss.ANYTHING;
    }

    MetadataOutcome apply(NodesLost command) {
        List<NodeId> down = new ArrayList<>();
        for (LostNode lost : command.nodes()) {
            NodeInfo node = editor.node(lost.node());
            if (node == null || node.session() != lost.session() || down.contains(node.id())) {
                continue;
            }
            down.add(node.id());
            if (node.isUp()) {
                change(node.withState(NodeState.DOWN));
            }
        }
        return new MetadataOutcome.NodesDown(
                down, new TermApplier(editor).apply(command.leaders()));
    }

    MetadataOutcome apply(NodeReachable command) {
        NodeInfo node = editor.node(command.node());
        if (node == null) {
            return rejected(unknown(command.node()));
        }
        boolean same = node.session() == command.session() && node.session() > 0;
        return update(node, same ? node.withState(NodeState.UP) : node);
    }

    MetadataOutcome apply(SetNodeMode command) {
        NodeInfo node = editor.node(command.node());
        if (node == null) {
            return rejected(unknown(command.node()));
        }
        Healing.Rebuild rebuild = state.healing().rebuilds().get(node.id());
        if (rebuild != null) {
            // The operator's choice outlasts the healing.
            editor.put(
                    state.healing()
                            .with(
                                    node.id(),
                                    new Healing.Rebuild(
                                            rebuild.session(),
                                            rebuild.replicas(),
                                            false,
                                            rebuild.kept())));
        }
        return update(node, node.withMode(command.mode()));
    }

    MetadataOutcome apply(SetNodeProperties command) {
        NodeInfo node = editor.node(command.node());
        if (node == null) {
            return rejected(unknown(command.node()));
        }
        if (state.featureLevel() >= FeatureLevel.TIERING
                && command.properties().containsKey(NodeProfile.TIER)) {
            return rejected(
                    Problem.of(
                            ProblemCode.INVALID_VALUE,
                            "a node reports the property " + NodeProfile.TIER + " itself",
                            "change tier.url in its configuration, and restart it"));
        }
        if (node.properties().size() + command.properties().size() > Labels.MAX_COUNT) {
            return rejected(
                    Problem.of(
                            ProblemCode.LIMIT_EXCEEDED,
                            "a node has at most " + Labels.MAX_COUNT + " properties",
                            "remove some from node.properties in its configuration"));
        }
        return update(node, node.withProperties(command.properties()));
    }

    private MetadataOutcome update(NodeInfo before, NodeInfo after) {
        if (!after.equals(before)) {
            change(after);
        }
        return new MetadataOutcome.NodeUpdated(after);
    }

    private void change(NodeInfo node) {
        editor.put(node);
        editor.emit(new MetadataEvent.NodeChanged(node));
    }

    private void enter(NodeId node, UUID clusterId) {
        if (state.clusterId() == null) {
            editor.put(editor.counters().withClusterId(clusterId));
        }
        if (node.value() >= editor.counters().nextNodeId()) {
            editor.put(editor.counters().withNextNodeId(Math.addExact(node.value(), 1)));
        }
    }

    /** An id above all earlier ones. In states written by old builds the counter may be too low. */
    private int nextNodeId() {
        int next = editor.counters().nextNodeId();
        for (NodeInfo node : state.nodes()) {
            next = Math.max(next, Math.addExact(node.id().value(), 1));
        }
        return next;
    }

    private @Nullable Problem refusal(NodeStarted started, @Nullable NodeInfo known) {
        String node = "node " + started.node();
        Problem foreign = foreignCluster(started.clusterId(), node);
        if (foreign != null) {
            return foreign;
        }
        Problem unfit = unfit(node, started.profile());
        if (unfit != null) {
            return unfit;
        }
        if (known == null) {
            return refusalOfNew(started.node());
        }
        if (!known.storeId().equals(started.storeId())) {
            return foreign(
                    node
                            + " has store "
                            + started.storeId()
                            + ", but its data is in store "
                            + known.storeId(),
                    "mount the right disk; if the data is lost, remove the node and add a new one");
        }
        if (started.incarnation() < known.incarnation()) {
            return foreign(
                    node
                            + " has incarnation "
                            + started.incarnation()
                            + " of its store, but incarnation "
                            + known.incarnation()
                            + " has already started",
                    "this is an old copy of the data: mount the right disk");
        }
        return started.session() >= known.session()
                ? null
                : foreign(
                        node
                                + " already has a newer process: it has session "
                                + known.session()
                                + ", and this one has session "
                                + started.session(),
                        "stop this process");
    }

    private @Nullable Problem unfit(String who, NodeProfile profile) {
        Problem tooOld = LevelApplier.refusal(state, who, profile.versions());
        return tooOld != null ? tooOld : TierApplier.refusal(state, who, profile);
    }

    private @Nullable Problem refusalOfNew(NodeId node) {
        if (node.value() < editor.counters().nextNodeId() && node.value() > 0) {
            return foreign(
                    "node " + node + " was removed from this cluster",
                    "start it with an empty data directory: it joins as a new node");
        }
        return state.nodes().size() < MAX_NODES ? null : tooMany();
    }

    private @Nullable Problem foreignCluster(UUID id, String who) {
        UUID cluster = state.clusterId();
        return cluster == null || cluster.equals(id)
                ? null
                : foreign(
                        who + " belongs to cluster " + id + ", and this is cluster " + cluster,
                        "start it with the data directory and the seeds of its own cluster");
    }

    static Problem unknown(NodeId node) {
        return Problem.of(
                ProblemCode.UNKNOWN_NODE,
                "there is no node " + node,
                "list the nodes with: hadron node list");
    }

    private static Problem tooMany() {
        return Problem.of(
                ProblemCode.LIMIT_EXCEEDED,
                "there are already " + MAX_NODES + " nodes",
                "remove a node first");
    }

    private static Problem foreign(String message, String advice) {
        return Problem.of(ProblemCode.FOREIGN_NODE, message, advice);
    }

    private static MetadataOutcome rejected(Problem problem) {
        return new MetadataOutcome.Rejected(List.of(problem));
    }
}
