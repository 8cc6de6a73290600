package io.hadron.worker.report;

import io.hadron.client.Event;
import io.hadron.client.HadronClient;
import io.hadron.client.HadronException;
import io.hadron.client.Publisher;
import io.hadron.client.PublisherOptions;
import io.hadron.operations.work.Report;
import io.hadron.operations.worker.Reports;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Publishes the reports of one worker. For one thread. */
public final class Reporter implements AutoCloseable {
    /** Below the record limit of the stream. */
    private static final int MAX_BYTES = 1_000_000;

    /** An older report would show a state that has passed. */
    private static final Duration DELIVERY = Duration.ofSeconds(10);

    private final HadronClient client;
    private final String stream;
    private @Nullable Publisher publisher;

    public Reporter(HadronClient client, String stream) {
        this.client = client;
        this.stream = stream;
    }

    /** Returns when the report is stored. */
    public void publish(Report report) {
        try {
            if (publisher == null) {
                publisher =
                        client.publisher(
                                stream, PublisherOptions.defaults().withDeliveryTimeout(DELIVERY));
            }
            String namespace = stream.substring(0, stream.indexOf('/'));
            long nowMs =
                    Reports.clock(client.admin(), namespace).orElseGet(System::currentTimeMillis);
            publisher.publish(fitted(report).timestamp(nowMs));
        } catch (HadronException e) {
            // A publisher does not outlive a refused token or a deleted stream.
            close();
            throw e instanceof HadronException.NotFound
                    ? HadronException.of(
                            e.fault()
                                    .withAdvice(
                                            "It is made with the first report in a namespace. Check that the namespace exists: hadron get namespaces"),
                            e)
                    : e;
        }
    }

    /**
     * Leaves out work, idle and healthy work first: a worker without reports would count as dead.
     */
    static Event fitted(Report report) {
        Event event = report.event();
        List<Report.Work> work = report.work();
        while (Objects.requireNonNull(event.value()).length > MAX_BYTES && !work.isEmpty()) {
            work =
                    work.stream()
                            .sorted(
                                    Comparator.comparing(
                                                    (Report.Work each) -> each.tasks().isEmpty())
                                            .thenComparing(each -> each.error().isEmpty()))
                            .limit(work.size() * 9L / 10)
                            .toList();
            event =
                    new Report(
                                    report.name(),
                                    report.instance(),
                                    report.state(),
                                    report.labels(),
                                    report.slots(),
                                    report.running(),
                                    report.startedMs(),
                                    work)
                            .event();
        }
        return event;
    }

    @Override
    public void close() {
        Publisher open = publisher;
        publisher = null;
        if (open != null) {
            open.close();
        }
    }
}
