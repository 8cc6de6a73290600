package io.hadron.control.schedule;

import static org.assertj.core.api.Assertions.assertThat;

import io.hadron.core.model.Cron;
import io.hadron.core.model.ScheduleSpec;
import io.hadron.core.schedule.Timetable;
import java.util.List;
import org.junit.jupiter.api.Test;

class PastDecisionsTest {
    @Test
    void anOutageIsCountedOnceForEachRevision() {
        Cron cron = new Cron("0-3 0 1 1 0", 0xf, 1, 2, 2, 1);
        Timetable times = new Timetable(List.of(new ScheduleSpec.Period(cron, "UTC", 0)));
        PastDecisions past = new PastDecisions();

        Timetable.Due first = past.due(1, times, 0, 200_000);

        assertThat(first.skipped()).isEqualTo(2);
        assertThat(past.due(1, times, 0, 200_000)).isSameAs(first);
        assertThat(past.due(2, times, 0, 200_000)).isNotSameAs(first);
    }
}
