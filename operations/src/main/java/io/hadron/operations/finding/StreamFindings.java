package io.hadron.operations.finding;

import io.hadron.client.admin.ObjectInfo;
import io.hadron.core.fields.IgnoredConfigs;
import io.hadron.core.fields.StreamFields;
import io.hadron.core.fields.StreamHazard;
import io.hadron.core.model.NamespaceName;
import io.hadron.ddl.DocumentView;
import io.hadron.operations.DocumentViews;
import io.hadron.operations.schema.ObjectFacts;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;

/** The rules for the documents of streams. */
final class StreamFindings {
    private StreamFindings() {}

    static List<Finding> of(List<ObjectInfo> streams) {
        List<Finding> found = new ArrayList<>();
        Map<String, Map<String, String>> ignored = new TreeMap<>();
        for (ObjectInfo stream : streams) {
            String namespace = stream.ref().namespace();
            if (namespace.equals(NamespaceName.SYSTEM.value())) {
                continue;
            }
            DocumentView document = DocumentViews.of(stream);
            hazards(stream, document).forEach(found::add);
            ObjectFacts facts = ObjectFacts.of(stream);
            if (facts.followsAll() && !facts.leftBehind().isEmpty()) {
                found.add(ofMirror(stream, document, facts.leftBehind()));
            }
            IgnoredConfigs.of(document.labels())
                    .forEach((config, value) ->
                            ignored.computeIfAbsent(namespace, _ -> new TreeMap<>())
                                    .putIfAbsent(
                                            config,
                                            config
                                                    + "="
                                                    + value
                                                    + " (as in "
                                                    + stream.ref().name()
                                                    + ")"));
        }
        ignored.forEach(
                (namespace, examples) -> found.add(ofIgnored(namespace, examples.values())));
        return found;
    }

    private static Finding ofMirror(ObjectInfo stream, DocumentView document, String leftBehind) {
        return Finding.Kind.INCOMPLETE_MIRROR
                .at(stream.ref().toString(), "The mirror " + stream.ref() + " " + leftBehind + ".")
                .advise(
                        "Mend the named cause, and the link adds the object. Add a stream with hadron link mirror. Delete a follower that has no original, or a promotion starts it. If the mirror is only for reading, set mirror.recordsOnly.",
                        "hadron link status " + document.spec().text(StreamFields.MIRROR_LINK));
    }

    /** Many topics often have the same configs, so a namespace gets one finding. */
    private static Finding ofIgnored(String namespace, Collection<String> examples) {
        return Finding.Kind.IGNORED_CONFIG
                .at(
                        "Namespace/" + namespace,
                        "Topics in "
                                + namespace
                                + " have configs without effect: "
                                + String.join(", ", examples)
                                + ".")
                .advise(
                        "If nothing relies on them, delete them with kafka-configs, or from the streams' labels and kafka.topicDefaults.",
                        "");
    }

    private static Stream<Finding> hazards(ObjectInfo stream, DocumentView document) {
        int replicas =
                document.spec()
                        .find(StreamFields.REPLICAS)
                        .orElseGet(() -> Math.max(1, ObjectFacts.of(stream).growsFrom()));
        boolean limited = document.spec().has(StreamFields.TIMESTAMP_LIMITS);
        return StreamHazard.of(replicas, limited, document.labels()).stream()
                .map(hazard -> of(stream, hazard));
    }

    private static Finding of(ObjectInfo stream, StreamHazard hazard) {
        Finding.Kind kind =
                hazard == StreamHazard.TWO_REPLICAS
                        ? Finding.Kind.TWO_REPLICAS
                        : Finding.Kind.IGNORED_CONFIG;
        String name = stream.ref().namespace() + "/" + stream.ref().name();
        return kind.at(stream.ref().toString(), "The stream " + name + ": " + hazard.fault() + ".")
                .advise(
                        "To mend that, " + hazard.remedy() + ".",
                        "hadron describe " + stream.ref());
    }
}
