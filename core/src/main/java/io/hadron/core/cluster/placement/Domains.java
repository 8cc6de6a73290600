package io.hadron.core.cluster.placement;

import io.hadron.core.model.NodeId;
import io.hadron.core.model.NodeInfo;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * The zones and racks of nodes, which fail as a whole. A node without a zone or rack shares none.
 * Not thread-safe.
 */
public final class Domains {
    private static final int ZONE_WEIGHT = 1_000;

    /** The numbers of a zone and a rack; 0 = none. */
    record Site(int zone, int rack) {
        int crowding(Site other) {
            return (zone != 0 && zone == other.zone ? ZONE_WEIGHT : 0)
                    + (rack != 0 && rack == other.rack ? 1 : 0);
        }

        int crowding(Site[] others) {
            int sum = 0;
            for (Site other : others) {
                sum += crowding(other);
            }
            return sum;
        }
    }

    private final Function<NodeId, @Nullable NodeInfo> nodes;
    private final Map<NodeId, Site> sites = new LinkedHashMap<>();
    private final Map<String, Integer> numbers = new LinkedHashMap<>(Map.of("", 0));

    /**
     * @param nodes finds a node; null if it is unknown. Asked once for each node
     */
    public Domains(Function<NodeId, @Nullable NodeInfo> nodes) {
        this.nodes = nodes;
    }

    /**
     * How many nodes of a set share a zone or a rack; 0 if none do. Pairs in one zone weigh more
     * than pairs in one rack.
     */
    public int crowding(Collection<NodeId> nodes) {
        Site[] all = sites(nodes, null);
        int sum = 0;
        for (int i = 0; i < all.length; i++) {
            for (int j = i + 1; j < all.length; j++) {
                sum += all[i].crowding(all[j]);
            }
        }
        return sum;
    }

    /** The increase of {@link #crowding} if a node joins the set. */
    public int crowdingOf(NodeId node, Collection<NodeId> nodes) {
        return site(node).crowding(sites(nodes, node));
    }

    Site[] sites(Collection<NodeId> set, @Nullable NodeId except) {
        Site[] found = new Site[set.size() - (except != null && set.contains(except) ? 1 : 0)];
        int next = 0;
        for (NodeId node : set) {
            if (!node.equals(except)) {
                found[next++] = site(node);
            }
        }
        return found;
    }

    Site site(NodeId id) {
        Site site = sites.get(id);
        if (site == null) {
            NodeInfo node = nodes.apply(id);
            site =
                    node == null
                            ? new Site(0, 0)
                            : new Site(
                                    number(node.profile().zone()), number(node.profile().rack()));
            sites.put(id, site);
        }
        return site;
    }

    private int number(String name) {
        return numbers.computeIfAbsent(name, _ -> numbers.size());
    }
}
