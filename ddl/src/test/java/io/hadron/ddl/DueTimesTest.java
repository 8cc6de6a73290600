package io.hadron.ddl;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.hadron.core.model.Labels;
import io.hadron.core.model.ObjectId;
import io.hadron.core.model.ObjectMeta;
import io.hadron.core.model.QualifiedName;
import io.hadron.core.model.ScheduleSpec;
import io.hadron.core.model.SchemaObject;
import io.hadron.core.model.SchemaObject.ScheduleInfo;
import io.hadron.core.model.StreamSpec;
import io.hadron.core.schedule.Timetable;
import java.time.Instant;
import java.time.LocalDateTime;
import java.time.ZoneId;
import java.util.List;
import java.util.TreeSet;
import java.util.function.IntFunction;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** From the cron text to the instants. */
class DueTimesTest {
    private static final long MINUTE = 60_000;

    private static ScheduleSpec.Period period(String cron, String zone, long sinceMs) {
        return new ScheduleSpec.Period(CronText.parse(cron), zone, sinceMs);
    }

    private static long ms(String time) {
        return Instant.parse(time + ":00Z").toEpochMilli();
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    0 2 * * *        | Europe/Berlin | 2027-03-27T00:00 | 03-27T01:00 03-28T01:00 03-29T00:00
                    30 2 * * *       | Europe/Berlin | 2027-03-27T00:00 | 03-27T01:30 03-28T01:30 03-29T00:30
                    0 2 * * *        | Europe/Berlin | 2027-10-29T12:00 | 10-30T00:00 10-31T00:00 11-01T01:00
                    30 2 * * *       | Europe/Berlin | 2027-10-30T00:00 | 10-30T00:30 10-31T00:30 11-01T01:30
                    0 2,3 * * *      | Europe/Berlin | 2027-03-28T00:00 | 03-28T01:00 03-29T00:00 03-29T01:00
                    * * * * *        | Europe/Berlin | 2027-03-28T00:58 | 03-28T00:59 03-28T01:00 03-28T01:01
                    * * * * *        | Europe/Berlin | 2027-10-31T00:58 | 10-31T00:59 10-31T01:00 10-31T01:01
                    @hourly          | Europe/Berlin | 2027-10-30T23:00 | 10-31T00:00 10-31T01:00 10-31T02:00
                    0 0 L * *        | UTC           | 2028-01-01T00:00 | 01-31T00:00 02-29T00:00 03-31T00:00
                    0 0 31 * *       | UTC           | 2028-01-01T00:00 | 01-31T00:00 03-31T00:00 05-31T00:00
                    0 0 29 2 *       | UTC           | 2097-01-01T00:00 | 02-29T00:00 02-29T00:00 02-29T00:00
                    0 0 13 * fri     | UTC           | 2027-01-01T00:00 | 01-08T00:00 01-13T00:00 01-15T00:00
                    0 0 */2 * fri    | UTC           | 2027-01-01T00:00 | 01-15T00:00 01-29T00:00 02-05T00:00
                    0 0 1 */3 *      | UTC           | 2027-01-01T00:00 | 04-01T00:00 07-01T00:00 10-01T00:00
                    5/30 9 1 JUL *   | Asia/Kolkata  | 2027-01-01T00:00 | 07-01T03:35 07-01T04:05 07-01T03:35
                    """)
    void theNextTimes(String cron, String zone, String created, String expected) {
        assertThat(new Timetable(List.of(period(cron, zone, ms(created)))).next(0, 3))
                .map(time -> Instant.ofEpochMilli(time).toString().substring(5, 16))
                .containsExactly(expected.split(" "));
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "0|0",
                "7|0",
                "sun|0",
                "0-7|0123456",
                "1-7|0123456",
                "5-7|056",
                "SAT-SUN|06",
                "SUN-TUE|012",
                "MON-FRI/2|135",
                "*/2|0246",
                "WED,5-6|356",
                "1,*/3|0136",
                "SUN-SUN/2|0",
                "4-7/3|04",
                "3-3|3"
            })
    void weekdaysAreThoseOfCrontab(String field, String days) {
        assertThat(CronText.parse("0 0 * * " + field).weekdays())
                .isEqualTo(days.chars().map(day -> 1 << (day - '0')).sum());
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "",
                "@reboot",
                "0 0 2 * * *",
                "60 * * * *",
                "0 24 * * *",
                "0 0 0 * *",
                "0 0 1,32 * *",
                "0 0 * 13 *",
                "0 0 * * 8",
                "*/0 * * * *",
                "*/90 * * * *",
                "0 22-2 * * *",
                "0 5,22-2 * * *",
                "0 5,22-2/2 * * *",
                "0 5,20-30/2 * * *",
                "1,70/5 * * * *",
                "1-5/2/3 * * * *",
                "1|2 * * * *",
                "1, * * * *",
                "0 0 ? * *",
                "0 0 * * XYZ",
                "0 0 * * 1-LWX",
                "0 0 XLW * *",
                "0 0 * MON *",
                "۵ * * * *",
                "0 0 30 2 *",
                "0 0 31 4,6 *"
            })
    void aWrongTextIsRefused(String text) {
        assertThatThrownBy(() -> CronText.parse(text)).isInstanceOf(IllegalArgumentException.class);
    }

    /** Changes by half an hour, at midnight, and by a whole day. */
    @ParameterizedTest
    @ValueSource(
            strings = {"Europe/Berlin", "Australia/Lord_Howe", "America/Havana", "Pacific/Apia"})
    void eachLocalTimeIsDueOnce(String zone) {
        TreeSet<Long> expected = new TreeSet<>();
        for (int day = 0; day < 370; day++) {
            for (int minute : new int[] {0, 40, 120, 160, 1_380, 1_420}) {
                expected.add(
                        LocalDateTime.of(2011, 1, 1, 0, 0)
                                        .plusDays(day)
                                        .plusMinutes(minute)
                                        .atZone(ZoneId.of(zone))
                                        .toEpochSecond()
                                * 1_000);
            }
        }
        Timetable times = new Timetable(List.of(period("0,40 0,2,23 * * *", zone, 0)));
        for (long at = expected.first(); at < expected.last(); at += 30 * MINUTE) {
            assertThat(times.next(at)).isEqualTo(expected.higher(at));
            assertThat(times.next(at - 1)).isEqualTo(expected.ceiling(at));
        }
    }

    @Test
    void onlyTheNewestMissedTimeIsDue() {
        Timetable times = new Timetable(List.of(period("* * * * *", "UTC", 10 * MINUTE)));
        assertThat(times.due(0, 11 * MINUTE - 1)).isNull();
        assertThat(times.due(0, 11 * MINUTE))
                .isEqualTo(new Timetable.Due(11 * MINUTE, 11 * MINUTE, 0));
        assertThat(times.due(11 * MINUTE, 15 * MINUTE + 9))
                .isEqualTo(new Timetable.Due(15 * MINUTE, 12 * MINUTE, 3));
        long late = ms("2090-01-01T00:00");
        assertThat(times.due(0, late + 9)).isEqualTo(new Timetable.Due(late, 11 * MINUTE, 1_000));
        assertThat(times.due(15 * MINUTE, 13 * MINUTE)).as("the clock was set back").isNull();
    }

    @Test
    void aChangeNeitherDropsNorAddsAnEarlierTime() {
        Timetable times =
                new Timetable(
                        List.of(
                                period("10,40 * * * *", "UTC", 0),
                                period("20,50 * * * *", "UTC", 30 * MINUTE)));
        assertThat(times.next(0, 3)).containsExactly(10 * MINUTE, 50 * MINUTE, 80 * MINUTE);
    }

    @Test
    void aScheduleKeepsItsLastEightTimings() {
        ObjectMeta meta = ObjectMeta.created(new ObjectId(1), Labels.NONE, null, 0);
        QualifiedName name = QualifiedName.of("n", "s");
        IntFunction<ScheduleSpec> at =
                minute ->
                        new ScheduleSpec(
                                CronText.parse(minute + " * * * *"),
                                "UTC",
                                name.name(),
                                "t",
                                false);
        ScheduleInfo schedule =
                ScheduleInfo.created(
                        meta,
                        name,
                        new SchemaObject.StreamInfo(meta, name, StreamSpec.standard()),
                        at.apply(0));
        for (int i = 1; i <= 9; i++) {
            schedule = schedule.changed(meta.revised(i), at.apply(i));
        }
        assertThat(schedule.changed(meta.revised(20), at.apply(9)).periods())
                .map(ScheduleSpec.Period::sinceMs)
                .containsExactly(2L, 3L, 4L, 5L, 6L, 7L, 8L, 9L);
        assertThat(schedule.changed(meta.revised(3), at.apply(30)).periods())
                .as("after the clock was set back")
                .containsExactly(at.apply(2).since(2), at.apply(30).since(3));
    }

    @Test
    void aStepOfAWholeHourOrDayMeansItsStart() {
        assertThat(CronText.parse("*/60 0-23/24 * */12 *"))
                .usingRecursiveComparison()
                .ignoringFields("text")
                .isEqualTo(CronText.parse("0 0 * 1 *"));
        assertThatThrownBy(() -> CronText.parse("*/90 * * * *")).hasMessageContaining("must fit");
    }
}
