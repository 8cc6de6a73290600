package io.hadron.operations.schema;

import io.hadron.client.admin.ObjectInfo;
import io.hadron.core.fields.StreamFields;
import io.hadron.core.model.DataSize;
import io.hadron.ddl.DocumentView;
import io.hadron.ddl.SpecView;
import io.hadron.operations.DocumentViews;
import io.hadron.operations.Schema;
import java.util.Map;

/**
 * An object as the cluster has stored it.
 *
 * @param kind such as {@code Stream}; it decides the form of spec and status
 * @param namespace empty for a kind outside namespaces
 * @param name unique for its kind and namespace
 * @param id differs from that of an earlier object with this name; 0 for a built-in role
 * @param revision grows with each change of the object
 * @param branch the branch that manages the object; empty = none
 * @param branchRevision the revision of that branch
 * @param labels the labels of its document
 * @param spec the spec of its document
 */
public record StoredObject(
        String kind,
        String namespace,
        String name,
        long id,
        long revision,
        String branch,
        long branchRevision,
        Map<String, String> labels,
        @Schema("Spec") Map<String, Object> spec) {
    public static StoredObject of(ObjectInfo info) {
        return of(info, DocumentViews.of(info));
    }

    public static StoredObject of(ObjectInfo info, DocumentView document) {
        SpecView spec = document.spec();
        if (spec.has(StreamFields.MIRROR_LINK)) {
            // The document of a mirror lacks the values that follow its source.
            ObjectFacts facts = ObjectFacts.of(info);
            spec =
                    spec.with(StreamFields.PARTITIONS, facts.partitions())
                            .with(
                                    StreamFields.MAX_RECORD_SIZE,
                                    new DataSize(facts.maxRecordBytes()));
        }
        if (info.ref().kind().equals("Stream") && !spec.has(StreamFields.REPLICAS)) {
            // The document of a growing stream lacks the number, so that a copy of it grows too.
            spec = spec.with(StreamFields.REPLICAS, Math.max(1, ObjectFacts.of(info).growsFrom()));
        }
        return new StoredObject(
                info.ref().kind(),
                info.ref().namespace(),
                info.ref().name(),
                info.id(),
                info.revision(),
                info.branch(),
                info.branchRevision(),
                document.labels(),
                spec.fields());
    }

    public SpecView specView() {
        return new SpecView(spec);
    }
}
