package io.hadron.core.cluster.machine;

import io.hadron.core.cluster.MetadataCommand.PauseSchedule;
import io.hadron.core.cluster.MetadataEvent;
import io.hadron.core.cluster.MetadataOutcome;
import io.hadron.core.cluster.document.AppliedChange;
import io.hadron.core.cluster.document.AppliedChange.ChangeAction;
import io.hadron.core.cluster.state.MetadataEditor;
import io.hadron.core.cluster.state.MetadataState;
import io.hadron.core.model.Kind;
import io.hadron.core.model.ObjectRef;
import io.hadron.core.model.ProblemCode;
import io.hadron.core.model.SchemaObject.ScheduleInfo;
import java.util.ArrayList;
import java.util.List;

/** Pauses or resumes a schedule. */
final class PauseApplier {
    private PauseApplier() {}

    static MetadataOutcome apply(
            MetadataState state, MetadataEditor editor, PauseSchedule command) {
        ObjectRef ref = ObjectRef.of(Kind.SCHEDULE, command.name());
        if (!(state.object(ref) instanceof ScheduleInfo now)) {
            return AccessEdits.rejected(
                    ProblemCode.UNKNOWN_OBJECT,
                    "there is no " + ref,
                    "list the schedules with: hadron get schedules");
        }
        List<AppliedChange> changes = new ArrayList<>();
        if (now.paused() != command.paused() || now.isHeld()) {
            put(editor, now.withPaused(command.paused(), command.timeMs()));
            changes.add(
                    new AppliedChange(
                            ref, ChangeAction.CHANGE, now.id().value(), now.meta().revision()));
        }
        return new MetadataOutcome.ChangeSetApplied(editor.version(), changes, false);
    }

    static void put(MetadataEditor editor, ScheduleInfo schedule) {
        editor.put(schedule);
        editor.emit(new MetadataEvent.ScheduleChanged(schedule));
    }
}
