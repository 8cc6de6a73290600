package io.hadron.core.fields;

import io.hadron.core.model.Labels;
import io.hadron.core.model.StreamSpec;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Translates Kafka's replication factor. The factor 2 survives the loss of a node, which a majority
 * of two replicas does not. Such a topic gets three replicas, and a label keeps its factor.
 */
public final class TopicReplicas {
    public static final String FACTOR = TopicLabels.OWN + "replication.factor";
    public static final String MIN_IN_SYNC = "min.insync.replicas";

    private TopicReplicas() {}

    public static int replicas(int factor, int usableNodes) {
        return factor == 2 && usableNodes > 2 ? 3 : factor;
    }

    /** Returns the number that Kafka's clients see. */
    public static int factor(StreamSpec spec, Labels labels) {
        return spec.replicas() == 3 && "2".equals(labels.values().get(FACTOR))
                ? 2
                : spec.replicas();
    }

    public static SortedMap<String, String> labelled(Map<String, String> labels, int factor) {
        SortedMap<String, String> next = new TreeMap<>(labels);
        next.compute(FACTOR, (_, _) -> factor == 2 ? "2" : null);
        return next;
    }

    public static int majority(int replicas) {
        return replicas / 2 + 1;
    }
}
