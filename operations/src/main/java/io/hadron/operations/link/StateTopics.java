package io.hadron.operations.link;

import io.hadron.client.internal.admin.KafkaFacts;
import java.util.Collection;
import java.util.List;
import java.util.NavigableSet;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Finds the topics in which jobs of Kafka Streams keep their state. Only their names tell: the id
 * of the job's group, the name of a store, and a suffix. The longest id that fits wins.
 */
final class StateTopics {
    static final String DOUBT =
            "these topics seem to belong to a group with a longer id: mirror them if they hold this job's state";

    private static final List<String> SUFFIXES =
            List.of(
                    "-changelog",
                    "-repartition",
                    "-subscription-registration-topic",
                    "-subscription-response-topic");

    private final NavigableSet<String> names;
    private final Set<String> ids;

    StateTopics(Collection<String> names, List<KafkaFacts.Group> groups) {
        this.names = new TreeSet<>(names);
        this.ids = groups.stream().map(KafkaFacts.Group::id).collect(Collectors.toSet());
    }

    List<String> of(KafkaFacts.Group group) {
        return fitting(group).filter(topic -> !fitsLongerId(topic, group.id())).toList();
    }

    /** Returns the topics that the group loses to a longer id, which is only a guess. */
    List<String> doubtful(KafkaFacts.Group group) {
        return fitting(group).filter(topic -> fitsLongerId(topic, group.id())).toList();
    }

    /** A group without readings does not move. It is listed only for its id. */
    private Stream<String> fitting(KafkaFacts.Group group) {
        if (group.reads().isEmpty()) {
            return Stream.empty();
        }
        return names.subSet(group.id() + "-", group.id() + ".").stream()
                .filter(topic -> suffixAt(topic) >= 0);
    }

    private boolean fitsLongerId(String topic, String id) {
        return IntStream.range(id.length() + 1, suffixAt(topic))
                .anyMatch(end -> topic.charAt(end) == '-' && ids.contains(topic.substring(0, end)));
    }

    private static int suffixAt(String topic) {
        return SUFFIXES.stream()
                .filter(topic::endsWith)
                .mapToInt(suffix -> topic.length() - suffix.length())
                .findFirst()
                .orElse(-1);
    }
}
