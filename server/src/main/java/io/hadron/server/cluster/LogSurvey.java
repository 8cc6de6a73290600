package io.hadron.server.cluster;

import io.hadron.core.cluster.leadership.LeaderChoice.LogEnd;
import io.hadron.core.model.ControlGroupId;
import io.hadron.core.model.NodeId;
import io.hadron.proto.wire.peer.GroupLog;
import io.hadron.proto.wire.peer.LogSurveyAnswer;
import io.hadron.proto.wire.peer.LogSurveyRequest;
import io.hadron.proto.wire.peer.NodeMessage;
import io.hadron.server.cluster.GroupTraffic.LogState;
import io.hadron.server.peer.PeerNetwork;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;

/**
 * Asks other nodes for the ends of their logs, and answers the same question. Late answers are
 * ignored: a leader that was chosen without them recovers missing records from its followers. Any
 * thread.
 *
 * <p>Only nodes that report their logs can become leaders. A stopping node reports only that it
 * stops, so it does not get back the groups that it has handed over.
 */
final class LogSurvey {
    private static final int LOGS_PER_MESSAGE = 20_000;

    /** The time limit grows by a millisecond for this many logs of one node. */
    private static final int LOGS_PER_MS = 16;

    /**
     * The answers.
     *
     * @param logs ends of the logs, by node
     * @param inUse groups with new records in the last seconds
     * @param leaving nodes that are about to stop
     */
    record Findings(
            Map<NodeId, Map<ControlGroupId, LogEnd>> logs,
            Set<ControlGroupId> inUse,
            Set<NodeId> leaving) {}

    private record Question(
            NodeId node,
            Map<ControlGroupId, LogEnd> logs,
            Set<ControlGroupId> inUse,
            Set<NodeId> leaving,
            CompletableFuture<Void> complete) {
        void take(ControlGroupId group, LogState state) {
            logs.put(group, state.end());
            if (state.inUse()) {
                inUse.add(group);
            }
        }
    }

    private final NodeId self;
    private final PeerNetwork network;
    private final GroupTraffic groups;
    private final AtomicLong numbers = new AtomicLong();
    private final Map<Long, Question> open = new ConcurrentHashMap<>();
    private volatile boolean leaving;

    LogSurvey(NodeId self, PeerNetwork network, GroupTraffic groups) {
        this.self = self;
        this.network = network;
        this.groups = groups;
    }

    /**
     * Asks for the ends of logs, and waits for the answers within a time limit.
     *
     * @param wanted the groups to ask for, by node: this node or connected ones
     * @param patienceMs the limit for few logs
     */
    Findings ask(Map<NodeId, ? extends Collection<ControlGroupId>> wanted, long patienceMs) {
        Map<NodeId, Map<ControlGroupId, LogEnd>> answers = new TreeMap<>();
        Set<ControlGroupId> inUse = ConcurrentHashMap.newKeySet();
        Set<NodeId> leavers = ConcurrentHashMap.newKeySet();
        Map<Long, CompletableFuture<Void>> waiting = new HashMap<>();
        wanted.forEach((node, ids) -> {
            Map<ControlGroupId, LogEnd> logs = new ConcurrentHashMap<>();
            answers.put(node, logs);
            List<ControlGroupId> all = List.copyOf(ids);
            for (int from = 0; from == 0 || from < all.size(); from += LOGS_PER_MESSAGE) {
                long number = numbers.incrementAndGet();
                Question question =
                        new Question(node, logs, inUse, leavers, new CompletableFuture<>());
                waiting.put(number, question.complete());
                send(
                        number,
                        question,
                        all.subList(from, Math.min(all.size(), from + LOGS_PER_MESSAGE)));
            }
        });
        int most = wanted.values().stream().mapToInt(Collection::size).max().orElse(0);
        CompletableFuture.allOf(waiting.values().toArray(CompletableFuture<?>[]::new))
                .completeOnTimeout(null, patienceMs + most / LOGS_PER_MS, TimeUnit.MILLISECONDS)
                .join();
        waiting.keySet().forEach(open::remove);
        return new Findings(answers, inUse, leavers);
    }

    private void send(long number, Question question, List<ControlGroupId> ids) {
        if (question.node().equals(self)) {
            var _ =
                    groups.survey(ids)
                            .thenAccept(found -> {
                                found.forEach(question::take);
                                question.complete().complete(null);
                            });
        } else {
            open.put(number, question);
            network.send(question.node(), request(number, ids));
        }
    }

    /** This node stops: from now on it does not report its logs. */
    void leave() {
        leaving = true;
    }

    private static NodeMessage request(long number, Collection<ControlGroupId> ids) {
        LogSurveyRequest.Builder request = LogSurveyRequest.newBuilder().setNumber(number);
        ids.forEach(id -> request.addGroups(id.value()));
        return NodeMessage.newBuilder().setLogSurveyRequest(request).build();
    }

    /** Answers the question of another node. */
    void asked(NodeId from, LogSurveyRequest request) {
        List<ControlGroupId> ids =
                request.getGroupsList().stream()
                        .limit(leaving ? 0 : LOGS_PER_MESSAGE)
                        .map(ControlGroupId::new)
                        .toList();
        var _ =
                groups.survey(ids)
                        .thenAccept(
                                found -> network.send(from, answer(request.getNumber(), found)));
    }

    private NodeMessage answer(long number, Map<ControlGroupId, LogState> found) {
        LogSurveyAnswer.Builder answer =
                LogSurveyAnswer.newBuilder().setNumber(number).setLast(true).setLeaving(leaving);
        found.forEach((group, log) ->
                answer.addLogs(
                        GroupLog.newBuilder()
                                .setGroup(group.value())
                                .setLastTerm(log.end().lastTerm())
                                .setEnd(log.end().end())
                                .setInUse(log.inUse())));
        return NodeMessage.newBuilder().setLogSurveyAnswer(answer).build();
    }

    /** Takes the answer of another node. */
    void answered(LogSurveyAnswer answer) {
        Question question = open.get(answer.getNumber());
        if (question == null) {
            return; // too late
        }
        for (GroupLog log : answer.getLogsList()) {
            question.take(
                    new ControlGroupId(log.getGroup()),
                    new LogState(new LogEnd(log.getLastTerm(), log.getEnd()), log.getInUse()));
        }
        if (answer.getLeaving()) {
            question.leaving().add(question.node());
        }
        if (answer.getLast()) {
            question.complete().complete(null);
        }
    }
}
