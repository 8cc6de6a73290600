package io.hadron.core.fields;

import io.hadron.core.model.StreamSpec;
import io.hadron.core.model.Timestamps;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.BiPredicate;

/**
 * The configs of a topic that its stream keeps as labels. Where label and spec disagree, the spec
 * counts.
 *
 * @param own the labels {@code kafka/KEY}: values that were set, and that the spec does not show
 * @param inherited the labels {@code kafka-default/KEY}: the defaults when the topic was created
 */
public record TopicLabels(Map<String, String> own, Map<String, String> inherited) {
    public static final String OWN = "kafka/";
    public static final String INHERITED = "kafka-default/";

    /**
     * Reads the labels whose config and value pass a check. A document can give a label any text.
     */
    public static TopicLabels of(Map<String, String> labels, BiPredicate<String, String> valid) {
        return new TopicLabels(below(OWN, labels, valid), below(INHERITED, labels, valid));
    }

    private static Map<String, String> below(
            String prefix, Map<String, String> labels, BiPredicate<String, String> valid) {
        Map<String, String> configs = new TreeMap<>();
        labels.forEach((label, value) -> {
            if (label.startsWith(prefix) && valid.test(label.substring(prefix.length()), value)) {
                configs.put(label.substring(prefix.length()), value);
            }
        });
        return configs;
    }

    /** Returns the own values, and the inherited ones of all other configs. */
    public Map<String, String> asked() {
        Map<String, String> all = new TreeMap<>(inherited);
        all.putAll(own);
        return all;
    }

    /** Returns the configs that were set, through Kafka's protocol or by a document. */
    public SortedMap<String, String> explicit(StreamSpec spec, TopicMapping mapping) {
        SortedMap<String, String> values = new TreeMap<>(own);
        values.putAll(mapping.overridden(spec, asked()));
        if (spec.retention().compact() && TopicMapping.hasConflictingLags(values)) {
            // A document has lowered the maximum. The outdated label would block all changes.
            values.put(TopicMapping.LAG, Long.toString(spec.retention().compactAfter().toMillis()));
        }
        return values;
    }

    /** Leaves out the own values that the spec shows by itself. */
    public TopicLabels neededBy(StreamSpec spec, TopicMapping mapping) {
        TopicLabels needed = withoutIfShown(TopicTier.CONFIGS, own, spec, mapping);
        for (String name : TopicMapping.DEFAULTS.keySet()) {
            needed = needed.withoutIfShown(List.of(name), own, spec, mapping);
        }
        return needed;
    }

    private TopicLabels withoutIfShown(
            List<String> names, Map<String, String> shown, StreamSpec spec, TopicMapping mapping) {
        Map<String, String> rest = new TreeMap<>(own);
        if (!rest.keySet().removeAll(names)) {
            return this;
        }
        TopicLabels fewer = new TopicLabels(rest, inherited);
        return fewer.explicit(spec, mapping).equals(shown) ? fewer : this;
    }

    /**
     * Returns true if a label names a limit of timestamps. Below feature level 17, only labels did.
     */
    public boolean limitsTimestamps() {
        Timestamps times = TopicMapping.timestamps(asked());
        return times.pastMs() < Long.MAX_VALUE || times.future() != null;
    }

    public SortedMap<String, String> labels() {
        SortedMap<String, String> labels = new TreeMap<>();
        own.forEach((name, value) -> labels.put(OWN + name, value));
        inherited.forEach((name, value) -> labels.put(INHERITED + name, value));
        return labels;
    }
}
