package io.hadron.core.model;

import org.jspecify.annotations.Nullable;

/**
 * The metadata that all objects have.
 *
 * @param revision 1 at creation; each change adds 1
 * @param managed the deployment that last changed the object, or null if it was changed by hand
 * @param createdMs time of the command that created the object, in milliseconds since 1970
 * @param changedMs time of the command that last changed the object, in milliseconds since 1970
 */
public record ObjectMeta(
        ObjectId id,
        long revision,
        Labels labels,
        @Nullable Managed managed,
        long createdMs,
        long changedMs) {
    public ObjectMeta {
        Range.check("revision", revision, 1, Long.MAX_VALUE);
    }

    public static ObjectMeta created(
            ObjectId id, Labels labels, @Nullable Managed managed, long timeMs) {
        return new ObjectMeta(id, 1, labels, managed, timeMs, timeMs);
    }

    public ObjectMeta changed(Labels newLabels, @Nullable Managed newManaged, long timeMs) {
        return new ObjectMeta(id, revision + 1, newLabels, newManaged, createdMs, timeMs);
    }

    /** Assigns the unchanged object to another deployment. The revision stays. */
    public ObjectMeta managedBy(@Nullable Managed newManaged) {
        return new ObjectMeta(id, revision, labels, newManaged, createdMs, changedMs);
    }

    /** The cluster itself has changed the object. Labels and deployment stay. */
    public ObjectMeta revised(long timeMs) {
        return changed(labels, managed, timeMs);
    }
}
