package io.hadron.core.cluster.document;

import io.hadron.core.model.Labels;
import io.hadron.core.model.ObjectRef;
import io.hadron.core.model.OmittedCounts;
import io.hadron.core.model.QualifiedName;
import io.hadron.core.model.Spec;
import io.hadron.core.model.StreamSpec;

/**
 * A document: the wanted state of an object.
 *
 * @param omitted the counts of a stream that the planner supplies; they are 1 in the spec
 */
public record DesiredObject(
        ObjectRef ref, Labels labels, Spec spec, OmittedCounts omitted, Origin origin) {
    public DesiredObject {
        if (ref.kind() != spec.kind()) {
            throw new IllegalArgumentException(ref + " with the spec of a " + spec.kind());
        }
    }

    /** A complete document of a kind inside namespaces. */
    public DesiredObject(QualifiedName name, Labels labels, Spec spec, Origin origin) {
        this(ObjectRef.of(spec.kind(), name), labels, spec, OmittedCounts.NONE, origin);
    }

    /** A document of a kind outside namespaces. */
    public DesiredObject(String name, Labels labels, Spec spec, Origin origin) {
        this(ObjectRef.of(spec.kind(), name), labels, spec, OmittedCounts.NONE, origin);
    }

    /** Valid only for kinds inside namespaces. */
    public QualifiedName name() {
        return ref.qualified();
    }

    public DesiredObject withOrigin(Origin other) {
        return new DesiredObject(ref, labels, spec, omitted, other);
    }

    public DesiredObject omitting(OmittedCounts counts) {
        return new DesiredObject(ref, labels, spec, counts, origin);
    }

    /** The fingerprint of a request is made from this text, so it never changes. */
    @Override
    public String toString() {
        return "Desired%s[name=%s, labels=%s%s, origin=%s]"
                .formatted(
                        ref.kind().isWork() ? "Work" : ref.kind(),
                        ref.kind().inNamespace() ? name() : ref.name(),
                        labels,
                        spec instanceof StreamSpec stream
                                ? stream.fingerprint(omitted)
                                : spec.fingerprint(),
                        origin);
    }
}
