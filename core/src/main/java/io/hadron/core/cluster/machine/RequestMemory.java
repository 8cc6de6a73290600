package io.hadron.core.cluster.machine;

import io.hadron.core.cluster.MetadataOutcome;
import io.hadron.core.cluster.document.AppliedChange;
import io.hadron.core.cluster.document.CompletedRequest;
import io.hadron.core.cluster.state.MetadataEditor;
import io.hadron.core.cluster.state.MetadataState;
import io.hadron.core.cluster.state.StateEntry;
import io.hadron.core.model.FeatureLevel;
import java.util.List;

/** Remembers the request of one command, and forgets the oldest ones. */
final class RequestMemory {
    private final MetadataState state;
    private final MetadataEditor editor;

    RequestMemory(MetadataState state, MetadataEditor editor) {
        this.state = state;
        this.editor = editor;
    }

    void remember(String requestId, long fingerprint, List<AppliedChange> applied, long timeMs) {
        int count = state.requests().size() + 1;
        int changes = state.rememberedChanges() + applied.size();
        CompletedRequest last = state.lastRequest();
        long previous = last == null ? 0 : last.hasChanges() ? last.version() : last.previous();
        boolean dated = state.featureLevel() >= FeatureLevel.ACCESS;
        editor.put(
                new StateEntry.RequestEntry(
                        new CompletedRequest(
                                editor.version(),
                                requestId,
                                fingerprint,
                                applied,
                                dated ? timeMs : 0,
                                dated ? previous : 0)));
        for (CompletedRequest oldest : state.requests()) {
            if (count <= CompletedRequest.MAX_REMEMBERED
                    && changes <= CompletedRequest.MAX_REMEMBERED_CHANGES) {
                break;
            }
            editor.remove(new StateEntry.RequestEntry(oldest));
            count--;
            changes -= oldest.changes().size();
        }
    }

    /** Ends a command that may have changed objects without a change set. */
    MetadataOutcome conclude(List<AppliedChange> changed, long timeMs) {
        if (!changed.isEmpty()) {
            editor.put(editor.counters().withSchemaVersion(editor.version()));
            remember("", 0, changed, timeMs);
        }
        return new MetadataOutcome.ChangeSetApplied(editor.version(), changed, false);
    }
}
