package io.hadron.worker.report;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.hadron.operations.work.Report;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class ReportsTest {
    private final Activity activity = new Activity("Connector", "inbox", 7, new Scrubber());

    private static Report of(List<Report.Work> work) {
        return new Report("w1", "i", Report.State.ALIVE, Map.of(), 2, 1, 0, work);
    }

    @Test
    void aReportThatIsTooLargeKeepsItsRunningTasks() {
        List<Report.Work> work =
                new ArrayList<>(Collections.nCopies(7_000, activity.report(List.of())));
        work.add(activity.report(List.of(new Report.Running("read", "busy", "", "", 0))));
        assertThat(Reporter.fitted(of(work)).value())
                .hasSizeLessThan(1 << 20)
                .asString(UTF_8)
                .contains("busy");
    }

    @Test
    void countersAreBoundedAndTheirNamesStayText() {
        IntStream.range(0, 40).forEach(i -> activity.count("a\"\n" + i, 1));
        assertThat(MetricsPage.of(of(List.of(activity.report(List.of()))), true))
                .contains(
                        "hadron_worker_events_total{kind=\"Connector\",name=\"inbox\",id=\"7\",event=\"other\"} 8\n",
                        "event=\"a\\\" 0\"} 1\n");
    }
}
