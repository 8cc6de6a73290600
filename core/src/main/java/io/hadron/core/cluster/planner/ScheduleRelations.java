package io.hadron.core.cluster.planner;

import io.hadron.core.model.Kind;
import io.hadron.core.model.ObjectRef;
import io.hadron.core.model.Place;
import io.hadron.core.model.Problem;
import io.hadron.core.model.ProblemCode;
import io.hadron.core.model.ScheduleSpec;
import io.hadron.core.model.SchemaObject.ScheduleInfo;
import io.hadron.core.model.SpecReference;
import io.hadron.core.model.StreamSpec;
import java.util.Collection;
import org.jspecify.annotations.Nullable;

/** Checks the streams of schedules, in the state after the change set. */
record ScheduleRelations(PlannedState after) {
    void check() {
        for (PlannedChange change : after.changes()) {
            if (change.spec() instanceof ScheduleSpec) {
                SpecReference stream = change.references().getFirst();
                if (after.checkExists(change.ref(), stream)) {
                    checkFit(
                            change.ref(),
                            stream.target(),
                            after.place(change.ref(), stream.field()));
                }
            }
        }
        Collection<ScheduleInfo> present = after.before().schedules();
        present.forEach(this::checkKept);
        if (!NamespaceShares.areUsed(after.before())) {
            after.checkLimit(
                    Place.NONE,
                    (long) present.size() + after.added(Kind.SCHEDULE),
                    "schedules",
                    ScheduleSpec.MAX_SCHEDULES,
                    "let pipelines with the same times share a schedule");
        }
    }

    /** The stream holds the schedule's memory of its last event. */
    private void checkKept(ScheduleInfo schedule) {
        PlannedChange own = after.change(schedule.ref());
        PlannedChange stream =
                after.change(ObjectRef.stream(schedule.name().sibling(schedule.spec().stream())));
        if (stream == null || (own != null && own.removes())) {
            return;
        }
        if (stream.removes()) {
            after.refuseRemoval(
                    stream.ref(),
                    stream.place(),
                    schedule.ref() + " needs it",
                    "delete the schedule first, or give it another stream");
        } else if (own == null) {
            checkFit(schedule.ref(), stream.ref(), stream.place());
        }
    }

    private void checkFit(ObjectRef schedule, ObjectRef stream, Place place) {
        String misfit = after.spec(stream) instanceof StreamSpec spec ? misfit(spec) : null;
        if (misfit != null) {
            after.problems()
                    .add(
                            new Problem(
                                    ProblemCode.INVALID_VALUE,
                                    place,
                                    schedule + " cannot write to " + stream + ": " + misfit,
                                    "give the schedule a stream of its own"));
        }
    }

    private static @Nullable String misfit(StreamSpec stream) {
        if (stream.dedupe() != null) {
            return "an OutTable stream would drop events of other schedules with the same time";
        }
        if (stream.retention().compact()) {
            return "key compaction would drop events before they are read";
        }
        return stream.maxRecordSize().compareTo(ScheduleSpec.EVENT_SIZE) < 0
                ? "its events need a maxRecordSize of " + ScheduleSpec.EVENT_SIZE
                : null;
    }
}
