package io.hadron.control.log;

import io.hadron.core.compaction.Marks;
import io.hadron.core.model.NodeId;
import io.hadron.core.replication.PeerMessage;
import io.hadron.core.replication.PeerMessage.CleanQuery;
import io.hadron.core.replication.PeerMessage.CleanReport;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Tells a leader when its low mark is on the disks of all replicas. A majority is not enough, since
 * a new leader keeps its own low mark. Shard thread only.
 *
 * <p>The poll uses the messages of compaction with {@link #NO_TERM}, which builds without the poll
 * ignore.
 */
public final class LowMarkPoll {
    static final long NO_TERM = 0;

    private record Question(NodeId leader, long term, long mark) {}

    private record Answer(long term, long mark) {}

    private final ReplicaLog log;
    private final LogDisk disk;
    private final LogSender sender;
    private final PeerPort peers;
    private final OtherReplicas others;
    private final Map<NodeId, Answer> answers = new TreeMap<>();
    private @Nullable Question unanswered;
    private Runnable listener = () -> {};

    LowMarkPoll(LogEffects effects, OtherReplicas others) {
        this.log = effects.log();
        this.disk = effects.disk();
        this.sender = effects.sender();
        this.peers = effects.services().peers();
        this.others = others;
        disk.onLowMarkStored(this::stored);
    }

    /**
     * Asks the replicas that have not confirmed the mark. Only for a leader that serves.
     *
     * @param onProgress replaces the action of earlier calls
     * @return false if one of these replicas is not connected
     */
    public boolean ask(long mark, Runnable onProgress) {
        listener = onProgress;
        for (NodeId node : others.nodes()) {
            if (confirmedBy(node) < mark) {
                if (!peers.isUp(node)) {
                    return false;
                }
                sender.query(node, new CleanQuery(NO_TERM, new Marks(mark, 0, log.term(), 0)));
            }
        }
        return true;
    }

    /** The low mark that all replicas are known to have stored. */
    public long storedByAll() {
        return others.nodes().stream()
                .mapToLong(this::confirmedBy)
                .reduce(disk.storedLowMark(), Math::min);
    }

    private long confirmedBy(NodeId node) {
        Answer answer = answers.get(node);
        return answer != null && answer.term == log.term() ? answer.mark : 0;
    }

    void received(NodeId from, PeerMessage.Cleaning message) {
        switch (message) {
            case CleanQuery(_, Marks marks) -> {
                if (marks.due() == log.term()) {
                    long open =
                            unanswered != null && unanswered.term == log.term()
                                    ? unanswered.mark
                                    : 0;
                    unanswered = new Question(from, log.term(), Math.max(open, marks.clean()));
                    answer();
                }
            }
            case CleanReport(_, Marks marks) -> {
                if (marks.common() == log.term() && marks.clean() > confirmedBy(from)) {
                    answers.put(from, new Answer(log.term(), marks.clean()));
                    progressed();
                }
            }
        }
    }

    private void stored() {
        answer();
        progressed();
    }

    private void answer() {
        Question question = unanswered;
        if (question != null && disk.storedLowMark() >= question.mark) {
            unanswered = null;
            // The term is in a field that is 0 in the query, so no answer of compaction looks
            // alike.
            Marks marks = new Marks(disk.storedLowMark(), question.term, 0, 0);
            sender.send(question.leader, new CleanReport(NO_TERM, marks));
        }
    }

    private void progressed() {
        if (log.isServing()) {
            listener.run();
        }
    }
}
