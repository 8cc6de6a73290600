package io.hadron.core.cluster.placement;

import io.hadron.core.cluster.placement.Domains.Site;
import io.hadron.core.model.NodeId;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Nodes in small groups that share zone and rack. A {@link Ranking} remembers the best node of each
 * shelf, so a choice among a thousand nodes compares a few dozen.
 */
final class Shelves {
    /** About the square root of the most nodes of a cluster. */
    private static final int WIDTH = 32;

    private record Shelf(Site site, List<NodeId> nodes) {}

    private final List<Shelf> shelves = new ArrayList<>();
    private final NodeCounts shelfOf = new NodeCounts();

    Shelves(List<NodeId> nodes, Domains domains) {
        Map<Site, List<NodeId>> bySite = new LinkedHashMap<>();
        nodes.forEach(node ->
                bySite.computeIfAbsent(domains.site(node), _ -> new ArrayList<>()).add(node));
        bySite.forEach((site, together) -> {
            for (int i = 0; i < together.size(); i += WIDTH) {
                List<NodeId> part =
                        List.copyOf(together.subList(i, Math.min(together.size(), i + WIDTH)));
                part.forEach(node -> shelfOf.put(node, shelves.size()));
                shelves.add(new Shelf(site, part));
            }
        });
    }

    boolean contains(NodeId node) {
        return shelfOf.get(node, -1) >= 0;
    }

    /**
     * Returns true if a node outside the set would add less than this crowding to some of its
     * members.
     */
    boolean anyCrowdsLess(int crowding, Site[] members, List<NodeId> set) {
        for (Shelf shelf : shelves) {
            if (shelf.site().crowding(members) < crowding && !set.containsAll(shelf.nodes())) {
                return true;
            }
        }
        return false;
    }

    Ranking ranking(Comparator<NodeId> order) {
        return new Ranking(order);
    }

    /**
     * Finds the first nodes in an order, with the lowest id among equals. Each search returns null
     * if no node fits.
     */
    final class Ranking {
        private final Comparator<NodeId> order;
        private final @Nullable NodeId[] firstOn = new NodeId[shelves.size()];
        private @Nullable NodeId first;

        private Ranking(Comparator<NodeId> order) {
            this.order = order;
        }

        /** Must be called when a node's place in the order has changed. */
        void changed(NodeId node) {
            int shelf = shelfOf.get(node, -1);
            if (shelf >= 0) {
                firstOn[shelf] = null;
                first = null;
            }
        }

        @Nullable NodeId first() {
            if (first == null) {
                first = leastCrowding(new Site[0], _ -> true);
            }
            return first;
        }

        /** The first of the allowed nodes that crowd these members least. */
        @Nullable NodeId leastCrowding(Site[] members, Predicate<NodeId> allowed) {
            NodeId best = null;
            int least = Integer.MAX_VALUE;
            for (int shelf = 0; shelf < firstOn.length; shelf++) {
                int crowding = shelves.get(shelf).site().crowding(members);
                NodeId found =
                        crowding > least
                                ? null
                                : before(crowding < least ? null : best, shelf, allowed);
                if (found != null) {
                    best = found;
                    least = crowding;
                }
            }
            return best;
        }

        /**
         * The first allowed node that adds at most this crowding.
         *
         * @param early true for each allowed node, and for all nodes before it
         */
        @Nullable NodeId within(
                int crowding, Site[] members, Predicate<NodeId> early, Predicate<NodeId> allowed) {
            NodeId best = null;
            for (int shelf = 0; shelf < firstOn.length; shelf++) {
                if (shelves.get(shelf).site().crowding(members) <= crowding
                        && early.test(firstOn(shelf))) {
                    NodeId found = before(best, shelf, allowed);
                    best = found == null ? best : found;
                }
            }
            return best;
        }

        private @Nullable NodeId before(
                @Nullable NodeId rival, int shelf, Predicate<NodeId> allowed) {
            NodeId top = firstOn(shelf);
            if (!precedes(top, rival)) {
                return null;
            }
            NodeId found = allowed.test(top) ? top : search(shelf, allowed);
            return found != null && precedes(found, rival) ? found : null;
        }

        private NodeId firstOn(int shelf) {
            NodeId known = firstOn[shelf];
            if (known == null) {
                known = Objects.requireNonNull(search(shelf, _ -> true));
                firstOn[shelf] = known;
            }
            return known;
        }

        private @Nullable NodeId search(int shelf, Predicate<NodeId> allowed) {
            NodeId best = null;
            for (NodeId node : shelves.get(shelf).nodes()) {
                if (precedes(node, best) && allowed.test(node)) {
                    best = node;
                }
            }
            return best;
        }

        private boolean precedes(NodeId node, @Nullable NodeId other) {
            if (other == null) {
                return true;
            }
            int result = order.compare(node, other);
            return result != 0 ? result < 0 : node.compareTo(other) < 0;
        }
    }
}
