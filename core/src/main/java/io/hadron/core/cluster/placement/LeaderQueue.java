package io.hadron.core.cluster.placement;

import io.hadron.core.cluster.quorum.GroupPair;
import io.hadron.core.model.NodeId;
import java.util.ArrayDeque;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Returns partitions one by one, always one of the node that leads most at that moment. In this
 * order the nodes are even afterwards, and no leader moves twice.
 */
final class LeaderQueue {
    private final Map<NodeId, Deque<GroupPair>> byLeader = new LinkedHashMap<>();
    private final Comparator<NodeId> least;
    private @Nullable NodeId first;

    /**
     * @param least sorts nodes by the number of partitions that they lead
     */
    LeaderQueue(Collection<GroupPair> pairs, Comparator<NodeId> least) {
        this.least = least.thenComparing(Comparator.reverseOrder());
        for (GroupPair pair : pairs) {
            byLeader.computeIfAbsent(pair.leader(), node -> new ArrayDeque<>()).add(pair);
        }
    }

    /** Must be called when the numbers of partitions have changed. */
    void reorder() {
        first = null;
    }

    /** The next partition, or null at the end. */
    @Nullable GroupPair next() {
        if (byLeader.isEmpty()) {
            return null;
        }
        NodeId most = first == null ? Collections.max(byLeader.keySet(), least) : first;
        first = most;
        Deque<GroupPair> pairs = byLeader.getOrDefault(most, new ArrayDeque<>());
        GroupPair pair = pairs.poll();
        if (pairs.isEmpty()) {
            byLeader.remove(most);
            reorder();
        }
        return pair;
    }
}
