package io.hadron.browser;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static org.assertj.core.api.Assertions.assertThat;

import com.microsoft.playwright.options.AriaRole;
import io.hadron.client.Event;
import io.hadron.client.Publisher;
import io.hadron.launch.LocalPorts;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.junit.jupiter.api.Test;

class KafkaGroupPageTest extends BrowserTest {
    private static final String ID = "billing/<b>eu</b> #1";
    private static final String NAME = "default/kafka:" + ID;

    @Test
    void showsMovesAndDeletesAGroupWithAnyId() throws Exception {
        int port = LocalPorts.free();
        try (ConsoleNode node =
                ConsoleNode.start(
                        Map.of(
                                "HADRON_KAFKA_ENABLED",
                                "true",
                                "HADRON_KAFKA_PORT",
                                Integer.toString(port)))) {
            for (String stream : List.of("orders", "refunds")) {
                node.apply("{kind: Stream, metadata: {name: " + stream + "}}");
                try (Publisher publisher = node.client().publisher(stream)) {
                    publisher.publish(Event.record("k", "v"));
                }
            }
            Map<String, Object> config =
                    Map.of(
                            "bootstrap.servers",
                            "127.0.0.1:" + port,
                            "group.id",
                            ID,
                            "client.id",
                            "till",
                            "group.protocol",
                            "consumer");
            try (var member =
                    new KafkaConsumer<>(
                            config, new StringDeserializer(), new StringDeserializer())) {
                member.subscribe(List.of("orders", "refunds"));
                page.waitForCondition(() ->
                        member.poll(Duration.ofMillis(50)).isEmpty()
                                && member.assignment().size() == 2);
                member.assignment().forEach(member::position);
                member.commitSync();

                open(node, "/groups");
                assertThat(byRole(AriaRole.LINK, NAME)).hasCount(2);
                byRole(AriaRole.LINK, NAME).first().click();
                assertThat(page.locator("main")).containsText("till");
                assertThat(Look.flaws(page, "kafka-group")).isEmpty();
            }
            byRole(AriaRole.BUTTON, "Seek").click();
            byRole(AriaRole.BUTTON, "Start").click();
            page.locator("dialog select").selectOption("orders");
            assertThat(page.locator("dialog .figure-value")).hasText(new String[] {"0", "1"});
            page.locator("dialog [type=submit]").click();
            assertThat(page.locator("main")).containsText("1 message behind, and has no members");

            open(node, "/streams/default/orders?message=0/1&why=true");
            assertThat(page.locator(".drawer")).containsText("committed no offset after");
            byRole(AriaRole.LINK, "kafka:" + ID).click();

            allowStatus(404);
            byRole(AriaRole.BUTTON, "Delete").click();
            page.getByLabel("to confirm").fill(NAME);
            page.locator("dialog [type=submit]").click();
            assertThat(page.locator("main")).containsText("No groups yet");
            page.close();
        }
    }
}
