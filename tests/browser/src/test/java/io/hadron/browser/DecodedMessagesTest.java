package io.hadron.browser;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static org.assertj.core.api.Assertions.assertThat;

import com.microsoft.playwright.Locator;
import com.microsoft.playwright.options.AriaRole;
import io.hadron.client.Consumer;
import io.hadron.client.Event;
import io.hadron.client.Publisher;
import io.hadron.server.registry.StubRegistry;
import java.io.IOException;
import java.util.Map;
import org.junit.jupiter.api.Test;

class DecodedMessagesTest extends BrowserTest {
    private static final String RECORDS = "/streams/default/orders/records";

    @Test
    void avroIsShownAndSearchedAsJsonAndPublishedAgainAsBytes() throws IOException {
        try (StubRegistry registry = new StubRegistry();
                ConsoleNode node =
                        ConsoleNode.start(
                                Map.of("HADRON_SCHEMA_REGISTRY_URL", registry.urlWithPassword()))) {
            fill(node);
            open(node, "/streams/default/orders");
            Locator rows = page.locator("main tbody tr");
            assertThat(rows.last()).containsText("{\"city\":\"Oslo\",\"amount\":42}");
            rows.first().getByText("not decoded").click();
            assertThat(page.locator(".drawer")).containsText("The value is not decoded");
            page.keyboard().press("Escape");

            page.getByLabel("Search messages").fill("\"amount\":42");
            assertThat(page.getByText("1 match")).containsText("1 could not be decoded");
            rows.click();
            assertThat(page.locator(".drawer")).containsText("avro, schema 1");
            assertThat(byRole(AriaRole.REGION, "Stored bytes")).containsText("OsloT");
            byRole(AriaRole.BUTTON, "Publish again").click();
            page.locator("dialog [type=submit]").click();
            assertThat(page.locator("dialog")).hasCount(0);
            assertThat(node.http("GET", RECORDS + "?last=1&decode=true&jsonValues=true", ""))
                    .contains("\"amount\":42", "\"format\":\"avro\"");

            // Following brings the copy.
            page.keyboard().press("Escape");
            page.mouse().move(0, 0);
            assertThat(rows).hasCount(2);
            assertThat(rows.first()).containsText("\"amount\":42");
            page.navigate("about:blank");
        }
    }

    private static void fill(ConsoleNode node) {
        node.apply("{kind: Stream, metadata: {name: refused}}");
        node.apply("{kind: Stream, metadata: {name: orders}}");
        node.apply(
                "{kind: Group, metadata: {name: billing}, spec: {stream: orders, deadLetter: refused}}");
        try (Publisher publisher = node.client().publisher("orders");
                Consumer billing = node.client().subscription("orders").group("billing").open()) {
            publisher.publish(Event.record(StubRegistry.order(1, 1), StubRegistry.order(1, 42)));
            publisher.publish(Event.record(null, StubRegistry.order(1, 7)));
            publisher.publish(Event.record(null, StubRegistry.order(9, 42)));
            billing.poll(ConsoleNode.PATIENCE).reject("too much");
        }
        ConsoleNode.until(
                () -> node.http("GET", "/dlq/default/billing?decode=true", "").contains("amount"));
    }
}
