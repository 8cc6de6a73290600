package io.hadron.core.cluster.machine;

import io.hadron.core.cluster.planner.Target;
import io.hadron.core.cluster.state.MetadataEditor;
import io.hadron.core.model.FollowedConnector;
import io.hadron.core.model.GroupSpec;
import io.hadron.core.model.Labels;
import io.hadron.core.model.MirrorSpec;
import io.hadron.core.model.ObjectRef;
import io.hadron.core.model.Owned;
import io.hadron.core.model.SchemaObject;
import io.hadron.core.model.SchemaObject.GroupInfo;
import io.hadron.core.model.SchemaObject.StreamInfo;
import io.hadron.core.model.SchemaObject.WorkInfo;
import io.hadron.core.model.StreamSpec;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** The fields of owned streams and groups that do not follow their owner's spec. */
final class OwnedTargets {
    private OwnedTargets() {}

    /** An owner that follows, or is being restored, gets mirrors and following groups. */
    static Target created(MetadataEditor editor, WorkInfo owner, ObjectRef ref, Target target) {
        MirrorSpec origin = origin(owner, Objects.requireNonNull(Owned.part(ref.name())));
        if (origin == null) {
            return target;
        }
        if (target instanceof Target(_, StreamSpec stream)) {
            return new Target(Labels.NONE, stream.withMirror(origin));
        }
        GroupSpec group = (GroupSpec) target.spec();
        StreamInfo input = editor.stream(ref.qualified().sibling(group.stream()));
        return new Target(
                Labels.NONE,
                group.withMirror(
                        origin instanceof MirrorSpec.Linked
                                || (input != null && origin.equals(input.spec().mirror()))));
    }

    private static @Nullable MirrorSpec origin(WorkInfo owner, Owned part) {
        if (!part.isRestored()) {
            return null;
        }
        FollowedConnector followed = owner.spec().mirror();
        if (followed != null) {
            return new MirrorSpec.Linked(
                    followed.link(),
                    owner.name().sibling(followed.nameOf(owner.ref().name(), part)));
        }
        String tag = owner.spec().restore();
        return tag == null ? null : new MirrorSpec.Restored(tag);
    }

    /** Replicas follow the cluster on their own, and only a promotion ends a mirror. */
    static Target kept(SchemaObject now, Target target) {
        if (now instanceof StreamInfo stream && target instanceof Target(_, StreamSpec wanted)) {
            return new Target(
                    Labels.NONE,
                    wanted.withReplicas(stream.spec().replicas())
                            .withMirror(stream.spec().mirror()));
        }
        return now instanceof GroupInfo group && target instanceof Target(_, GroupSpec wanted)
                ? new Target(Labels.NONE, wanted.withMirror(group.spec().mirror()))
                : target;
    }
}
