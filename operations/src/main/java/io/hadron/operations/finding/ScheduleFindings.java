package io.hadron.operations.finding;

import io.hadron.client.admin.ObjectInfo;
import io.hadron.operations.finding.Finding.Kind;
import io.hadron.operations.schema.ObjectFacts;
import io.hadron.operations.schema.ScheduleStatus;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The rules for schedules. */
final class ScheduleFindings {
    private ScheduleFindings() {}

    static List<Finding> of(List<ObjectInfo> schedules) {
        return schedules.stream().flatMap(each -> Stream.ofNullable(of(each))).toList();
    }

    private static @Nullable Finding of(ObjectInfo schedule) {
        ScheduleStatus status = ObjectFacts.of(schedule).schedule();
        String object = schedule.ref().toString();
        String name = schedule.ref().namespace() + "/" + schedule.ref().name();
        String subject = "The schedule " + name;
        String problem = status.problem();
        String describe = "hadron describe " + object;
        if (status.state().equals("paused") && !problem.isEmpty()) {
            return Kind.AWAITS_RESUME
                    .at(object, subject + " is paused: " + problem + ".")
                    .advise(
                            "Resume it, and it appends its newest due time. To keep it paused, run hadron schedule pause.",
                            "hadron schedule resume " + name);
        }
        return switch (status.state()) {
            case "overdue" ->
                    Kind.STUCK_SCHEDULE
                            .at(object, subject + " is overdue: " + problem + ".")
                            .criticalIf(true)
                            .advise(
                                    "Mend the named cause. The schedule then appends its newest due time.",
                                    describe);
            case "ahead" ->
                    Kind.STUCK_SCHEDULE
                            .at(object, subject + " is ahead of the clock: " + problem + ".")
                            .advise(
                                    "Check the clocks of the nodes. To go on at once, delete the schedule and apply it again; it then repeats the times that it appended too early.",
                                    describe);
            case "waiting", "paused", "following" ->
                    status.skippedFrom() != null
                            ? Kind.SKIPPED_TIMES
                                    .at(
                                            object,
                                            "%s has skipped %s of its times, from %s on."
                                                    .formatted(
                                                            subject,
                                                            status.skippedText(),
                                                            status.skippedFrom()))
                                    .advise(
                                            "Publish their events by hand if their work is still needed.",
                                            describe)
                                    .withCount(status.skippedTimes())
                            : null;
            default -> Finding.unchecked(object, subject, problem);
        };
    }
}
