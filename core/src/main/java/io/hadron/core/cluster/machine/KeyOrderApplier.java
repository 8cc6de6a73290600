package io.hadron.core.cluster.machine;

import io.hadron.core.cluster.document.AppliedChange;
import io.hadron.core.cluster.document.AppliedChange.ChangeAction;
import io.hadron.core.cluster.document.ChangeSet;
import io.hadron.core.cluster.document.Origin;
import io.hadron.core.cluster.planner.KeyOrderDefault;
import io.hadron.core.cluster.planner.PlannedChange;
import io.hadron.core.cluster.planner.Target;
import io.hadron.core.cluster.state.MetadataEditor;
import io.hadron.core.cluster.state.MetadataState;
import io.hadron.core.model.FeatureLevel;
import io.hadron.core.model.QualifiedName;
import io.hadron.core.model.SchemaObject;
import io.hadron.core.model.SchemaObject.StreamInfo;
import io.hadron.core.model.Spec;
import io.hadron.core.model.StreamSpec;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * Gives stored objects the {@link KeyOrderDefault} that their documents would get now. That is due
 * when the level rises, when a stream becomes compacted, and after a promotion.
 */
final class KeyOrderApplier {
    private final MetadataState state;
    private final MetadataEditor editor;
    private final long timeMs;

    KeyOrderApplier(MetadataEditor editor, long timeMs) {
        this.state = editor.state();
        this.editor = editor;
        this.timeMs = timeMs;
    }

    List<AppliedChange> apply() {
        List<AppliedChange> changed = new ArrayList<>();
        if (state.featureLevel() < FeatureLevel.SAFE_DEFAULTS) {
            return changed;
        }
        for (SchemaObject object : state.objects()) {
            Spec next = KeyOrderDefault.applyTo(object.ref(), object.spec(), this::stream);
            if (!next.equals(object.spec())) {
                changed.add(change(object, next));
            }
        }
        return changed;
    }

    private @Nullable StreamSpec stream(QualifiedName name) {
        StreamInfo stream = state.stream(name);
        return stream == null ? null : stream.spec();
    }

    /** Acts as the deployment that manages the object, so the object stays with its branch. */
    private AppliedChange change(SchemaObject object, Spec next) {
        var options = new ChangeSet.Options(object.meta().managed(), false, new TreeSet<>(), 0);
        ObjectApplier applier = new ObjectApplier(state, editor, options, timeMs);
        AppliedChange applied =
                applier.upsert(
                        new PlannedChange(
                                object.ref(),
                                ChangeAction.CHANGE,
                                List.of(),
                                List.of(),
                                Origin.NONE,
                                new Target(object.meta().labels(), next)));
        applier.finish();
        return applied;
    }
}
