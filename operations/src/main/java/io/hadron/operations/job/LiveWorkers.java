package io.hadron.operations.job;

import io.hadron.client.Message;
import io.hadron.client.Reader;
import io.hadron.client.StartAt;
import io.hadron.operations.work.Documents;
import io.hadron.operations.work.Report;
import java.time.Duration;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Reads the last report of each worker that lives. */
public final class LiveWorkers {
    private static final Duration SILENCE = Duration.ofSeconds(10);

    private LiveWorkers() {}

    public static List<Report> of(JobStreams streams) {
        Map<String, Report> last = new LinkedHashMap<>();
        try (Reader reader =
                streams.client()
                        .reader(Documents.reports(streams.job().namespace()))
                        .from(StartAt.time(Instant.now().minus(SILENCE)))
                        .open()) {
            for (Message message = streams.next(reader);
                    message != null;
                    message = streams.next(reader)) {
                Report report = Report.decode(message);
                last.put(report.instance(), report);
            }
        }
        return last.values().stream()
                .filter(report -> report.state() != Report.State.STOPPED)
                .toList();
    }
}
