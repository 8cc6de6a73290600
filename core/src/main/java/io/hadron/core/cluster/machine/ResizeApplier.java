package io.hadron.core.cluster.machine;

import io.hadron.core.cluster.MetadataCommand;
import io.hadron.core.cluster.MetadataEvent;
import io.hadron.core.cluster.MetadataOutcome;
import io.hadron.core.cluster.ResizeStreams;
import io.hadron.core.cluster.document.AppliedChange;
import io.hadron.core.cluster.planner.ReplicaGrowth;
import io.hadron.core.cluster.state.MetadataEditor;
import io.hadron.core.cluster.state.MetadataState;
import io.hadron.core.model.SchemaObject.StreamInfo;
import io.hadron.core.model.StreamSpec;
import java.util.ArrayList;
import java.util.List;

/** Changes the replicas of growing streams. Each stays with the branch that manages it. */
record ResizeApplier(MetadataState state, MetadataEditor editor) {
    MetadataOutcome apply(ResizeStreams command) {
        List<AppliedChange> changed = new ArrayList<>();
        int partitions = 0;
        for (StreamInfo stream : state.streams()) {
            StreamSpec spec = command.applyTo(stream.spec());
            if (partitions < MetadataCommand.STEP && !spec.equals(stream.spec())) {
                StreamInfo next = store(stream, spec, command.timeMs());
                DormancyApplier.wakeFor(editor, next);
                changed.add(AppliedChange.changed(next));
                partitions += spec.partitions();
            }
        }
        return new RequestMemory(state, editor).conclude(changed, command.timeMs());
    }

    /** Marks the stored streams that grow. The state is the one before the level has risen. */
    void markStored(long timeMs) {
        for (StreamInfo stream :
                state.streams().stream().filter(ReplicaGrowth.growing(state)).toList()) {
            var _ =
                    store(
                            stream,
                            stream.spec().withReplicas(stream.spec().replicas(), true),
                            timeMs);
            editor.put(editor.counters().withSchemaVersion(editor.version()));
        }
    }

    private StreamInfo store(StreamInfo stream, StreamSpec spec, long timeMs) {
        StreamInfo next =
                stream.changed(stream.meta().revised(timeMs), spec, editor.featureLevel());
        editor.put(next);
        editor.emit(new MetadataEvent.StreamChanged(next));
        return next;
    }
}
