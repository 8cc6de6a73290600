package io.hadron.system.clients;

import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import io.hadron.client.HadronClient;
import io.hadron.client.admin.ChangeSet;
import io.hadron.server.fixture.InProcessNode;
import org.junit.jupiter.api.Test;
import org.slf4j.LoggerFactory;

/** A Java program that ignores the result of apply still learns of its warnings. */
class ApplyWarningsTest {
    private static final String DOCUMENTS =
            """
            {kind: Stream, metadata: {name: in}}
            ---
            kind: Pipeline
            metadata: {name: risky}
            spec: {input: in, stages: [{name: ship, retry: {maxAttempts: 1, backoff: {from: 2s, to: 9s}}}]}
            ---
            kind: Pipeline
            metadata: {name: sound}
            spec:
              input: in
              stages: [{name: ship}, {name: refund, onFailure: [ship]}]
            """;

    @Test
    void applyLogsItsWarnings() {
        ListAppender<ILoggingEvent> lines = new ListAppender<>();
        try (InProcessNode node = new InProcessNode();
                HadronClient client = HadronClient.builder(node.url()).connect()) {
            Logger logger = (Logger) LoggerFactory.getLogger("io.hadron.client.apply");
            lines.start();
            logger.setLevel(Level.WARN);
            logger.addAppender(lines);
            try {
                client.admin().apply(ChangeSet.of("shop.yaml", DOCUMENTS));
            } finally {
                logger.detachAppender(lines);
                logger.setLevel(null);
            }
        }
        assertThat(lines.list)
                .map(ILoggingEvent::getFormattedMessage)
                .anyMatch(line -> line.startsWith("Pipeline/default/risky: the backoff of"))
                .noneMatch(line -> line.startsWith("Pipeline/default/sound"));
    }
}
