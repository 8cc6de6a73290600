package io.hadron.system.commands;

import static io.hadron.server.fixture.InProcessBroker.until;
import static org.assertj.core.api.Assertions.assertThat;

import io.hadron.cli.CliRun;
import io.hadron.client.Event;
import io.hadron.client.Publisher;
import io.hadron.client.StartAt;
import io.hadron.client.internal.ClientTools;
import io.hadron.server.fixture.InProcessNode;
import io.hadron.worker.Worker;
import io.hadron.worker.WorkerOptions;
import io.hadron.worker.context.Timing;
import java.time.Duration;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Age spares the input of a source until it is read, and no longer. */
@Tag("e2e")
class SourceHoldTest {
    private static final Duration SOON = Duration.ofMillis(100);
    private static final Duration LONG = Duration.ofSeconds(2);

    @AutoClose
    private final InProcessNode node = new InProcessNode("storage.retentionInterval=100ms");

    @Test
    void aPausedConnectorAndAJobWithoutAWorkerGetRecordsBeyondTheirTime() {
        node.apply("Stream", "raw", "retention: {time: 1s}");
        node.apply("Stream", "out", "");
        node.apply(
                "Connector",
                "news",
                "source: changes, output: out, config: {stream: raw, id: sku, revision: rev}");
        node.apply("Job", "count", "run: wordcount, source: stream, config: {stream: raw}");
        ok("connector pause news");
        long offset = publish("{\"sku\":\"lamp\",\"rev\":1}");
        until(() -> isHeldBy("Connector/default/news") && isHeldBy("Job/default/count"));
        var options =
                new WorkerOptions("default", "w1")
                        .timing(new Timing(SOON, SOON, LONG, SOON, LONG, SOON, LONG, LONG))
                        .memoryUse(() -> 0);

        try (var _ = Worker.start(node.client(), options)) {
            until(() -> ok("job describe count").json().path("state").asText().equals("DONE"));
            assertThat(ok("job result count").out()).contains("lamp");
            until(() -> !isHeldBy("Job/default/count"));
            assertThat(first()).isLessThanOrEqualTo(offset);

            ok("connector resume news");
            until(() -> first() > offset);

            until(() -> ok("connector describe news").json().path("records").asInt() == 1);
            assertThat(ok("connector describe news").json().path("parked").asInt()).isZero();
        }
    }

    private boolean isHeldBy(String holder) {
        return ClientTools.of(node.client().admin()).causes().holds("default").stream()
                .anyMatch(hold -> hold.holder().equals(holder));
    }

    private long publish(String value) {
        try (Publisher publisher = node.client().publisher("raw")) {
            return publisher.publish(Event.record("k", value)).offset();
        }
    }

    private long first() {
        return node.client().admin().offsets("raw", StartAt.first()).getFirst().lowMark();
    }

    private CliRun ok(String line) {
        CliRun run = CliRun.at(node.url()).run(line.split(" "));
        assertThat(run.code()).as("%s: %s", line, run.err()).isZero();
        return run;
    }
}
