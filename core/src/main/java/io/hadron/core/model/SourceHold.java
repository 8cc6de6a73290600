package io.hadron.core.model;

import org.jspecify.annotations.Nullable;

/**
 * The group with which a source holds the stream that it reads, from {@link
 * FeatureLevel#SAFE_DEFAULTS} on. It has the name of {@link Owned#INPUT}, and no members. Workers
 * move a connector's group to its checkpoint, and delete a job's group when the job has ended.
 */
public final class SourceHold {
    private SourceHold() {}

    /** Returns null unless the object is a source that reads a stream of this cluster. */
    public static @Nullable GroupSpec specFor(WorkSpec owner) {
        String stream = owner.reads();
        // The source of a link may lack the group, and a follower would then wait for ever.
        return stream == null || owner.source() == null || owner.follows()
                ? null
                : GroupSpec.of(new ObjectName(stream));
    }

    /** Returns true for the group of a job, the only owned object that goes before its owner. */
    public static boolean isOfJob(ObjectRef ref) {
        return ref.kind() == Kind.GROUP
                && Owned.part(ref.name()) == Owned.INPUT
                && Owned.ownerOrSelf(ref).kind() == Kind.JOB;
    }
}
