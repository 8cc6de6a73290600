package io.hadron.core.fields;

import io.hadron.core.model.FeatureLevel;
import io.hadron.core.model.Labels;
import io.hadron.core.model.OffsetKind;
import io.hadron.core.model.StreamSpec;
import io.hadron.core.text.Plural;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * A topic of a Kafka cluster as a stream.
 *
 * @param spec with dense offsets and one partition
 * @param differences all that does not carry over
 */
public record CopiedTopic(StreamSpec spec, Labels labels, List<Difference> differences) {
    /** A config of the source, and what applies in its place. */
    public record Difference(String config, String value, String effect) {}

    /**
     * Takes any names and values.
     *
     * @param inForce all configs of the topic, with the broker's defaults
     * @param own the names of those that are set on the topic
     * @param largestRecord the node's limit, in bytes
     */
    public static CopiedTopic of(
            Map<String, String> inForce,
            Set<String> own,
            int factor,
            int usableNodes,
            long largestRecord) {
        return of(inForce, own, factor, usableNodes, largestRecord, false);
    }

    /** As above. A tiered topic stays tiered if this cluster has a tier. */
    public static CopiedTopic of(
            Map<String, String> inForce,
            Set<String> own,
            int factor,
            int usableNodes,
            long largestRecord,
            boolean hasTier) {
        boolean tiered = hasTier && TopicTier.isOn(inForce);
        TopicMapping mapping = new TopicMapping(largestRecord, FeatureLevel.TIERING);
        List<Difference> differences = new ArrayList<>();
        TopicLabels configs = kept(inForce, own, tiered, differences);
        int replicas =
                Math.clamp(
                        Math.min(TopicReplicas.replicas(factor, usableNodes), usableNodes),
                        1,
                        StreamSpec.MAX_REPLICAS);
        if (replicas < factor || replicas == 2) {
            differences.add(
                    new Difference(
                            "replication factor",
                            Integer.toString(factor),
                            replicas == 2
                                    ? StreamHazard.TWO_REPLICAS.fault()
                                    : "becomes " + replicas));
        }
        StreamSpec spec =
                mapping.apply(
                        StreamSpec.standard()
                                .withOffsets(OffsetKind.DENSE)
                                // Its document then leaves the number to this cluster.
                                .withReplicas(replicas, replicas < Math.min(factor, 3)),
                        configs.asked());
        Map<String, String> actual =
                TopicMapping.inForce(
                        spec,
                        TopicMapping.policy(spec.retention(), inForce.get(TopicMapping.POLICY)));
        new TreeMap<>(inForce)
                .forEach((name, value) -> {
                    String effect =
                            isField(name, tiered)
                                    ? moved(name, inForce, actual)
                                    : ignored(
                                            name,
                                            inForce,
                                            configs.own().containsKey(name),
                                            replicas);
                    if (effect != null) {
                        differences.add(new Difference(name, value, effect));
                    }
                });
        return new CopiedTopic(
                spec,
                new Labels(
                        TopicReplicas.labelled(configs.neededBy(spec, mapping).labels(), factor)),
                List.copyOf(differences));
    }

    private static TopicLabels kept(
            Map<String, String> inForce,
            Set<String> names,
            boolean tiered,
            List<Difference> differences) {
        Map<String, String> own = new TreeMap<>();
        Map<String, String> inherited = new TreeMap<>();
        // The fields, the old limit of timestamps, the factor and the segments always have room.

        int room =
                Labels.MAX_COUNT
                        - TopicMapping.DEFAULTS.size()
                        - 5
                        - (tiered ? TopicTier.CONFIGS.size() : 0);
        new TreeMap<>(inForce)
                .forEach((name, value) -> {
                    boolean fits = Labels.problem(TopicLabels.OWN + name, value) == null;
                    if (!names.contains(name)) {
                        boolean counts =
                                isField(name, tiered)
                                        ? !value.equals(TopicMapping.DEFAULTS.get(name))
                                        : isCompacted(inForce)
                                                && TopicSegments.changes(name, value);
                        if (fits && counts) {
                            inherited.put(name, value);
                        }
                    } else if (!fits || (own.size() >= room && !isField(name, tiered))) {
                        differences.add(
                                new Difference(name, value, "is left out: no label can hold it"));
                    } else if (tiered || !isTiered(name, value)) {
                        own.put(name, value);
                    }
                });
        return new TopicLabels(own, inherited);
    }

    private static boolean isField(String name, boolean tiered) {
        return TopicMapping.DEFAULTS.containsKey(name)
                || name.equals(TopicMapping.DIFFERENCE)
                || (tiered && TopicTier.CONFIGS.contains(name));
    }

    private static boolean isCompacted(Map<String, String> configs) {
        return configs.getOrDefault(TopicMapping.POLICY, "").contains(TopicMapping.COMPACT);
    }

    private static boolean isTiered(String name, String value) {
        return name.equals(TopicTier.ENABLE) && value.equals("true");
    }

    /**
     * Another word for "no limit" is no difference, and neither is a compaction that waits a
     * second.
     */
    private static @Nullable String moved(
            String name, Map<String, String> asked, Map<String, String> actual) {
        long before = TopicMapping.number(asked, name, -1);
        long after = TopicMapping.number(actual, name, before);
        boolean same =
                switch (name) {
                    case TopicMapping.RECORD ->
                            before == after
                                    || Long.toString(before)
                                            .equals(TopicMapping.DEFAULTS.get(name));
                    case TopicMapping.TIME,
                            TopicMapping.SIZE,
                            TopicMapping.TOMBSTONES,
                            TopicMapping.MAX_LAG ->
                            after <= before || after == -1 || after == Long.MAX_VALUE;
                    default -> true;
                };
        return same || before < 0 ? null : "becomes " + after;
    }

    private static @Nullable String ignored(
            String name, Map<String, String> asked, boolean own, int replicas) {
        String value = asked.getOrDefault(name, "");
        int majority = TopicReplicas.majority(replicas);
        return switch (name) {
            case TopicReplicas.MIN_IN_SYNC ->
                    TopicMapping.number(asked, name, 1) > majority
                            ? "acks=all waits for "
                                    + majority
                                    + " of "
                                    + Plural.of(replicas, "replica")
                            : null;
            case "compression.type" ->
                    value.equals("producer") ? null : "batches keep their producer's compression";
            case "unclean.leader.election.enable" ->
                    value.equals("true")
                            ? "a partition without a majority waits for an operator"
                            : null;
            case TopicTier.ENABLE ->
                    isTiered(name, value) ? "all records are stored on the nodes" : null;
            default ->
                    own && !(TopicSegments.has(name) && isCompacted(asked))
                            ? "is kept as a label, without effect"
                            : null;
        };
    }
}
