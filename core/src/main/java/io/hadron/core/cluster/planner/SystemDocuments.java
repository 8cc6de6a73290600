package io.hadron.core.cluster.planner;

import io.hadron.core.cluster.MetadataView;
import io.hadron.core.cluster.document.DesiredObject;
import io.hadron.core.model.GroupSpec;
import io.hadron.core.model.NamespaceName;
import io.hadron.core.model.ObjectRef;
import io.hadron.core.model.OnFailure;
import io.hadron.core.model.Problem;
import io.hadron.core.model.ProblemCode;
import io.hadron.core.model.SchemaObject;
import io.hadron.core.model.StreamSpec;
import io.hadron.core.model.StreamType;
import io.hadron.core.model.Timestamps;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The rules for documents of clients in {@code _hadron}. No document may open a way to write there,
 * as a dead-letter stream or a pipeline would.
 */
public final class SystemDocuments {
    private SystemDocuments() {}

    public static boolean isSystem(ObjectRef ref) {
        return ref.namespace().equals(NamespaceName.SYSTEM.value());
    }

    /** Returns the problem of a document in any cluster, or null. */
    public static @Nullable Problem problem(DesiredObject document) {
        if (!isSystem(document.ref())) {
            return null;
        }
        if (document.spec() instanceof StreamSpec wish
                && SystemStreams.READABLE.contains(document.name())) {
            if (wish.mirror() != null) {
                return fixed(document, "spec.mirror");
            }
            if (wish.type() != StreamType.STANDARD) {
                return fixed(document, "spec.type");
            }
            if (wish.partitions() != 1) {
                return fixed(document, "spec.partitions");
            }
            if (wish.isDense()) {
                return fixed(document, "spec.offsets");
            }
            if (!wish.timestamps().equals(Timestamps.PRODUCER)) {
                return fixed(
                        document,
                        wish.timestamps().broker() ? "spec.timestamps" : "spec.timestampLimits");
            }
            return wish.maxRecordSize().equals(StreamSpec.DEFAULT_MAX_RECORD_SIZE)
                    ? null
                    : fixed(document, "spec.maxRecordSize");
        }
        if (document.spec() instanceof GroupSpec group
                && SystemStreams.READABLE.contains(document.name().sibling(group.stream()))) {
            if (group.onFailure() == OnFailure.DEAD_LETTER && group.deadLetter() == null) {
                return new Problem(
                        ProblemCode.INVALID_VALUE,
                        document.origin().of("spec.onFailure"),
                        document.ref() + ": a group of a system stream cannot have dead letters",
                        "write hold or skip");
            }
            return group.deadLetter() == null
                    ? null
                    : new Problem(
                            ProblemCode.INVALID_VALUE,
                            document.origin().of("spec.deadLetter"),
                            document.ref()
                                    + ": a group of a system stream cannot have dead letters",
                            "leave spec.deadLetter out");
        }
        return new Problem(
                ProblemCode.INVALID_NAME,
                document.origin().of("metadata.name"),
                document.ref() + ": the namespace _hadron belongs to the broker",
                "choose another namespace; this one takes only the retention and the groups of events, audit and metrics");
    }

    /** Returns a problem for each document that would change the replicas of a system stream. */
    public static List<Problem> problems(MetadataView view, List<DesiredObject> documents) {
        List<Problem> problems = new ArrayList<>();
        for (DesiredObject document : documents) {
            if (document.spec() instanceof StreamSpec stream && isSystem(document.ref())) {
                SchemaObject.StreamInfo now = view.stream(document.name());
                if (now != null
                        && !document.omitted().replicas()
                        && stream.replicas() != now.spec().replicas()) {
                    problems.add(fixed(document, "spec.replicas"));
                }
            }
        }
        return problems;
    }

    private static Problem fixed(DesiredObject document, String field) {
        return new Problem(
                ProblemCode.INVALID_VALUE,
                document.origin().of(field),
                document.ref() + ": only the retention of a system stream can be changed",
                "leave " + field + " out");
    }
}
