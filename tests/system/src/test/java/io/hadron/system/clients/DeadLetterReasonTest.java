package io.hadron.system.clients;

import static org.assertj.core.api.Assertions.assertThat;

import io.hadron.client.Event;
import io.hadron.client.GroupOptions;
import io.hadron.client.HadronClient;
import io.hadron.client.Message;
import io.hadron.client.Publisher;
import io.hadron.client.Reader;
import io.hadron.client.StartAt;
import io.hadron.client.admin.StreamOptions;
import io.hadron.server.fixture.InProcessNode;
import java.io.IOException;
import java.time.Duration;
import org.junit.jupiter.api.Test;

/** A message that has used up its attempts says why. */
class DeadLetterReasonTest {
    @Test
    void theLetterHasTheErrorOfTheLastAttempt() {
        try (InProcessNode node = new InProcessNode()) {
            HadronClient client = node.client();
            client.admin().createStream("in", StreamOptions.defaults());
            client.admin().createStream("dead", StreamOptions.defaults());
            GroupOptions twice =
                    GroupOptions.defaults()
                            .withMaxDeliveries(2)
                            .withBackoff(Duration.ofMillis(1), Duration.ofMillis(1))
                            .withDeadLetter("dead");
            try (Publisher publisher = client.publisher("in");
                    var _ =
                            client.subscription("in")
                                    .group("billing")
                                    .createGroup(twice)
                                    .handle(message -> {
                                        throw new IllegalStateException(
                                                "attempt " + message.attempt(),
                                                new IOException("x".repeat(5000)));
                                    });
                    Reader letters = client.reader("dead").from(StartAt.first()).open()) {
                publisher.publish(Event.record(null, "30 EUR"));
                Message letter = letters.poll(Duration.ofSeconds(30));

                assertThat(letter.header("hadron-dl-cause")).isEqualTo("EXHAUSTED");
                assertThat(letter.header("hadron-dl-reason"))
                        .startsWith(
                                "java.lang.IllegalStateException: attempt 2; caused by java.io.IOException: xxx")
                        .hasSize(1000);
            }
        }
    }
}
