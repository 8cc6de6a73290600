package io.hadron.operations.link;

import io.hadron.client.admin.ObjectInfo;
import io.hadron.core.fields.StreamFields;
import io.hadron.ddl.DocumentView;
import io.hadron.ddl.SpecView;
import io.hadron.operations.DocumentViews;
import java.util.List;
import java.util.function.Function;

/** An object of this cluster or of a link's source, with its parsed document. */
record ComparedObject(ObjectInfo info, DocumentView document) {
    static List<ComparedObject> all(List<ObjectInfo> objects) {
        Function<ObjectInfo, DocumentView> views = DocumentViews.sharing();
        return objects.stream().map(info -> new ComparedObject(info, views.apply(info))).toList();
    }

    String kind() {
        return info.ref().kind();
    }

    String namespace() {
        return info.ref().namespace();
    }

    /** Returns {@code namespace/name}. */
    String name() {
        return qualified(info.ref().name());
    }

    String ref() {
        return kind() + "/" + name();
    }

    SpecView spec() {
        return document.spec();
    }

    /** Returns the stream of a group or schedule, or the input of another object. */
    String stream() {
        return qualified(document.input());
    }

    List<String> outputs() {
        return MirrorDocuments.outputs(namespace(), spec()).stream()
                .map(MirrorDocuments::name)
                .toList();
    }

    /** Returns the topic that a mirror copies from Kafka; empty = none. */
    String topic() {
        return spec().text(StreamFields.MIRROR_TOPIC);
    }

    boolean followsKafkaGroups() {
        return spec().is(StreamFields.MIRROR_KAFKA_GROUPS, true);
    }

    String qualified(String name) {
        return namespace() + "/" + name;
    }
}
