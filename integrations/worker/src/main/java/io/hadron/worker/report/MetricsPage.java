package io.hadron.worker.report;

import static io.hadron.core.text.PrometheusText.label;

import io.hadron.core.text.PrometheusText;
import io.hadron.operations.work.Report;
import java.util.function.Function;

/** A report in the text format of Prometheus. */
public final class MetricsPage {
    private final PrometheusText text = new PrometheusText("hadron_worker_");
    private final Report report;

    private MetricsPage(Report report) {
        this.report = report;
    }

    public static String of(Report report, boolean ready) {
        MetricsPage page = new MetricsPage(report);
        page.text.metric("ready").series(ready ? 1 : 0);
        page.text.metric("low_memory").series(report.state() == Report.State.LOW_MEMORY ? 1 : 0);
        page.text.metric("slots").series(report.slots());
        page.text.metric("slots_used").series(report.running());
        page.each("tasks", work -> work.tasks().size());
        page.each("failing", work -> work.health() == Report.Health.RUNNING ? 0 : 1);
        page.each("records_total", Report.Work::records);
        page.each("throttled_seconds_total", work -> work.throttledMs() / 1000.0);
        page.measured("lag_records", Report.Unread::records);
        page.measured("lag_seconds", unread -> unread.waitedMs() / 1000.0);
        page.text.metric("events_total");
        for (Report.Work work : report.work()) {
            work.counters()
                    .forEach((event, count) ->
                            page.text.series(count, labels(work), label("event", event)));
        }
        return page.text.toString();
    }

    private void each(String name, Function<Report.Work, Number> value) {
        text.metric(name);
        report.work().forEach(work -> text.series(value.apply(work), labels(work)));
    }

    /** An unknown figure has no series, since a zero would silence alerts. */
    private void measured(String name, Function<Report.Unread, Number> value) {
        text.metric(name);
        for (Report.Work work : report.work()) {
            Report.Unread unread = work.unread();
            if (unread != null
                    && unread.error().isEmpty()
                    && value.apply(unread).doubleValue() >= 0) {
                text.series(value.apply(unread), labels(work));
            }
        }
    }

    /** The id keeps a document apart from a deleted one of its name that still drains. */
    private static String labels(Report.Work work) {
        return String.join(
                ",",
                label("kind", work.kind()),
                label("name", work.name()),
                label("id", work.id()));
    }
}
