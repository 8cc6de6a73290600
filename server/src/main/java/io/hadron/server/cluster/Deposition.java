package io.hadron.server.cluster;

import io.hadron.control.node.CommandSender;
import io.hadron.core.cluster.MetadataCommand.LostNode;
import io.hadron.core.cluster.MetadataCommand.NewLeader;
import io.hadron.core.cluster.MetadataCommand.NodesLost;
import io.hadron.core.cluster.MetadataView;
import io.hadron.core.cluster.controller.SubmitResult;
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
     * {@link #IN_USE_MS} grows by a millisecond for this many leaders, whose commands would delay
     * the groups in use.
     */
    private static final int LEADERS_PER_MS = 16;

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
        Set<ControlGroupId> inUse = few ? Set.of() : found.inUse();
        List<NewLeader> busy = List.of();
        boolean marked = false;
        List<NodesLost> commands = LeaderChoice.commands(view, lost, logs, inUse);
        int leaders = commands.stream().mapToInt(command -> command.leaders().size()).sum();
        long idleFrom =
                System.nanoTime()
                        + TimeUnit.MILLISECONDS.toNanos(IN_USE_MS + leaders / LEADERS_PER_MS);
        for (NodesLost planned : commands) {
            boolean used =
                    planned.leaders().stream()
                            .limit(1)
                            .anyMatch(first -> LeaderChoice.isInUse(view, first, inUse));
            if (!used && !busy.isEmpty()) {
                boolean _ = Takeover.await(metadata, busy, idleFrom);
                Takeover.lull();
            }
            busy = used ? planned.leaders() : List.of();
            List<LostNode> away = stillAway(lost, marked);
            if (away.isEmpty()) {
                return;
            }
            marked |=
                    submit(
                            new NodesLost(away, ledBy(view, away, planned.leaders())),
                            asked - begun);
        }
    }

    /**
     * A command marks its nodes as down, so it must not name a node that is back. The metadata
     * alone would miss a return during the survey, and one that the previous command has
     * overwritten.
     */
    private List<LostNode> stillAway(List<LostNode> lost, boolean marked) {
        MetadataView now = metadata.get();
        return lost.stream()
                .filter(node -> !connected.test(node.node()) && !(marked && isUp(now, node)))
                .toList();
    }

    private static List<NewLeader> ledBy(
            MetadataView view, List<LostNode> nodes, List<NewLeader> planned) {
        List<NodeId> ids = nodes.stream().map(LostNode::node).toList();
        return planned.stream()
                .filter(next -> {
                    ControlGroup group = view.controlGroup(next.group());
                    return group != null && ids.contains(group.leader());
                })
                .toList();
    }

    /** Returns whether the command was applied. */
    private boolean submit(NodesLost command, long surveyNanos) {
        long sent = System.nanoTime();
        SubmitResult result = sender.submit(command).toCompletableFuture().join();
        LOG.info(
                "declared lost: {}; survey {} ms, {} leaders by a command of {} ms: {}",
                command.nodes(),
                surveyNanos / 1_000_000,
                command.leaders().size(),
                (System.nanoTime() - sent) / 1_000_000,
                brief(result.toString()));
        return result instanceof SubmitResult.Done;
    }

    private static String brief(String text) {
        return text.length() <= 200 ? text : text.substring(0, 200) + "...";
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
        List<ControlGroup> led =
                gone.stream()
                        .flatMap(node ->
                                view.controlGroupsOn(node).stream()
                                        .filter(group ->
                                                group.leader().equals(node) && !group.isDormant()))
                        .toList();
        for (ControlGroup group : led) {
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
