package io.hadron.server.cluster;

import io.hadron.control.node.CommandSender;
import io.hadron.core.cluster.MetadataCommand.LostNode;
import io.hadron.core.cluster.MetadataCommand.NodesLost;
import io.hadron.core.cluster.MetadataView;
import io.hadron.core.cluster.leadership.LeaderChoice;
import io.hadron.core.cluster.leadership.LeaderChoice.LogEnd;
import io.hadron.core.model.ControlGroup;
import io.hadron.core.model.ControlGroupId;
import io.hadron.core.model.NodeId;
import io.hadron.core.model.NodeInfo;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Declares nodes lost, and makes the replicas with the longest logs lead their groups. Blocks. On
 * virtual threads of the node that leads the cluster controller.
 */
final class Deposition {
    private static final Logger LOG = LoggerFactory.getLogger(Deposition.class);
    private static final long SURVEY_MS = 50;

    /**
     * Idle groups get their leaders after the groups in use serve again, but at most this much
     * later.
     */
    private static final long IN_USE_MS = 200;

    /**
     * This many groups get their leaders in one step: a late survey misses groups in use, and a
     * second step would make them wait.
     */
    private static final int FEW_GROUPS = 32;

    private final NodeId self;
    private final Supplier<MetadataView> metadata;
    private final CommandSender sender;
    private final LogSurvey survey;
    private final Predicate<NodeId> connected;
    private final LeaderWatch watch;

    Deposition(
            NodeId self,
            Supplier<MetadataView> metadata,
            CommandSender sender,
            LogSurvey survey,
            Predicate<NodeId> connected,
            LeaderWatch watch) {
        this.self = self;
        this.metadata = metadata;
        this.sender = sender;
        this.survey = survey;
        this.connected = connected;
        this.watch = watch;
    }

    void depose(List<LostNode> nodes) throws InterruptedException {
        MetadataView view = metadata.get();
        List<LostNode> lost = nodes.stream().filter(node -> isUp(view, node)).toList();
        if (lost.isEmpty()) {
            return;
        }
        long begun = System.nanoTime();
        Map<NodeId, List<ControlGroupId>> questions = questions(view, lost);
        LogSurvey.Findings found = survey.ask(questions, SURVEY_MS);
        boolean few = questions.values().stream().allMatch(groups -> groups.size() <= FEW_GROUPS);
        Map<NodeId, Map<ControlGroupId, LogEnd>> logs = watch.withoutFailed(view, found.logs());
        long asked = System.nanoTime();
        List<NodesLost> commands =
                LeaderChoice.commands(view, lost, logs, few ? Set.of() : found.inUse());
        for (NodesLost command : commands) {
            if (!command.equals(commands.getFirst())
                    && lost.stream().allMatch(node -> isBack(metadata.get(), node))) {
                return; // a further command would mark the nodes as down again
            }
            long sent = System.nanoTime();
            var result = sender.submit(command).toCompletableFuture().join();
            LOG.info(
                    "declared lost: {}; survey {} ms, {} leaders by a command of {} ms: {}",
                    lost,
                    (asked - begun) / 1_000_000,
                    command.leaders().size(),
                    (System.nanoTime() - sent) / 1_000_000,
                    brief(result.toString()));
            if (commands.size() > 1 && command.equals(commands.getFirst())) {
                long deadline = asked + TimeUnit.MILLISECONDS.toNanos(IN_USE_MS);
                boolean _ = Takeover.await(metadata, command.leaders(), deadline);
                Takeover.lull();
            }
        }
    }

    private static String brief(String text) {
        return text.length() <= 200 ? text : text.substring(0, 200) + "...";
    }

    private static boolean isBack(MetadataView view, LostNode lost) {
        NodeInfo node = view.node(lost.node());
        return node != null && node.isUp();
    }

    private static boolean isUp(MetadataView view, LostNode lost) {
        NodeInfo node = view.node(lost.node());
        return node != null && node.isUp() && node.session() == lost.session();
    }

    /**
     * For each connected node, the groups that lose their leader and of which the node holds a full
     * replica.
     */
    private Map<NodeId, List<ControlGroupId>> questions(MetadataView view, List<LostNode> lost) {
        TreeSet<NodeId> gone = new TreeSet<>();
        lost.forEach(node -> gone.add(node.node()));
        Map<NodeId, List<ControlGroupId>> questions = new TreeMap<>();
        for (ControlGroup group : view.controlGroups()) {
            if (!gone.contains(group.leader())) {
                continue;
            }
            for (NodeId member : group.replicas()) {
                boolean there = member.equals(self) || connected.test(member);
                if (group.counts(member) && !gone.contains(member) && there) {
                    questions.computeIfAbsent(member, node -> new ArrayList<>()).add(group.id());
                }
            }
        }
        return questions;
    }
}
