package io.hadron.bench.scale;

import io.hadron.bench.compare.Bar;
import io.hadron.core.cluster.MetadataCommand.LostNode;
import io.hadron.core.cluster.failure.FailureJudge;
import io.hadron.core.cluster.failure.JudgeInput;
import io.hadron.core.cluster.failure.JudgeInput.Link;
import io.hadron.core.cluster.leadership.LeaderChoice;
import io.hadron.core.cluster.leadership.LeaderChoice.LogEnd;
import io.hadron.core.cluster.quorum.GroupPair;
import io.hadron.core.cluster.state.MetadataState;
import io.hadron.core.model.ControlGroup;
import io.hadron.core.model.ControlGroupId;
import io.hadron.core.model.ControlGroupKind;
import io.hadron.core.model.NodeId;
import io.hadron.core.model.NodeInfo;
import io.hadron.proto.wire.peer.FailureReport;
import io.hadron.proto.wire.peer.GroupLog;
import io.hadron.proto.wire.peer.LogSurveyAnswer;
import io.hadron.proto.wire.peer.LogSurveyRequest;
import io.hadron.proto.wire.peer.NodeMessage;
import io.hadron.proto.wire.peer.PeerSight;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/**
 * Nodes fall silent. The last node leads the cluster controller: it judges, chooses leaders, and
 * applies the commands.
 */
final class Loss {
    private static final Bar DECIDED = new Bar.ValueAtMost(5);

    private final Section section;
    private final MetadataState before;
    private final List<NodeId> lost;
    private final List<NodeId> nodes;

    Loss(Section section, MetadataState before, List<NodeId> lost) {
        this.section = section;
        this.before = before;
        this.lost = lost;
        this.nodes = before.nodes().stream().map(NodeInfo::id).toList();
    }

    /** Returns the metadata in which all new leaders serve. */
    MetadataState play() {
        section.add(
                "lost leaders",
                lost.stream().mapToInt(node -> before.shareOf(node).leaders()).sum());
        Stopwatch judging = new Stopwatch();
        Stopwatch choosing = new Stopwatch();
        Stopwatch applying = new Stopwatch();
        FailureJudge judge = connectedJudge();
        section.bytes("reports to one node", judging.time(() -> reportTo(judge)));
        section.check(
                judge.lost().stream().map(LostNode::node).toList().equals(lost),
                "the judge found " + judge.lost());
        Map<NodeId, Map<ControlGroupId, LogEnd>> survey = choosing.time(this::survey);
        section.bytes(
                "survey of the logs", survey.values().stream().mapToLong(Loss::surveyBytes).sum());
        Follower node = new Follower(before);
        choosing.time(() -> LeaderChoice.commands(before, judge.lost(), survey, Set.of()))
                .forEach(command -> node.apply(command, applying));
        section.add("judge", judging);
        section.add("choose leaders", choosing);
        section.add("apply", applying);
        section.findings()
                .add(
                        section.name() + ": decided, s by the clock",
                        List.of(
                                judging.wallSeconds()
                                        + choosing.wallSeconds()
                                        + applying.wallSeconds()),
                        DECIDED);
        Stopwatch establishing = new Stopwatch();
        node.establish(establishing);
        section.add("apply the reports of new leaders", establishing);
        node.report(section);
        check(node);
        return node.state();
    }

    private FailureJudge connectedJudge() {
        FailureJudge judge =
                new FailureJudge(nodes.getLast(), FailureJudge.FailureSettings.DEFAULT);
        judge.step(JudgeInput.Members.of(before), 0);
        for (NodeId reporter : nodes) {
            nodes.stream()
                    .filter(node -> !node.equals(reporter))
                    .forEach(
                            node -> judge.step(new JudgeInput.Seen(reporter, node, 1, Link.UP), 0));
        }
        return judge;
    }

    /** Each remaining node reports each loss in a message of its own. Returns their bytes. */
    private long reportTo(FailureJudge judge) {
        long bytes = 0;
        for (NodeId reporter :
                nodes.reversed().stream().filter(node -> !lost.contains(node)).toList()) {
            for (NodeId node : lost) {
                judge.step(new JudgeInput.Seen(reporter, node, 1, Link.LOST), 0);
                PeerSight.Builder sight =
                        PeerSight.newBuilder()
                                .setNode(node.value())
                                .setSession(1)
                                .setSight(PeerSight.Sight.LOST);
                bytes +=
                        NodeMessage.newBuilder()
                                .setFailureReport(FailureReport.newBuilder().addPeers(sight))
                                .build()
                                .getSerializedSize();
            }
        }
        return bytes;
    }

    private Map<NodeId, Map<ControlGroupId, LogEnd>> survey() {
        Map<NodeId, Map<ControlGroupId, LogEnd>> survey = new TreeMap<>();
        for (GroupPair pair : GroupPair.ledBy(before, lost)) {
            for (NodeId member : pair.replicas()) {
                if (!lost.contains(member)) {
                    LogEnd end = new LogEnd(1, lags(pair.data(), member) ? 999_999 : 1_000_000);
                    pair.groups()
                            .forEach(group ->
                                    survey.computeIfAbsent(member, _ -> new HashMap<>())
                                            .put(group.id(), end));
                }
            }
        }
        return survey;
    }

    /** In every seventh partition one follower is behind. */
    private static boolean lags(ControlGroup partition, NodeId member) {
        return partition.id().value() % 7 == 0 && partition.replicas().getLast().equals(member);
    }

    private static long surveyBytes(Map<ControlGroupId, LogEnd> logs) {
        LogSurveyRequest.Builder request = LogSurveyRequest.newBuilder().setNumber(1);
        LogSurveyAnswer.Builder answer = LogSurveyAnswer.newBuilder().setNumber(1).setLast(true);
        logs.forEach((group, end) -> {
            request.addGroups(group.value());
            answer.addLogs(
                    GroupLog.newBuilder()
                            .setGroup(group.value())
                            .setLastTerm(end.lastTerm())
                            .setEnd(end.end()));
        });
        return (long) request.build().getSerializedSize() + answer.build().getSerializedSize();
    }

    /** Reads every control group, so that the check does not rest on the indexes. */
    void check(Follower node) {
        Set<NodeId> gone = Set.copyOf(lost);
        Iterator<ControlGroup> after = node.state().controlGroups().iterator();
        long wrong = 0;
        long withoutMajority = 0;
        for (ControlGroup was : before.controlGroups()) {
            ControlGroup is = after.next();
            boolean right =
                    gone.contains(was.leader())
                            ? !gone.contains(is.leader()) && succeeds(was, is, node)
                            : is.equals(was);
            wrong += right ? 0 : 1;
            withoutMajority += GroupPair.canBeHeld(is, member -> !gone.contains(member)) ? 0 : 1;
        }
        section.check(
                wrong == 0,
                wrong
                        + " control groups have a wrong leader or term, or their clients were not told");
        section.check(
                withoutMajority == 0, withoutMajority + " control groups have lost their majority");
        section.check(
                nodes.stream().allMatch(id -> node.state().isUp(id) != gone.contains(id)),
                "the wrong nodes are down");
    }

    private static boolean succeeds(ControlGroup was, ControlGroup is, Follower node) {
        return is.term() == was.term() + 1
                && is.isEstablished()
                && is.replicas().equals(was.replicas())
                && (is.kind() != ControlGroupKind.SPC
                        || (!lags(is, is.leader()) && node.hasTold(is)));
    }
}
