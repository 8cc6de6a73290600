package io.hadron.core.model;

import java.util.Collections;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The description that a node sends with every start. Addresses are {@code host:port}.
 *
 * @param address the address for clients
 * @param peerAddress the address for replication traffic; empty = none yet
 * @param controllerAddress the address of the node's member of the cluster controller; empty = none
 *     yet
 * @param properties labels of the node; {@link #ZONE} and {@link #RACK} give its location
 */
public record NodeProfile(
        String address,
        String peerAddress,
        String controllerAddress,
        SortedMap<String, String> properties,
        NodeVersions versions) {
    /** Property: the zone of the node. Nodes in the same zone may fail together. */
    public static final String ZONE = "zone";

    /** Property: the rack of the node within its zone. Nodes in the same rack may fail together. */
    public static final String RACK = "rack";

    /** Property: the maximum heap of the node's process, in bytes. Older nodes do not report it. */
    public static final String HEAP = "heapBytes";

    /** Property: {@code true} if the node has the setting {@code tier.url}. */
    public static final String TIER = "tierConfigured";

    /** Longest address, in characters. */
    public static final int MAX_ADDRESS = 300;

    public NodeProfile {
        Range.check("length of an address", address.length(), 1, MAX_ADDRESS);
        Range.check("length of a peer address", peerAddress.length(), 0, MAX_ADDRESS);
        Range.check("length of a controller address", controllerAddress.length(), 0, MAX_ADDRESS);
        properties =
                Collections.unmodifiableSortedMap(new TreeMap<>(new Labels(properties).values()));
    }

    /** Creates the profile of a node that has only a client address. */
    public static NodeProfile of(String address) {
        return new NodeProfile(address, "", "", new TreeMap<>(), NodeVersions.UNKNOWN);
    }

    public NodeProfile withProperties(Map<String, String> marks) {
        return new NodeProfile(
                address, peerAddress, controllerAddress, new TreeMap<>(marks), versions);
    }

    public boolean hasTier() {
        return "true".equals(properties.get(TIER));
    }

    /** Returns the zone, or an empty string if the node has none. */
    public String zone() {
        return properties.getOrDefault(ZONE, "");
    }

    /** Returns the maximum heap of the node's process in bytes, or 0 if unknown. */
    public long heapBytes() {
        String heap = properties.getOrDefault(HEAP, "");
        return heap.matches("[0-9]{1,18}") ? Long.parseLong(heap) : 0;
    }

    /**
     * Returns zone and rack, which together are unique in the cluster, or an empty string if the
     * node has no rack.
     */
    public String rack() {
        String rack = properties.getOrDefault(RACK, "");
        return rack.isEmpty() ? "" : zone() + '/' + rack;
    }
}
