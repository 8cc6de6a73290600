package io.hadron.links;

import io.hadron.core.cluster.MetadataView;
import io.hadron.core.cluster.planner.MirrorRules;
import io.hadron.core.model.KafkaNames;
import io.hadron.core.model.MirrorSpec;
import io.hadron.core.model.NamespaceName;
import io.hadron.core.model.ObjectId;
import io.hadron.core.model.QualifiedName;
import io.hadron.core.model.SchemaObject.ScheduleInfo;
import io.hadron.core.model.SchemaObject.StreamInfo;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * The groups and schedules of the source that one mirror follows.
 *
 * @param groups the source's names of the mirror's groups with {@code mirror: true}
 * @param kafkaNames those names on all mirrors of the link in the namespace, since a Kafka group
 *     may read several streams
 * @param schedules the names of the mirror's following schedules
 * @param allOfKafka whether the mirror also follows the Kafka groups that have no document
 */
record Followers(
        QualifiedName mirror,
        MirrorSpec.Linked spec,
        Set<String> groups,
        Set<String> kafkaNames,
        Set<String> schedules,
        boolean allOfKafka) {
    private record Scope(String link, NamespaceName namespace) {}

    /** Returns the followers by mirror, and leaves out the mirrors without any. */
    static Map<ObjectId, Followers> of(MetadataView view) {
        Map<Scope, Set<String>> shared = new HashMap<>();
        Map<ObjectId, Followers> all = new HashMap<>();
        Map<ObjectId, Set<String>> schedules =
                view.schedules().stream()
                        .filter(schedule -> schedule.spec().mirror())
                        .collect(
                                Collectors.groupingBy(
                                        ScheduleInfo::streamId,
                                        Collectors.mapping(
                                                schedule -> schedule.ref().name(),
                                                Collectors.toSet())));
        for (StreamInfo stream : view.streams()) {
            if (stream.spec().mirror() instanceof MirrorSpec.Linked spec) {
                Set<String> groups =
                        view.groupsOf(stream.id()).stream()
                                .filter(group -> group.spec().mirror())
                                .map(group -> new ConnectorGroups(view).atSource(group.ref()))
                                .collect(Collectors.toSet());
                Set<String> kafkaNames =
                        shared.computeIfAbsent(
                                new Scope(spec.link(), stream.name().namespace()),
                                _ -> new HashSet<>());
                kafkaNames.addAll(groups);
                all.put(
                        stream.id(),
                        new Followers(
                                stream.name(),
                                spec,
                                groups,
                                kafkaNames,
                                schedules.getOrDefault(stream.id(), Set.of()),
                                spec.kafkaGroups()
                                        || MirrorRules.followsAll(view.featureLevel(), stream)));
            }
        }
        all.values()
                .removeIf(each ->
                        !each.allOfKafka && each.kafkaNames.isEmpty() && each.schedules.isEmpty());
        return all;
    }

    /** Returns the name of the document that stands for a Kafka group of the source, or null. */
    @Nullable String documentOf(String id) {
        KafkaNames.Scoped parts = KafkaNames.split(id);
        boolean near =
                parts.namespace().equals(spec.stream().namespace())
                        || parts.namespace().equals(NamespaceName.DEFAULT);
        return kafkaNames.contains(id)
                ? id
                : near && kafkaNames.contains(parts.name()) ? parts.name() : null;
    }

    /** An id that spells out its stream's namespace moves with the stream. */
    String localId(String id) {
        String prefix = spec.stream().namespace() + "..";
        return id.startsWith(prefix) && !mirror.namespace().equals(spec.stream().namespace())
                ? KafkaNames.join(mirror.namespace(), id.substring(prefix.length()))
                : id;
    }
}
