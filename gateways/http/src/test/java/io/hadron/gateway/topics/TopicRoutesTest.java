package io.hadron.gateway.topics;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.hadron.client.Event;
import io.hadron.client.Subscription;
import io.hadron.client.TopicMessage;
import io.hadron.client.Topics;
import io.hadron.gateway.Http;
import io.hadron.gateway.TestNode;
import io.hadron.gateway.records.ReadBuffers;
import io.hadron.server.gateway.MemoryBudget;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(120)
class TopicRoutesTest {
    private final TestNode node = TestNode.open();
    private final Http http = node.http();

    @Test
    void aListenerGetsTheMessagesOfItsPattern() {
        try (Http.Events events = http.events("/topics/news.%3E?count=1&queue=q")) {
            http.post("/topics/other", "no").ok();
            http.post("/topics/news.eu?key=k&header=a=b&type=t", new byte[] {-1}).ok();
            JsonNode message = events.nextData().json();
            assertThat(
                            Stream.of("/topic", "/key", "/value", "/headers/a", "/headers/ce_type")
                                    .map(path -> message.at(path).asText()))
                    .containsExactly("news.eu", "k", "/w==", "b", "t");
            assertThat(events.ended()).isTrue();
        }
        http.post("/topics/news.*", "x").error(400);
        http.post("/topics/news.eu", new byte[600 << 10]).error(413);
        TestNode secured = TestNode.secured();
        secured.http(secured.token("viewer")).post("/topics/news.eu", "x").error(403);
    }

    @Test
    void aRequestGetsItsReply() {
        assertThat(http.post("/topics/echo/request", "7").json().at("/error/code").asText())
                .isEqualTo("NO_RESPONDER");
        try (Subscription _ =
                node.client()
                        .topics()
                        .respond("echo", asked -> Event.record(null, asked.valueText() + "!"))) {
            assertThat(http.post("/topics/echo/request", "7").ok().path("value").asText())
                    .isEqualTo("7!");
        }
    }

    @Test
    void aListenerWithoutMemoryLearnsOfItsLoss() throws InterruptedException {
        MemoryBudget budget = new MemoryBudget(4_096);
        BlockingQueue<TopicMessage> got = new LinkedBlockingQueue<>();
        Topics topics = node.client().topics();
        try (Subscription _ = topics.subscribe("tight", null, new ReadBuffers(budget), got::add)) {
            topics.send("tight", Event.record(null, new byte[8_192]));
            topics.send("tight", Event.record(null, "small"));
            assertThat(got.take())
                    .returns("small", TopicMessage::valueText)
                    .returns(1L, TopicMessage::dropped);
        }
        TestNode.until(() -> budget.used() == 0);
    }
}
