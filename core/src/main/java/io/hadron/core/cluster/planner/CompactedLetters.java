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
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Refuses compacted streams for dead letters: a letter would replace the earlier ones of its key.
 */
final class CompactedLetters {
    private final MetadataView state;
    private final Map<ObjectRef, PlannedChange> planned;
    private final List<Problem> problems;

    CompactedLetters(
            MetadataView state, Map<ObjectRef, PlannedChange> planned, List<Problem> problems) {
        this.state = state;
        this.planned = planned;
        this.problems = problems;
    }

    void check() {
        for (PlannedChange change : planned.values()) {
            QualifiedName stream = lettersOf(change.ref(), change.target());
            if (stream != null && isCompacted(stream)) {
                problems.add(
                        new Problem(
                                ProblemCode.INVALID_VALUE,
                                change.origin().of("spec.deadLetter"),
                                change.ref()
                                        + ": "
                                        + stream
                                        + " is a compacted stream, which cannot take dead letters",
                                "name a stream without key compaction"));
            }
        }
        if (planned.values().stream().anyMatch(CompactedLetters::compacts)) {
            state.groups().forEach(this::checkUntouched);
            state.pipelines().forEach(this::checkUntouched);
        }
    }

    private void checkUntouched(SchemaObject user) {
        ObjectRef owner = Owned.ownerOrSelf(user.ref());
        QualifiedName stream = lettersOf(user.ref(), Target.of(user));
        PlannedChange change = stream == null ? null : planned.get(ObjectRef.stream(stream));
        if (change != null && compacts(change) && !planned.containsKey(owner)) {
            problems.add(
                    new Problem(
                            ProblemCode.IN_USE,
                            change.origin().of("spec.retention.compact"),
                            change.ref()
                                    + " cannot be compacted: it takes the dead letters of "
                                    + owner,
                            "give that object another deadLetter first"));
        }
    }

    private static @Nullable QualifiedName lettersOf(ObjectRef ref, @Nullable Target target) {
        ObjectName name = null;
        if (target instanceof Target(_, GroupSpec group)) {
            name = group.deadLetter();
        } else if (target instanceof Target(_, PipelineSpec pipeline)) {
            name = pipeline.deadLetter();
        }
        return name == null ? null : ref.qualified().sibling(name);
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
