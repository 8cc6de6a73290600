package io.hadron.control.node;

import io.hadron.control.log.TermReports;
import io.hadron.core.cluster.MetadataCommand;
import io.hadron.core.cluster.MetadataCommand.GroupTerm;
import io.hadron.core.cluster.MetadataCommand.ReportEstablished;
import io.hadron.core.cluster.MetadataOutcome;
import io.hadron.core.cluster.MetadataOutcome.EstablishedReported;
import io.hadron.core.cluster.controller.SubmitResult;
import io.hadron.core.model.ControlGroupId;
import io.hadron.core.model.NodeId;
import io.hadron.core.replication.ReplicationInput;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Reports established terms to the cluster controller, many in one command: a node that starts with
 * a thousand groups sends only a few commands. Up to {@link #MOST_COMMANDS} commands may be
 * unanswered at a time, because each answer takes a disk sync on a majority of the controllers.
 * Further reports wait for the next command.
 */
public final class EstablishedReports implements TermReports {
    private static final Logger LOG = LoggerFactory.getLogger(EstablishedReports.class);

    private static final long RETRY_MS = 50;

    /** Maximum number of unanswered commands. */
    static final int MOST_COMMANDS = 4;

    /** Receives the controller's answer for one group. Thread-safe. */
    @FunctionalInterface
    public interface Answers {
        void answer(long group, ReplicationInput answer);
    }

    private final NodeId self;
    private final TermRequests requests;
    private final CommandSender sender;
    private final Answers answers;
    private final DelayedActions timer;

    /**
     * The newest unreported term of each group. Groups repeat their report until it is answered.
     */
    private final Map<Long, Long> waiting = new LinkedHashMap<>();

    /** The terms in unanswered commands. Guarded by {@link #waiting}. */
    private final Map<Long, Long> asked = new HashMap<>();

    private int commands;

    public EstablishedReports(
            NodeId self,
            CommandSender sender,
            TermRequests requests,
            Answers answers,
            DelayedActions timer) {
        this.self = self;
        this.requests = requests;
        this.sender = sender;
        this.answers = answers;
        this.timer = timer;
    }

    @Override
    public void established(long group, long term) {
        wait(group, term);
        // Waits briefly for the other groups of the same shard turn.
        timer.schedule(1, this::send);
    }

    private void wait(long group, long term) {
        synchronized (waiting) {
            if (asked.getOrDefault(group, 0L) < term) {
                waiting.merge(group, term, Math::max);
            }
        }
    }

    /** Number of groups that wait to be reported. */
    int waiting() {
        synchronized (waiting) {
            return waiting.size();
        }
    }

    @Override
    public void newTermNeeded(long group, long term, @Nullable NodeId leader) {
        requests.newTerm(group, term, leader);
    }

    @Override
    public void learnerCaughtUp(long group, long term, NodeId replica) {
        requests.caughtUp(group, term, replica);
    }

    @Override
    public void replicaDamaged(long group, long term, NodeId replica, long acked, long reported) {
        LOG.error(
                "control group {}: node {} acknowledged everything below {}, but its log ends at"
                        + " {} now: it has forgotten data",
                group,
                replica,
                acked,
                reported);
        requests.withoutCounting(group, term, replica);
    }

    @Override
    public void repairNeeded(long group, long term) {
        requests.withoutSelf(group, term);
    }

    @Override
    public void leaderGaveUp(long group, long term) {
        requests.anotherLeader(group, term);
    }

    private void send() {
        List<GroupTerm> batch = next();
        if (batch.isEmpty()) {
            return;
        }
        var _ =
                sender.submit(new ReportEstablished(self, batch))
                        .thenAccept(result -> {
                            ended(batch, !(result instanceof SubmitResult.Done));
                            long delay = answered(batch, result);
                            timer.schedule(delay, this::send);
                        });
    }

    /**
     * Takes the terms for the next command. Empty if there are none, or too many commands are
     * unanswered.
     */
    private List<GroupTerm> next() {
        List<GroupTerm> batch = new ArrayList<>();
        synchronized (waiting) {
            if (commands == MOST_COMMANDS || waiting.isEmpty()) {
                return batch;
            }
            commands++;
            var entries = waiting.entrySet().iterator();
            while (batch.size() < MetadataCommand.STEP && entries.hasNext()) {
                Map.Entry<Long, Long> entry = entries.next();
                batch.add(new GroupTerm(new ControlGroupId(entry.getKey()), entry.getValue()));
                asked.put(entry.getKey(), entry.getValue());
                entries.remove();
            }
        }
        return batch;
    }

    private void ended(List<GroupTerm> batch, boolean again) {
        synchronized (waiting) {
            commands--;
            for (GroupTerm sent : batch) {
                asked.remove(sent.group().value(), sent.term());
                if (again) {
                    waiting.merge(sent.group().value(), sent.term(), Math::max);
                }
            }
        }
    }

    /** Handles an answer. Returns the delay before the next report, in milliseconds. */
    private long answered(List<GroupTerm> batch, SubmitResult result) {
        return switch (result) {
            case SubmitResult.Done(EstablishedReported reported) -> {
                tell(batch, reported);
                yield 0;
            }
            case SubmitResult.Done(MetadataOutcome other) -> {
                LOG.error(
                        "the cluster controller answered a report of established terms with {}",
                        other);
                yield RETRY_MS;
            }
            case SubmitResult.Unavailable _, SubmitResult.Unknown _ -> RETRY_MS;
        };
    }

    private void tell(List<GroupTerm> batch, EstablishedReported reported) {
        Map<ControlGroupId, Long> terms = new HashMap<>();
        batch.forEach(sent -> terms.put(sent.group(), sent.term()));
        for (ControlGroupId group : reported.accepted()) {
            Long term = terms.get(group);
            if (term != null) {
                answers.answer(group.value(), new ReplicationInput.EstablishedAccepted(term));
            }
        }
        for (GroupTerm refused : reported.refused()) {
            Long term = terms.get(refused.group());
            if (term != null) {
                answers.answer(
                        refused.group().value(),
                        new ReplicationInput.EstablishedRefused(term, refused.term()));
            }
        }
    }
}
