package io.hadron.system.durable;

import io.hadron.client.internal.ClientTools;
import io.hadron.client.internal.progress.ProgressRow;
import io.hadron.proto.wire.ProgressDetails;
import io.hadron.proto.wire.SchedulePeriod;
import io.hadron.proto.wire.ScheduleState;
import java.time.ZoneOffset;
import java.time.ZonedDateTime;
import java.util.Base64;
import java.util.List;

/**
 * Creates yearly schedules that are three years old, by the steps of a restore. A new schedule
 * would make the test wait a minute, and then go on writing.
 */
final class OldSchedules {
    private OldSchedules() {}

    /** Creates the user's stream too. Each schedule has missed three times. */
    static void create(User user, String running, String paused) {
        ZonedDateTime now = ZonedDateTime.now(ZoneOffset.UTC);
        int month = now.plusMonths(6).getMonthValue();
        SchedulePeriod times =
                SchedulePeriod.newBuilder()
                        .setCron("0 0 1 " + month + " *")
                        .setMinutes(1)
                        .setHours(1)
                        .setDays(1 << 1)
                        .setMonths(1L << month)
                        .setWeekdays((1 << 7) - 1)
                        .setZone("UTC")
                        .setSinceMs(now.minusYears(3).toInstant().toEpochMilli())
                        .build();
        SchedulePeriod pause =
                times.toBuilder()
                        .setPaused(true)
                        .setSinceMs(now.minusDays(1).toInstant().toEpochMilli())
                        .build();
        user.apply("Stream", "$", "mirror: {restore: old}");
        ClientTools.of(user.admin())
                .progress()
                .install(
                        user.name,
                        List.of(
                                schedule(user, running, times),
                                schedule(user, paused, times, pause)));
        ClientTools.of(user.admin())
                .promotions()
                .promote(List.of(user.admin().get("Stream", "default", user.name).getFirst().id()));
        user.admin().schedules().resume(user.own(running));
    }

    private static ProgressRow schedule(User user, String name, SchedulePeriod... periods) {
        user.apply("Schedule", name, "stream: $, cron: '" + periods[0].getCron() + "'");
        ProgressDetails details =
                ProgressDetails.newBuilder()
                        .setSchedule(
                                ScheduleState.newBuilder()
                                        .setPartitions(1)
                                        .addAllPeriods(List.of(periods)))
                        .build();
        return ProgressRow.of(
                0,
                ProgressRow.Owner.SCHEDULE,
                user.own(name),
                0,
                new long[0],
                Base64.getEncoder().encodeToString(details.toByteArray()));
    }
}
