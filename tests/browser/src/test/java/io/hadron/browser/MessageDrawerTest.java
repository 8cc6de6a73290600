package io.hadron.browser;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static com.microsoft.playwright.options.AriaRole.LINK;
import static com.microsoft.playwright.options.AriaRole.REGION;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.microsoft.playwright.Locator;
import io.hadron.client.Consumer;
import io.hadron.client.Event;
import io.hadron.client.Message;
import io.hadron.client.Transaction;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

class MessageDrawerTest extends OrdersTest {
    @Test
    void aLargeNumberKeepsItsDigitsWhenShownSearchedAndPublishedAgain() {
        String json = "{\"a\": {\"id\":9007199254740993},\r\n\"b\":[1.10,{}],\"b\":\"\\\",\"}";
        publish(Event.record("exact", json));
        publish(Event.record("rounded", "{\"a\":{\"id\":9007199254740992}}"));
        open("/streams/" + orders);

        page.getByLabel("Search messages").fill("9007199254740993");
        assertThat(page.getByText("1 match")).isVisible();
        page.getByLabel("Add a JSON field").selectOption("a.id");
        assertThat(tableRows().locator("td").nth(3)).hasText("9007199254740993");
        tableRows().click();
        assertThat(value().textContent())
                .isEqualTo(
                        """
                        {
                          "a": {
                            "id": 9007199254740993
                          },
                          "b": [
                            1.10,
                            {}
                          ],
                          "b": "\\","
                        }\
                        """);

        press("Publish again");
        page.locator("dialog").getByLabel("Key").fill("edited");
        page.locator("textarea").press("Control+End");
        page.keyboard().press("Enter");
        Message copy = publishedCopy();
        assertThat(copy.valueText()).isEqualTo(json + "\r\n");
        assertThat(copy.key()).asString(UTF_8).isEqualTo("edited");
    }

    @Test
    void publishAgainKeepsEveryByte() {
        byte[] binary = {(byte) 0xff, 0, 13, 10};
        List<Event> events =
                List.of(
                        Event.record(binary, binary)
                                .header("a", "1")
                                .header("__proto__", binary)
                                .header("a", (String) null),
                        Event.record("", null).header("b", "").header("7", "after b"),
                        Event.record(" a+b\n", "\uFEFFtext\r\n")
                                .header("c", " x=y,%41 ")
                                .header("c", "2"));
        for (Event event : events) {
            String place = publish(event);
            open("/streams/" + orders + "?message=" + place);
            assertThat(sideDrawer()).containsText("Message " + place);
            press("Publish again");
            Message copy = publishedCopy();
            assertThat(copy.key()).isEqualTo(event.key());
            assertThat(copy.value()).isEqualTo(event.value());
            assertThat(copy.headers()).usingRecursiveComparison().isEqualTo(event.headers());
        }
        assertThat(stored()).hasSize(2 * events.size());
    }

    @Test
    void publishAgainGivesTheCopyItsOwnId() {
        String place = publish(Event.record("k", "v").header("ce_id", "order-1"));
        open("/streams/" + orders + "?message=" + place);
        assertThat(sideDrawer()).containsText("Message " + place);
        press("Publish again");
        assertThat(publishedCopy().id()).isNotBlank().isNotEqualTo("order-1");
    }

    @Test
    void markupAndHiddenCharactersStayText() {
        String place = publish(Event.record(ODD_TEXT, ODD_TEXT).header(ODD_TEXT, ODD_TEXT));
        open("/streams/" + orders + "?message=" + place);

        assertThat(tableRows().getByText(ODD_TEXT_SHOWN)).hasCount(2);
        assertThat(sideDrawer().getByText(ODD_TEXT_SHOWN)).hasCount(4);
        press("Hex");
        assertThat(value()).containsText("000000 3c 69 6d 67");
        var file = page.waitForDownload(() -> press("Download the value"));
        assertThat(file.suggestedFilename()).endsWith(".txt");
        assertThat(file.path()).hasBinaryContent(ODD_TEXT.getBytes(UTF_8));
    }

    @Test
    void aValueOfEightMebibytesIsShownInPartsAndPublishedWhole() {
        String json = "[" + "\"0123456789abc\",".repeat(524_000) + "\"the end\"]";
        publish(Event.record("large", json));
        // One read at a time: large ones compete for the node's budget. The drawer asks again.
        allowStatus(429);
        open("/streams/" + orders + "?follow=false");
        tableRows().click();

        press("JSON");
        press("Last part");
        assertThat(value()).containsText("the end");
        assertThat(page.locator("body").textContent().length()).isLessThan(50_000);
        press("Publish again");
        assertThat(json.equals(publishedCopy().valueText())).isTrue();
    }

    @Test
    void theExplanationLeadsToTheBlockingMessageItsTransactionAndItsInstance() {
        define("Group", "billing", "stream: orders, ordering: key");
        define("Group", "audit", "stream: orders");
        define("Pipeline", "fulfil", "input: orders, stages: [{name: ship}]");
        List<String> places = publish(2, i -> Event.record("c7", "order " + i));
        try (Consumer member = joinBilling("till");
                Transaction transaction = node().client().begin(Duration.ofMinutes(10))) {
            transaction.ack(take(member));
            long undecided = transaction.publish(orders, Event.record("c8", "open")).offset();
            open("/streams/" + orders + "?why=true&message=0/" + undecided);
            assertThat(byRole(LINK, "Open the transaction " + transaction.id())).hasCount(2);

            open("/streams/" + orders + "?message=" + places.getLast());
            press("Why is this not delivered?");
            assertThat(sideDrawer()).containsText("The group has no members");
            byRole(LINK, "Open the blocking message " + places.getFirst()).click();
            assertThat(value()).hasText("order 0");
            assertThat(byRole(LINK, "Open the instance"))
                    .hasAttribute("href", "#/pipelines/" + space + "/fulfil/" + places.getFirst());
        }
    }

    @Test
    void aViewerGetsTheExplanationButNoContents() {
        ConsoleNode secured = securedNode();
        secured.apply(
                """
                {kind: Stream, metadata: {name: salaries}}
                ---
                {kind: Group, metadata: {name: payroll}, spec: {stream: salaries}}
                """);
        secured.http("POST", "/streams/default/salaries/records", "private");
        signIn(
                secured,
                secured.client().admin().access().createToken("clerk", List.of("viewer")).secret());
        open(secured, "/streams/default/salaries?message=0/1&why=true");

        assertThat(sideDrawer()).containsText("Not reached yet");
        assertThat(sideDrawer()).containsText("Needs the right consume on default/salaries");
        assertThat(sideDrawer().getByTitle("Needs the right publish")).isDisabled();
    }

    private Locator value() {
        return byRole(REGION, "Value");
    }

    private Message publishedCopy() {
        confirm();
        assertThat(page.locator("dialog")).hasCount(0);
        return stored().getLast();
    }
}
