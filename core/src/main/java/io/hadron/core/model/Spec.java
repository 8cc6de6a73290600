package io.hadron.core.model;

import java.util.List;

/** The part {@code spec} of a document, with all defaults filled in. */
public sealed interface Spec
        permits NamespaceSpec,
                StreamSpec,
                GroupSpec,
                PipelineSpec,
                ScheduleSpec,
                WorkSpec,
                RoleSpec,
                IssuerSpec,
                LinkSpec {
    Kind kind();

    /** Returns true for a group, pipeline, schedule or connector that follows a link's source. */
    default boolean follows() {
        return false;
    }

    /** Returns the objects that the spec of {@code self} names, in the order of their checks. */
    default List<SpecReference> references(ObjectRef self) {
        return List.of();
    }

    /**
     * Returns the spec's part in the fingerprint of a request. Fingerprints are stored, and all
     * builds must compute the same, so a new field may appear here only when it is set.
     */
    String fingerprint();
}
