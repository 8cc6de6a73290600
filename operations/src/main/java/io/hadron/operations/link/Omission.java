package io.hadron.operations.link;

import io.hadron.client.internal.admin.KafkaFacts;
import io.hadron.operations.OneOf;
import java.util.Collection;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.Collectors;

/**
 * Something of a Kafka cluster that does not carry over, or only in a changed form.
 *
 * @param kind unchecked stands for a part of the source that the link could not read
 * @param name such as a topic, a principal, or a config with its value
 * @param reason what happens instead, and what to do
 * @param topics the topics that a config or a group concerns
 */
public record Omission(
        @OneOf({"name", "topic", "config", "group", "acl", "quota", "user", "broker", "unchecked"})
                String kind,
        String name,
        String reason,
        List<String> topics) {
    private static final int NAMED = 10;

    /** Joins those that differ only in their topic: a broker's default concerns thousands. */
    static List<Omission> of(List<KafkaFacts.Omitted> found) {
        Map<Omission, SortedSet<String>> joined = new LinkedHashMap<>();
        for (KafkaFacts.Omitted each : found) {
            SortedSet<String> topics =
                    joined.computeIfAbsent(
                            new Omission(each.kind(), each.name(), each.reason(), List.of()),
                            _ -> new TreeSet<>());
            if (!each.topic().isEmpty()) {
                topics.add(each.topic());
            }
        }
        return joined.entrySet().stream()
                .map(each -> each.getKey().withTopics(each.getValue()))
                .sorted(Comparator.comparing(Omission::kind).thenComparing(Omission::name))
                .toList();
    }

    private Omission withTopics(Collection<String> all) {
        return new Omission(kind, name, reason, List.copyOf(all));
    }

    String line() {
        return kind
                + " "
                + name
                + (topics.isEmpty() ? "" : " (" + some(topics) + ")")
                + ": "
                + reason;
    }

    /** Lists the first names, and counts the others. */
    static String some(Collection<String> names) {
        return names.stream().limit(NAMED).collect(Collectors.joining(", "))
                + (names.size() > NAMED ? " and " + (names.size() - NAMED) + " more" : "");
    }
}
