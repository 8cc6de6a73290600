package io.hadron.core.cluster.placement;

import io.hadron.core.cluster.MetadataView;
import io.hadron.core.model.NodeId;
import io.hadron.core.model.ObjectId;
import java.util.Collection;
import java.util.Comparator;
import org.jspecify.annotations.Nullable;

/**
 * Counts the partitions that each node leads, and chooses leaders so that they spread evenly:
 * within each stream first, then over all streams.
 */
public final class LeaderSpread {
    private final Tally led;

    public LeaderSpread(MetadataView view) {
        this.led = Tally.ofLeaders(view);
    }

    Tally tally() {
        return led;
    }

    /** Sorts nodes by the number of partitions of a stream that they lead. */
    Comparator<NodeId> leastOf(ObjectId stream) {
        return led.leastOf(stream);
    }

    /** Sorts nodes by the number of all partitions that they lead. */
    Comparator<NodeId> leastInAll() {
        return Comparator.comparingInt(led::total);
    }

    /**
     * The candidate that leads least, or the lowest id among equals; null if there are no
     * candidates.
     */
    public @Nullable NodeId least(ObjectId stream, Collection<NodeId> candidates) {
        if (candidates.size() < 2) {
            return candidates.stream().findAny().orElse(null);
        }
        return candidates.stream()
                .min(leastOf(stream).thenComparing(Comparator.naturalOrder()))
                .orElse(null);
    }

    public void move(ObjectId stream, NodeId from, NodeId to) {
        led.add(stream, from, -1);
        led.add(stream, to, 1);
    }

    void add(ObjectId stream, NodeId node) {
        led.add(stream, node, 1);
    }
}
