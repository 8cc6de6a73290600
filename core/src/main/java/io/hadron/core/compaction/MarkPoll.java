package io.hadron.core.compaction;

import io.hadron.core.model.NodeId;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** The answers of the other replicas to a leader's offers, in one term. */
public final class MarkPoll {
    private static final long LONGEST_REPEAT_MS = 60_000;

    private final long term;
    private final Map<NodeId, Marks> answers = new TreeMap<>();
    private Marks lastOffer = Marks.NONE;
    private long askedMs;

    public MarkPoll(long term) {
        this.term = term;
    }

    public long term() {
        return term;
    }

    public void answered(NodeId node, Marks answer) {
        answers.put(node, answer);
    }

    /**
     * Returns the replicas that get the offer now. A new offer leaves at once; an unconfirmed one
     * is repeated.
     */
    public List<NodeId> toAsk(
            Marks offer, Collection<NodeId> replicas, Duration tombstoneTime, long nowMs) {
        answers.keySet().retainAll(replicas);
        if (offer.equals(lastOffer)
                && nowMs - askedMs < Math.min(LONGEST_REPEAT_MS, tombstoneTime.toMillis() / 8)) {
            return List.of();
        }
        lastOffer = offer;
        askedMs = nowMs;
        return replicas.stream().filter(node -> !answerOf(node).equals(offer)).toList();
    }

    /**
     * Returns the part of an offer that all these nodes have confirmed. A silent node confirms
     * nothing.
     */
    public Marks confirmed(Marks offer, Collection<NodeId> holders) {
        return holders.stream().map(this::answerOf).reduce(offer, Marks::min);
    }

    private Marks answerOf(NodeId node) {
        return answers.getOrDefault(node, Marks.NONE);
    }
}
