package io.hadron.core.cluster.planner;

import io.hadron.core.cluster.MetadataView;
import io.hadron.core.model.GroupSpec;
import io.hadron.core.model.ObjectName;
import io.hadron.core.model.ObjectRef;
import io.hadron.core.model.Owned;
import io.hadron.core.model.PipelineSpec;
import io.hadron.core.model.Problem;
import io.hadron.core.model.ProblemCode;
import io.hadron.core.model.QualifiedName;
import io.hadron.core.model.SchemaObject;
import io.hadron.core.model.StreamSpec;
import io.hadron.core.model.WorkSpec;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Refuses the uses of a compacted stream in which one record of a key must not replace another. */
final class CompactedUses {
    private final MetadataView state;
    private final Map<ObjectRef, PlannedChange> planned;
    private final List<Problem> problems;

    CompactedUses(
            MetadataView state, Map<ObjectRef, PlannedChange> planned, List<Problem> problems) {
        this.state = state;
        this.planned = planned;
        this.problems = problems;
    }

    /**
     * @param refusal ends the sentence that the stream is compacted
     * @param obstacle begins the sentence that names the user of a stream that is to be compacted
     */
    private record Use(
            QualifiedName stream,
            String field,
            String refusal,
            String advice,
            String obstacle,
            String remedy) {}

    void check() {
        for (PlannedChange change : planned.values()) {
            for (Use use : usesOf(change.ref(), change.target())) {
                if (isCompacted(use.stream)) {
                    problems.add(
                            new Problem(
                                    ProblemCode.INVALID_VALUE,
                                    change.origin().of(use.field),
                                    change.ref()
                                            + ": "
                                            + use.stream
                                            + " is a compacted stream, "
                                            + use.refusal,
                                    use.advice));
                }
            }
        }
        if (planned.values().stream().anyMatch(CompactedUses::compacts)) {
            state.groups().forEach(this::checkUntouched);
            state.pipelines().forEach(this::checkUntouched);
        }
    }

    private void checkUntouched(SchemaObject user) {
        ObjectRef owner = Owned.ownerOrSelf(user.ref());
        for (Use use : usesOf(user.ref(), Target.of(user))) {
            PlannedChange change = planned.get(ObjectRef.stream(use.stream));
            if (change != null && compacts(change) && !planned.containsKey(owner)) {
                problems.add(
                        new Problem(
                                ProblemCode.IN_USE,
                                change.origin().of("spec.retention.compact"),
                                change.ref() + " cannot be compacted: " + use.obstacle + owner,
                                use.remedy));
            }
        }
    }

    private static List<Use> usesOf(ObjectRef ref, @Nullable Target target) {
        List<Use> uses = new ArrayList<>();
        if (target instanceof Target(_, GroupSpec group)) {
            addLetters(uses, ref, group.deadLetter());
            addTypes(uses, ref, group.types().isEmpty() ? null : group.stream());
        } else if (target instanceof Target(_, PipelineSpec pipeline)) {
            addLetters(uses, ref, pipeline.deadLetter());
        } else if (target instanceof Target(_, WorkSpec sink) && !sink.inputTypes().isEmpty()) {
            addTypes(uses, ref, new ObjectName(Objects.requireNonNull(sink.input())));
        }
        return uses;
    }

    private static void addLetters(List<Use> uses, ObjectRef user, @Nullable ObjectName stream) {
        if (stream != null) {
            uses.add(
                    new Use(
                            user.qualified().sibling(stream),
                            "spec.deadLetter",
                            "which cannot take dead letters",
                            "name a stream without key compaction",
                            "it takes the dead letters of ",
                            "give that object another deadLetter first"));
        }
    }

    private static void addTypes(List<Use> uses, ObjectRef user, @Nullable ObjectName stream) {
        if (stream != null) {
            uses.add(
                    new Use(
                            user.qualified().sibling(stream),
                            "spec.types",
                            "in which a record of another type would replace a wanted one",
                            "remove 'types', or use a stream without key compaction",
                            "it is read by type in ",
                            "remove 'types' from that object first"));
        }
    }

    private boolean isCompacted(QualifiedName stream) {
        PlannedChange change = planned.get(ObjectRef.stream(stream));
        SchemaObject.StreamInfo now = state.stream(stream);
        return change != null ? compacts(change) : now != null && now.spec().retention().compact();
    }

    private static boolean compacts(PlannedChange change) {
        return change.spec() instanceof StreamSpec stream && stream.retention().compact();
    }
}
