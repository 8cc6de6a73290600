package io.hadron.operations.link;

import static io.hadron.operations.link.ChosenMirrors.name;
import static io.hadron.operations.link.ChosenMirrors.streamOf;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.hadron.client.admin.ObjectInfo;
import io.hadron.core.model.Owned;
import io.hadron.core.model.QualifiedName;
import io.hadron.operations.schema.ObjectJson;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Finds the objects and settings of a source that applications would miss after a promotion. */
final class SourceDifferences {
    private static final int MAX_WARNINGS = 50;

    /** The settings that change the guarantees of a stream or group. */
    private static final List<String> SETTINGS =
            List.of(
                    "type",
                    "dedupe.ids",
                    "retention.compact",
                    "ordering",
                    "onFailure",
                    "maxInFlight",
                    "deadLetter",
                    "openTransactions");

    private final ChosenMirrors chosen;
    private final Map<String, List<ObjectNode>> bySource;
    private final List<String> warnings = new ArrayList<>();

    private SourceDifferences(ChosenMirrors chosen) {
        this.chosen = chosen;
        this.bySource =
                chosen.streams.values().stream()
                        .collect(
                                Collectors.groupingBy(
                                        mirror -> mirror.at("/spec/mirror/stream").asText()));
    }

    /** Each difference may be intended, so none prevents a promotion. */
    static List<String> of(ChosenMirrors chosen, List<ObjectInfo> atSource) {
        SourceDifferences found = new SourceDifferences(chosen);
        List<ObjectNode> objects = ObjectJson.all(atSource).toList();
        objects.forEach(object -> {
            if (ChosenMirrors.isGroup(object)) {
                found.checkGroup(object);
            } else {
                found.checkStream(object);
            }
        });
        if (chosen.isWholeLink()) {
            found.addUnmirrored(objects);
        }
        int more = found.warnings.size() - MAX_WARNINGS;
        return more <= 0
                ? found.warnings
                : Stream.concat(
                                found.warnings.stream().limit(MAX_WARNINGS),
                                Stream.of("the source differs in " + more + " more ways"))
                        .toList();
    }

    private void checkStream(ObjectNode stream) {
        for (ObjectNode mirror : bySource.getOrDefault(name(stream), List.of())) {
            compare(stream, mirror);
            if (stream.path("spec").has("mirror")) {
                warnings.add(
                        "the source of "
                                + name(mirror)
                                + " is a mirror too, and its own lag is not checked");
            }
        }
    }

    private void checkGroup(ObjectNode group) {
        String name = group.path("name").asText();
        for (ObjectNode mirror : bySource.getOrDefault(streamOf(group), List.of())) {
            ObjectNode follower = chosen.groups.get(mirror.path("namespace").asText() + "/" + name);
            if (follower == null) {
                warnings.add(
                        "the progress of the source's group "
                                + name
                                + " on "
                                + streamOf(group)
                                + " is not copied: no group follows it");
            } else {
                compare(group, follower);
            }
        }
    }

    private void compare(ObjectNode original, ObjectNode copy) {
        for (String setting : SETTINGS) {
            String path = "/spec/" + setting.replace('.', '/');
            if (!original.at(path).equals(copy.at(path))) {
                warnings.add(
                        "%s/%s: %s is %s here, but %s at the source"
                                .formatted(
                                        copy.path("kind").asText(),
                                        name(copy),
                                        setting,
                                        copy.at(path).asText("unset"),
                                        original.at(path).asText("unset")));
            }
        }
    }

    private void addUnmirrored(List<ObjectNode> objects) {
        Set<String> namespaces =
                bySource.keySet().stream()
                        .map(name -> QualifiedName.parse(name).namespace().value())
                        .collect(Collectors.toSet());
        for (ObjectNode object : objects) {
            if (!ChosenMirrors.isGroup(object)
                    && namespaces.contains(object.path("namespace").asText())
                    && !Owned.isOwned(object.path("name").asText())
                    && !object.path("spec").has("mirror")
                    && !bySource.containsKey(name(object))
                    && !chosen.promotedBefore.contains(name(object))) {
                warnings.add("the source's stream " + name(object) + " has no mirror");
            }
        }
    }
}
