package io.hadron.core.cluster.machine;

import io.hadron.core.cluster.planner.Target;
import io.hadron.core.cluster.state.MetadataEditor;
import io.hadron.core.model.GroupSpec;
import io.hadron.core.model.Labels;
import io.hadron.core.model.MirrorSpec;
import io.hadron.core.model.ObjectRef;
import io.hadron.core.model.Owned;
import io.hadron.core.model.SchemaObject;
import io.hadron.core.model.SchemaObject.GroupInfo;
import io.hadron.core.model.SchemaObject.StreamInfo;
import io.hadron.core.model.SchemaObject.WorkInfo;
import java.util.Objects;

/** The fields of owned streams and groups that do not follow their owner's spec. */
final class OwnedTargets {
    private OwnedTargets() {}

    /** An owner that is being restored gets mirrors and following groups. */
    static Target created(MetadataEditor editor, WorkInfo owner, ObjectRef ref, Target target) {
        String tag = owner.spec().restore();
        if (tag == null || !Objects.requireNonNull(Owned.part(ref.name())).isRestored()) {
            return target;
        }
        MirrorSpec origin = new MirrorSpec.Restored(tag);
        if (target instanceof Target.StreamTarget stream) {
            return new Target.StreamTarget(Labels.NONE, stream.spec().withMirror(origin));
        }
        GroupSpec group = ((Target.GroupTarget) target).spec();
        StreamInfo input = editor.stream(ref.qualified().sibling(group.stream()));
        return new Target.GroupTarget(
                Labels.NONE,
                group.withMirror(input != null && origin.equals(input.spec().mirror())));
    }

    /** Replicas follow the cluster on their own, and only a promotion ends a mirror. */
    static Target kept(SchemaObject now, Target target) {
        if (now instanceof StreamInfo stream && target instanceof Target.StreamTarget wanted) {
            return new Target.StreamTarget(
                    Labels.NONE,
                    wanted.spec()
                            .withReplicas(stream.spec().replicas())
                            .withMirror(stream.spec().mirror()));
        }
        return now instanceof GroupInfo group && target instanceof Target.GroupTarget wanted
                ? new Target.GroupTarget(
                        Labels.NONE, wanted.spec().withMirror(group.spec().mirror()))
                : target;
    }
}
