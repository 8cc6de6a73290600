package io.hadron.system.clients;

import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import io.hadron.client.GroupOptions;
import io.hadron.client.Outcome;
import io.hadron.client.admin.ChangeSet;
import io.hadron.client.admin.StreamOptions;
import io.hadron.client.internal.cluster.Reports;
import io.hadron.server.fixture.InProcessNode;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.slf4j.LoggerFactory;

/** Checks the log of a Java program that has no error listener. */
class ClientLogTest {
    private final ListAppender<ILoggingEvent> lines = new ListAppender<>();
    private final Logger logger = (Logger) LoggerFactory.getLogger("io.hadron.client");

    @BeforeEach
    void listen() {
        lines.start();
        logger.setLevel(Level.WARN);
        logger.addAppender(lines);
    }

    @AfterEach
    void stopListening() {
        logger.detachAppender(lines);
        logger.setLevel(null);
    }

    private List<ILoggingEvent> about(String subject) {
        synchronized (lines) {
            return lines.list.stream()
                    .filter(line -> line.getFormattedMessage().contains(subject))
                    .toList();
        }
    }

    private static RuntimeException thrownAt(int line, String message) {
        RuntimeException error = new IllegalStateException(message);
        error.setStackTrace(
                new StackTraceElement[] {
                    new StackTraceElement("shop.Billing", "charge", "Billing.java", line)
                });
        return error;
    }

    @Test
    void theFirstFailureOfEachPlaceHasItsStackTrace() {
        Reports reports = new Reports(null);

        reports.report("traced", thrownAt(7, "order 1"));
        reports.report("traced", thrownAt(7, "order 2"));
        reports.report("traced", thrownAt(8, "order 3"));

        assertThat(about("traced"))
                .map(line -> line.getThrowableProxy() != null)
                .containsExactly(true, false, true);
    }

    @Test
    void optionsThatAnExistingGroupLacksAreNamed() {
        GroupOptions first =
                GroupOptions.defaults()
                        .withMaxDeliveries(3)
                        .withBackoff(Duration.ofMillis(1500), Duration.ofSeconds(90));
        try (InProcessNode node = new InProcessNode()) {
            node.client().admin().createStream("dead", StreamOptions.defaults());
            node.client()
                    .admin()
                    .apply(ChangeSet.of("shop.yaml", "{kind: Stream, metadata: {name: in}}"));
            for (GroupOptions options :
                    List.of(
                            first,
                            first,
                            GroupOptions.defaults(),
                            first.withMaxDeliveries(4).withDeadLetter("dead"))) {
                node.client()
                        .subscription("in")
                        .group("older")
                        .createGroup(options)
                        .handle(_ -> Outcome.ack())
                        .close();
            }

            assertThat(about("default/older"))
                    .map(ILoggingEvent::getFormattedMessage)
                    .satisfiesExactly(
                            line ->
                                    assertThat(line)
                                            .contains(
                                                    "maxDeliveries 4 has no effect; the group has 3"),
                            line ->
                                    assertThat(line)
                                            .contains(
                                                    "deadLetter dead has no effect; the group has none"));
        }
    }
}
