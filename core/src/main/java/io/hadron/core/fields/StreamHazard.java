package io.hadron.core.fields;

import io.hadron.core.model.Labels;
import io.hadron.core.model.StreamSpec;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** A way in which a stream does less than its document suggests. Plans and findings name it. */
public enum StreamHazard {
    TWO_REPLICAS(
            "it has two replicas, so a partition stops when one of its nodes stops",
            "set replicas: 3, on at least three nodes"),
    MIN_IN_SYNC(
            "min.insync.replicas is above the majority of its replicas, and acks=all waits only for the majority",
            "add replicas until their majority reaches that number, or lower min.insync.replicas"),
    TIMESTAMP_LABELS(
            "its limits of timestamps are only labels, which have no effect",
            "set spec.timestampLimits, or set the topic's configs again; both need feature level 17");

    private final String fault;
    private final String remedy;

    StreamHazard(String fault, String remedy) {
        this.fault = fault;
        this.remedy = remedy;
    }

    public static List<StreamHazard> of(StreamSpec spec, Labels labels) {
        return of(spec.replicas(), spec.timestamps().hasLimits(), labels.values());
    }

    public static List<StreamHazard> of(
            int replicas, boolean hasTimestampLimits, Map<String, String> labels) {
        List<StreamHazard> found = new ArrayList<>();
        TopicLabels configs = TopicLabels.of(labels, (_, _) -> true);
        if (replicas == 2) {
            found.add(TWO_REPLICAS);
        }
        if (TopicMapping.number(configs.asked(), TopicReplicas.MIN_IN_SYNC, 1)
                > TopicReplicas.majority(replicas)) {
            found.add(MIN_IN_SYNC);
        }
        if (!hasTimestampLimits && configs.limitsTimestamps()) {
            found.add(TIMESTAMP_LABELS);
        }
        return found;
    }

    public String fault() {
        return fault;
    }

    public String remedy() {
        return remedy;
    }
}
