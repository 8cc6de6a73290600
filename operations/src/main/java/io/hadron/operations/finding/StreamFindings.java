package io.hadron.operations.finding;

import io.hadron.client.admin.ObjectInfo;
import io.hadron.core.fields.StreamFields;
import io.hadron.core.fields.StreamHazard;
import io.hadron.core.model.NamespaceName;
import io.hadron.ddl.DocumentView;
import io.hadron.operations.DocumentViews;
import java.util.List;
import java.util.stream.Stream;

/** The rules for the documents of streams. */
final class StreamFindings {
    private StreamFindings() {}

    static List<Finding> of(List<ObjectInfo> streams) {
        return streams.stream()
                .filter(stream -> !stream.ref().namespace().equals(NamespaceName.SYSTEM.value()))
                .flatMap(StreamFindings::of)
                .toList();
    }

    private static Stream<Finding> of(ObjectInfo stream) {
        DocumentView document = DocumentViews.of(stream);
        int replicas = document.spec().find(StreamFields.REPLICAS).orElse(1);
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
