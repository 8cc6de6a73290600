package io.hadron.server.api.access;

import io.hadron.core.cluster.MetadataView;
import io.hadron.core.model.Kind;
import io.hadron.core.model.ObjectName;
import io.hadron.core.model.ObjectRef;
import io.hadron.core.model.OwnLetters;
import io.hadron.core.model.RedriveMarks;
import io.hadron.core.model.SchemaObject.GroupInfo;
import io.hadron.core.model.SchemaObject.PipelineInfo;
import org.jspecify.annotations.Nullable;

/** Turns rights on the objects that hold or mark dead letters into rights on their owner. */
final class LetterNeeds {
    private LetterNeeds() {}

    /**
     * Returns the needs for the stream and the marks of a group's {@link OwnLetters}. A letter is a
     * copy of a record, so its reader must be allowed to read the original.
     */
    static Needs ofOwn(MetadataView view, Right right, ObjectRef owner) {
        Needs viewer = Needs.object(Right.VIEW, owner);
        return switch (right) {
            case VIEW -> viewer;
            case CONSUME ->
                    view.object(owner) instanceof GroupInfo group
                            ? viewer.and(on(Right.CONSUME, owner, group.spec().stream()))
                            : viewer;
            case GROUPS -> Needs.object(Right.GROUPS, owner).or(Needs.change(owner));
            case MANAGE -> Needs.change(owner);
            default -> Needs.object(Right.CLUSTER_ADMIN, owner);
        };
    }

    /**
     * Returns other needs that give a right on the marks of a purge, or null. Whoever sees an owner
     * must know which of its letters are purged, and whoever may trim its letters may set the
     * marks.
     */
    static @Nullable Needs ofPurges(MetadataView view, Right right, Target target) {
        ObjectRef owner =
                target instanceof Target.Named named && named.kind() == Kind.GROUP
                        ? RedriveMarks.purger(named.namespace(), named.name())
                        : null;
        if (owner == null) {
            return null;
        }
        Needs viewer = Needs.object(Right.VIEW, owner);
        if (right != Right.MANAGE) {
            return right == Right.VIEW ? viewer : null;
        }
        ObjectName letters = null;
        if (view.object(owner) instanceof GroupInfo group) {
            letters = group.spec().deadLetter();
        } else if (view.object(owner) instanceof PipelineInfo pipeline) {
            letters = pipeline.spec().deadLetter();
        }
        return letters == null ? null : viewer.and(on(Right.MANAGE, owner, letters));
    }

    private static Needs on(Right right, ObjectRef owner, ObjectName stream) {
        return Needs.object(right, ObjectRef.stream(owner.qualified().sibling(stream)));
    }
}
