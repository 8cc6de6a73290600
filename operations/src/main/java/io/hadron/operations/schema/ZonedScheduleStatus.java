package io.hadron.operations.schema;

import com.fasterxml.jackson.annotation.JsonUnwrapped;
import io.hadron.client.admin.ObjectInfo;
import io.hadron.core.fields.ScheduleFields;
import io.hadron.ddl.SpecView;
import java.time.DateTimeException;
import java.time.Instant;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.util.List;

/**
 * The state of a schedule, with its next times in its own zone.
 *
 * @param nextLocal the times of {@code next} in ISO 8601, with the offset of the schedule's zone
 */
public record ZonedScheduleStatus(@JsonUnwrapped ScheduleStatus schedule, List<String> nextLocal)
        implements ObjectStatus {
    static ZonedScheduleStatus of(ObjectInfo info, SpecView spec) {
        ScheduleStatus status = ObjectFacts.of(info).schedule();
        String zone = spec.text(ScheduleFields.ZONE);
        return new ZonedScheduleStatus(
                status, status.next().stream().map(time -> local(time, zone)).toList());
    }

    private static String local(Instant time, String zone) {
        try {
            return DateTimeFormatter.ISO_OFFSET_DATE_TIME.format(time.atZone(ZoneId.of(zone)));
        } catch (DateTimeException e) {
            // This JDK is older than the zone, and UTC names the same instant.
            return time.toString();
        }
    }
}
