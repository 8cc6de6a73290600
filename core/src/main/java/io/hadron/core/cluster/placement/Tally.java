package io.hadron.core.cluster.placement;

import io.hadron.core.cluster.MetadataView;
import io.hadron.core.cluster.NodeShare;
import io.hadron.core.model.ControlGroup;
import io.hadron.core.model.ControlGroupKind;
import io.hadron.core.model.NodeId;
import io.hadron.core.model.ObjectId;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.function.ToIntFunction;

/**
 * Counts replicas or leaders of each node, for each stream and in total. "Even" means even within
 * each stream first: a stream is slow if one node leads all its partitions, however even the totals
 * are.
 */
final class Tally {
    /** A move evens out two nodes if one has at least this many more. */
    static final int UNEVEN = 2;

    private static final int UNKNOWN = Integer.MIN_VALUE;

    private final MetadataView view;
    private final ToIntFunction<NodeShare> share;
    private final Function<ControlGroup, List<NodeId>> counted;
    private final NodeCounts all = new NodeCounts();

    /** A stream is counted at its first use. */
    private final Map<ObjectId, NodeCounts> ofStream = new LinkedHashMap<>();

    private boolean changed;

    private Tally(
            MetadataView view,
            ToIntFunction<NodeShare> share,
            Function<ControlGroup, List<NodeId>> counted) {
        this.view = view;
        this.share = share;
        this.counted = counted;
    }

    static Tally ofLeaders(MetadataView view) {
        return new Tally(view, NodeShare::leaders, group -> List.of(group.leader()));
    }

    static Tally ofReplicas(MetadataView view) {
        return new Tally(view, NodeShare::replicas, ControlGroup::replicas);
    }

    void add(ObjectId stream, NodeId node, int count) {
        all.put(node, total(node) + count);
        of(stream).add(node, count);
        changed = true;
    }

    /** Returns true if the counts may differ from the metadata. */
    boolean isChanged() {
        return changed;
    }

    /** Frees the counts of a stream, if the metadata can give them again. */
    void release(ObjectId stream) {
        if (!changed) {
            ofStream.remove(stream);
        }
    }

    private NodeCounts of(ObjectId stream) {
        NodeCounts counts = ofStream.get(stream);
        if (counts == null) {
            counts = new NodeCounts();
            for (ControlGroup group : view.controlGroupsOf(ControlGroupKind.SPC, stream)) {
                for (NodeId node : counted.apply(group)) {
                    counts.add(node, 1);
                }
            }
            ofStream.put(stream, counts);
        }
        return counts;
    }

    int in(ObjectId stream, NodeId node) {
        return of(stream).get(node, 0);
    }

    int total(NodeId node) {
        int total = all.get(node, UNKNOWN);
        if (total == UNKNOWN) {
            total = share.applyAsInt(view.shareOf(node));
            all.put(node, total);
        }
        return total;
    }

    int count(Aim aim, ObjectId stream, NodeId node) {
        return aim == Aim.STREAM ? in(stream, node) : total(node);
    }

    /** Returns true if a move serves the aim. Even totals spare the count of the stream. */
    boolean serves(Aim aim, ObjectId stream, NodeId from, NodeId to) {
        return count(aim, stream, from) - count(aim, stream, to) >= UNEVEN
                && aim.isServedBy(gain(stream, from, to));
    }

    /**
     * Sorts nodes by their count of a stream, then by their total. Follows later changes of the
     * counts.
     */
    Comparator<NodeId> leastOf(ObjectId stream) {
        NodeCounts counts = of(stream);
        return (one, other) -> {
            int more = counts.get(one, 0) - counts.get(other, 0);
            return more != 0 ? more : total(one) - total(other);
        };
    }

    /** The gain of moving one partition of a stream from one node to another. */
    Gain gain(ObjectId stream, NodeId from, NodeId to) {
        return new Gain(in(stream, from) - in(stream, to), total(from) - total(to));
    }

    /** The counts that a move is to even out. */
    enum Aim {
        STREAM,
        TOTALS;

        boolean isServedBy(Gain gain) {
            return this == STREAM ? gain.evensStream() : gain.evensTotals();
        }
    }

    /**
     * How much more one node has than another.
     *
     * @param ofStream the difference within the stream
     * @param inAll the difference of the totals
     */
    record Gain(int ofStream, int inAll) implements Comparable<Gain> {
        static final Gain NONE = new Gain(0, 0);

        /** Whether the move makes the stream more even. */
        boolean evensStream() {
            return ofStream >= UNEVEN;
        }

        /**
         * Whether the move makes the totals more even and the stream not less. This is never true
         * for a move and its reverse, so evening out comes to an end.
         */
        boolean evensTotals() {
            return ofStream == 1 && inAll >= UNEVEN;
        }

        /** Whether a move that has begun is still worth finishing. */
        boolean isLeft() {
            return evensStream() || (ofStream == 1 && inAll >= 1);
        }

        @Override
        public int compareTo(Gain other) {
            int byStream = Integer.compare(ofStream, other.ofStream);
            return byStream != 0 ? byStream : Integer.compare(inAll, other.inAll);
        }
    }
}
