package io.hadron.server.api.access;

import io.hadron.core.cluster.MetadataView;
import io.hadron.core.cluster.document.DesiredObject;
import io.hadron.core.model.GroupSpec;
import io.hadron.core.model.Kind;
import io.hadron.core.model.ObjectName;
import io.hadron.core.model.ObjectRef;
import io.hadron.core.model.PipelineSpec;
import io.hadron.core.model.QualifiedName;
import io.hadron.core.model.SchemaObject;
import io.hadron.core.model.Spec;
import io.hadron.core.model.SpecReference;
import io.hadron.core.model.StageSpec;
import io.hadron.core.model.StreamSpec;
import io.hadron.core.model.WorkSpec;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/**
 * The needs of a document. Pipelines and groups with dead letters copy records, so their author
 * must be allowed to read the source and to write the targets.
 */
final class DocumentNeeds {
    private DocumentNeeds() {}

    /** The needs that follow from the document alone. */
    static Needs of(DesiredObject document) {
        ObjectRef ref = document.ref();

        List<Needs> needs = new ArrayList<>();
        if (document.spec() instanceof GroupSpec group) {
            ObjectRef stream = ObjectRef.stream(document.name().sibling(group.stream()));
            ObjectRef named = ShareGroupNeeds.ref(document.name(), group, document.labels());
            Needs manager = Needs.change(named);
            Needs member =
                    Needs.object(Right.GROUPS, named).and(Needs.object(Right.CONSUME, stream));
            needs.add(Needs.isForAdmins(ref) || group.mirror() ? manager : member.or(manager));
            // A group shows the metadata of its stream.
            needs.add(Needs.object(Right.VIEW, stream));
        } else if (!ref.kind().isWork()) {
            needs.add(Needs.change(ref));
        }
        needs.addAll(toRun(ref, document.spec()));
        return new Needs.All(needs);
    }

    /**
     * Returns true if the document gives a stream or pipeline a new origin. That takes an admin,
     * since a link's token may read more than the author may.
     */
    static boolean choosesSource(MetadataView view, DesiredObject document) {
        if (document.spec() instanceof WorkSpec work) {
            return work.restore() != null || work.mirror() != null;
        }
        if (document.spec() instanceof PipelineSpec wish) {
            return wish.mirror()
                    && !(view.object(document.ref()) instanceof SchemaObject.PipelineInfo now
                            && now.mirror()
                            && now.spec().input().equals(wish.input()));
        }
        return document.spec() instanceof StreamSpec wish
                && wish.mirror() != null
                && !(view.object(document.ref()) instanceof SchemaObject.StreamInfo now
                        && wish.mirror().equals(now.spec().mirror()));
    }

    /**
     * Adds the needs of calls to those of {@link #of}. A call writes to the input of its child, and
     * its answer to the caller's own. It brings back the child's results, which are made of that
     * stream. A new child needs its own rights.
     */
    static Needs withCalls(MetadataView view, DesiredObject document) {
        Needs needs = of(document);
        if (document.spec() instanceof PipelineSpec spec) {
            ObjectRef own = ObjectRef.stream(document.name().sibling(spec.input()));
            for (ObjectName callee : spec.callees()) {
                needs =
                        needs.and(toCall(view, document.name().sibling(callee)))
                                .and(Needs.object(Right.PUBLISH, own));
            }
        }
        return needs;
    }

    private static Needs toCall(MetadataView view, QualifiedName callee) {

        SchemaObject.PipelineInfo child = view.pipeline(callee);
        if (child == null) {
            return Needs.change(ObjectRef.of(Kind.PIPELINE, callee));
        }
        ObjectRef input = ObjectRef.stream(callee.sibling(child.spec().input()));
        PipelineSpec spec = child.spec();
        List<QualifiedName> results =
                spec.end().returns().stream()
                        .flatMap(result -> {
                            StageSpec stage = spec.stages().get(spec.stageIndex(result.stage()));
                            return Stream.ofNullable(
                                    stage
                                            .outputs()
                                            .get(stage.outputIndex(result.output()))
                                            .stream());
                        })
                        .toList();
        return Needs.object(Right.PUBLISH, input)
                .and(Needs.object(Right.CONSUME, input))
                .and(
                        Needs.each(
                                results,
                                stream -> Needs.object(Right.CONSUME, ObjectRef.stream(stream))));
    }

    /** The further needs if the object exists. */
    static Needs toReplace(SchemaObject present, DesiredObject document) {
        // Members that start together all create their group.
        if (present instanceof SchemaObject.GroupInfo
                && document.spec().equals(present.spec())
                && document.labels().equals(present.meta().labels())) {
            return new Needs.All(List.of());
        }
        List<Needs> needs = new ArrayList<>(List.of(Needs.change(document.ref())));
        needs.addAll(toRun(present.ref(), present.spec()));
        return new Needs.All(needs);
    }

    /** The rights to let the cluster or a worker do what the spec says. */
    private static List<Needs> toRun(ObjectRef ref, Spec spec) {
        if (spec instanceof WorkSpec work) {
            return List.of(WorkNeeds.ofAuthor(ref, work));
        }
        List<SpecReference> used = spec.references(ref);
        if (used.stream().noneMatch(SpecReference::isWritten) && !(spec instanceof PipelineSpec)) {
            return List.of();
        }
        return Stream.concat(
                        on(used, SpecReference.Use.READS, Right.CONSUME),
                        on(used, SpecReference.Use.WRITES, Right.PUBLISH))
                .toList();
    }

    private static Stream<Needs> on(List<SpecReference> used, SpecReference.Use use, Right right) {
        return used.stream()
                .filter(reference -> reference.use() == use)
                .map(SpecReference::target)
                .distinct()
                .sorted()
                .map(stream -> Needs.object(right, stream));
    }
}
