package io.hadron.harness.cluster;

import java.util.Map;
import java.util.TreeMap;

/**
 * Settings of a test cluster.
 *
 * @param nodes number of nodes
 * @param proxied whether all connections go through fault proxies. Network faults need this; time
 *     measurements should do without.
 * @param secure whether the nodes require TLS and tokens
 * @param settings additional environment variables of every node
 */
public record ClusterOptions(
        int nodes, boolean proxied, boolean secure, Map<String, String> settings) {
    private static final int MAX_NODES = 9;
    private static final String KAFKA = "HADRON_KAFKA_ENABLED";

    public ClusterOptions {
        if (nodes < 1 || nodes > MAX_NODES) {
            throw new IllegalArgumentException("1 to " + MAX_NODES + " nodes, not " + nodes);
        }
        settings = Map.copyOf(settings);
    }

    /** Creates options for nodes that connect to each other directly. */
    public static ClusterOptions direct(int nodes) {
        return new ClusterOptions(nodes, false, false, Map.of());
    }

    /** Creates options for nodes behind fault proxies. */
    public static ClusterOptions proxied(int nodes) {
        return new ClusterOptions(nodes, true, false, Map.of());
    }

    /** Returns a copy whose nodes require TLS and tokens. */
    public ClusterOptions secured() {
        return new ClusterOptions(nodes, proxied, true, settings);
    }

    /** Returns a copy whose nodes have Kafka listeners, which the load then uses. */
    public ClusterOptions withKafka() {
        return with(KAFKA, "true");
    }

    boolean hasKafka() {
        return Boolean.parseBoolean(settings.get(KAFKA));
    }

    /** Returns a copy with one more setting. */
    public ClusterOptions with(String variable, String value) {
        var more = new TreeMap<>(settings);
        more.put(variable, value);
        return new ClusterOptions(nodes, proxied, secure, more);
    }
}
