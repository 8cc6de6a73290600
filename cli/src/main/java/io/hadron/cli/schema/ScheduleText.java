package io.hadron.cli.schema;

import io.hadron.core.fields.ScheduleFields;
import io.hadron.ddl.SpecView;
import io.hadron.operations.schema.ScheduleStatus;
import io.hadron.operations.schema.TriggeredEvent;
import io.hadron.operations.schema.ZonedScheduleStatus;
import java.util.Objects;

/** Schedules as text. */
final class ScheduleText {
    private ScheduleText() {}

    static String brief(SpecView spec) {
        return "%s in %s, %s to %s"
                .formatted(
                        spec.text(ScheduleFields.CRON),
                        spec.text(ScheduleFields.ZONE),
                        spec.text(ScheduleFields.TYPE),
                        spec.text(ScheduleFields.STREAM));
    }

    static String triggered(TriggeredEvent event) {
        return "Appended the event %s to %s, at offset %s of partition %s.\n"
                .formatted(event.id(), event.stream(), event.offset(), event.partition());
    }

    static String of(ZonedScheduleStatus zoned) {
        ScheduleStatus status = zoned.schedule();
        StringBuilder out = new StringBuilder("State: ").append(status.state());
        if (status.overdueSince() != null) {
            out.append(" since ").append(status.overdueSince());
        }
        if (status.pausedSince() != null) {
            out.append(status.state().equals("paused") ? "" : ", paused")
                    .append(" since ")
                    .append(status.pausedSince());
        }
        if (!status.problem().isEmpty()) {
            out.append(": ").append(status.problem());
        }
        if (status.lastOffset() != null) {
            out.append(
                    "\nLast event: %s, at offset %s of partition %s"
                            .formatted(
                                    Objects.toString(status.last(), "of an earlier revision"),
                                    status.lastOffset(),
                                    status.partition()));
        }
        if (status.skippedFrom() != null) {
            out.append(
                    "\nSkipped times: %s, from %s on"
                            .formatted(status.skippedText(), status.skippedFrom()));
        }
        out.append(
                status.paused()
                        ? "\nNext times: none until hadron schedule resume\n"
                        : "\nNext times:\n");
        zoned.nextLocal().forEach(time -> out.append("  ").append(time).append('\n'));
        return out.toString();
    }
}
