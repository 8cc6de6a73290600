package io.hadron.server.api.access;

import io.hadron.core.cluster.document.DesiredObject;
import io.hadron.core.model.GroupSpec;
import io.hadron.core.model.ObjectName;
import io.hadron.core.model.ObjectRef;
import io.hadron.core.model.PipelineSpec;
import io.hadron.core.model.QualifiedName;
import io.hadron.core.model.SchemaObject;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The needs of a document. Pipelines and groups with dead letters copy records, so their author
 * must be allowed to read the source and to write the targets.
 */
final class DocumentNeeds {
    private DocumentNeeds() {}

    /**
     * @param present the object that the document changes; null if the document creates it
     */
    static Needs of(DesiredObject document, @Nullable SchemaObject present) {
        Needs change = Needs.change(document.ref());
        if (present == null && document instanceof DesiredObject.DesiredGroup group) {
            change =
                    change.or(
                            Needs.object(Right.GROUPS, group.ref())
                                    .and(consume(group.name().sibling(group.spec().stream()))));
        }
        List<Needs> needs = new ArrayList<>(List.of(change));
        switch (document) {
            case DesiredObject.DesiredGroup group -> add(needs, group.name(), group.spec());
            case DesiredObject.DesiredPipeline pipeline ->
                    add(needs, pipeline.name(), pipeline.spec());
            case DesiredObject.DesiredNamespace _,
                    DesiredObject.DesiredStream _,
                    DesiredObject.DesiredRole _,
                    DesiredObject.DesiredIssuer _ -> {}
        }
        switch (present) {
            case null -> {}
            case SchemaObject.GroupInfo group -> add(needs, group.name(), group.spec());
            case SchemaObject.PipelineInfo pipeline -> add(needs, pipeline.name(), pipeline.spec());
            case SchemaObject.NamespaceInfo _,
                    SchemaObject.RoleInfo _,
                    SchemaObject.IssuerInfo _,
                    SchemaObject.StreamInfo _ -> {}
        }
        return new Needs.All(needs);
    }

    private static void add(List<Needs> needs, QualifiedName group, GroupSpec spec) {
        ObjectName letters = spec.deadLetter();
        if (letters != null) {
            needs.add(consume(group.sibling(spec.stream())));
            needs.add(publish(group.sibling(letters)));
        }
    }

    private static void add(List<Needs> needs, QualifiedName pipeline, PipelineSpec spec) {
        needs.add(consume(pipeline.sibling(spec.input())));
        spec.targets(pipeline).forEach(target -> needs.add(publish(target)));
    }

    private static Needs consume(QualifiedName stream) {
        return Needs.object(Right.CONSUME, ObjectRef.stream(stream));
    }

    private static Needs publish(QualifiedName stream) {
        return Needs.object(Right.PUBLISH, ObjectRef.stream(stream));
    }
}
