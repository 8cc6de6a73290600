package io.hadron.operations.link;

import io.hadron.client.admin.ObjectInfo;
import io.hadron.core.fields.StreamFields;
import io.hadron.core.model.FeatureLevel;
import io.hadron.ddl.DocumentView;
import io.hadron.ddl.ExportedDefaults;
import io.hadron.ddl.SpecView;
import io.hadron.operations.DocumentViews;
import io.hadron.operations.schema.ObjectFacts;
import io.hadron.operations.work.WorkerFacts;
import java.util.List;
import java.util.function.Function;

/** An object of this cluster or of a link's source, with its parsed document. */
record ComparedObject(ObjectInfo info, DocumentView document) {
    static List<ComparedObject> all(List<ObjectInfo> objects) {
        Function<ObjectInfo, DocumentView> views = DocumentViews.sharing();
        return objects.stream()
                .map(ComparedObject::withoutExportedDefaults)
                .map(info -> new ComparedObject(info, views.apply(info)))
                .toList();
    }

    /** Makes the documents of clusters at different feature levels mean the same. */
    static ObjectInfo withoutExportedDefaults(ObjectInfo info) {
        if (!List.of("Group", "Pipeline").contains(info.ref().kind())) {
            return info;
        }
        int level = WorkerFacts.of(info).featureLevel();
        if (level >= FeatureLevel.SAFE_DEFAULTS) {
            return info;
        }
        DocumentView exported = DocumentViews.of(info);
        DocumentView written = ExportedDefaults.removedFrom(exported, level);
        return written.equals(exported)
                ? info
                : new ObjectInfo(
                        info.ref(),
                        info.id(),
                        info.revision(),
                        written.yaml(),
                        info.json(),
                        info.branch(),
                        info.branchRevision());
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
        return spec().is(StreamFields.MIRROR_KAFKA_GROUPS, true)
                || ObjectFacts.of(info).followsAll();
    }

    String qualified(String name) {
        return namespace() + "/" + name;
    }
}
