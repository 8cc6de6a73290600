package io.hadron.bench.compare;

import io.hadron.client.Event;
import io.hadron.client.Publisher;
import io.hadron.client.ReceiptCallback;
import java.io.IOException;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/** Measures the sink {@code webhook}, with and without a rate limit. */
final class WorkerCalls {
    private final WorkerRun run;

    WorkerCalls(WorkerRun run) {
        this.run = run;
    }

    private void start(CallCounter counter, int records, String limit, int warmSeconds) {
        run.apply("Stream", "events", "partitions: 1");
        try (Publisher publisher = run.client().publisher(run.namespace() + "/events")) {
            ReceiptCallback receipts =
                    ReceiptCallback.of(
                            "events", _ -> {}, error -> run.findings().problem(error.toString()));
            Event record = Event.record(null, "x".repeat(100));
            for (int i = 0; i < records; i++) {
                publisher.publish(record, receipts);
            }
            publisher.flush();
        }
        run.apply("Account", "counter", "endpoint: '" + counter.url() + "'" + limit);
        run.apply("Connector", "hook", "sink: webhook, input: events, account: counter");
        calls(counter, warmSeconds);
    }

    private static List<Long> calls(CallCounter counter, int seconds) {
        counter.take();
        Pause.ms(seconds * 1_000L);
        return counter.take();
    }

    void unlimited() throws IOException {
        try (CallCounter counter = new CallCounter();
                Child worker = run.worker("w", 2)) {
            start(counter, 2_000_000, "", 25);
            run.findings()
                    .add(
                            "webhook calls a second",
                            Stream.generate(() -> calls(counter, 3).size() / 3.0)
                                    .limit(run.rounds())
                                    .toList(),
                            new Bar.ValueAtLeast(5_000));
        }
    }

    void limited() throws IOException {
        try (CallCounter counter = new CallCounter();
                Child first = run.worker("w1", 2);
                Child second = run.worker("w2", 2);
                Child third = run.worker("w3", 2)) {
            start(counter, 20_000, ", rate: 200", 6);
            List<Long> times = calls(counter, 15);
            run.findings()
                    .add(
                            "rate 200, three workers: mean",
                            List.of(times.size() / 15.0),
                            new Bar.ValueAtLeast(180));
            run.findings()
                    .add(
                            "rate 200, three workers: busiest second",
                            List.of((double) busiestSecond(times)),
                            new Bar.ValueAtMost(220));
        }
    }

    /** The second may begin at any call. */
    private static int busiestSecond(List<Long> times) {
        int most = 0;
        for (int first = 0, last = 0; last < times.size(); last++) {
            while (times.get(last) - times.get(first) >= TimeUnit.SECONDS.toNanos(1)) {
                first++;
            }
            most = Math.max(most, last - first + 1);
        }
        return most;
    }
}
