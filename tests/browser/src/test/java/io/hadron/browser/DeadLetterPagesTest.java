package io.hadron.browser;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static com.microsoft.playwright.options.AriaRole.LINK;
import static org.assertj.core.api.Assertions.assertThat;

import com.microsoft.playwright.Locator;
import io.hadron.client.Consumer;
import io.hadron.client.Event;
import io.hadron.client.Message;
import java.util.List;
import java.util.Map;
import java.util.function.IntFunction;
import org.junit.jupiter.api.Test;

class DeadLetterPagesTest extends OrdersTest {
    @Test
    void allMeansAllMatchesAndNotTheListedPage() {
        reject(135, i -> i < 2 ? "" : i < 5 ? "other" : ODD_TEXT);
        open("/dlq?ns=" + space);
        byRole(LINK, billing).click();

        page.locator(".dlq-reason").getByText("No reason given").click();
        press("Redrive all 2 with this reason");
        confirmAndExpect("Sent 2 letters");

        page.locator(".dlq-reason").getByText(ODD_TEXT_SHOWN).click();
        assertThat(page.getByText("100 letters listed")).isVisible();
        assertThat(tableRows().first()).containsText(ODD_TEXT_SHOWN);
        press("Redrive all 130 with this reason");
        confirmAndExpect("Sent 130 letters");
        assertThat(stored().stream().skip(135).map(Message::valueText))
                .hasSize(132)
                .doesNotHaveDuplicates()
                .doesNotContain("order 2", "order 3", "order 4");
        open("/streams/" + orders);
        assertThat(tableRows().first()).containsText("only for Group/billing");
    }

    @Test
    void redrivesOneAndASelectionAndShowsSentAndKeptLetters() {
        reject(4, _ -> "declined");
        define("Stream", "narrow", "maxRecordSize: 2");
        open("/dlq/" + billing);

        tableRows().nth(1).getByText("Redrive").click();
        // Neither a held Enter nor the second half of a double click confirms.
        Locator submit = page.locator("dialog [type=submit]");
        String held = "new KeyboardEvent('keydown', {key: 'Enter', repeat: true, ...usual})";
        for (String event : List.of(held, "new MouseEvent('click', {detail: 2, ...usual})")) {
            Object passed =
                    submit.evaluate(
                            "(button, usual) => button.dispatchEvent(" + event + ")",
                            Map.of("bubbles", true, "cancelable", true));
            assertThat(passed).as(event).isEqualTo(false);
        }
        confirmAndExpect("Sent 1 letter");
        tableRows().nth(0).getByLabel("Select").check();
        tableRows().nth(3).getByLabel("Select").check();
        press("Redrive 2 selected");
        confirmAndExpect("Sent 2 letters");
        press("Redrive all 1");
        page.getByLabel("Send to").fill("narrow");
        confirmAndExpect("Kept 1 letter");
        assertThat(tableRows().locator(".state"))
                .hasText(new String[] {"Sent", "Sent", "Kept", "Sent"});
        assertThat(stored().stream().skip(4).map(Message::valueText))
                .containsExactlyInAnyOrder("order 1", "order 0", "order 3");

        tableRows().nth(2).getByLabel("Select").check();
        press("Purge");
        page.getByLabel("to confirm").fill(billing);
        confirm();
        assertThat(page.getByText("No dead letters.")).isVisible();
        assertThat(page.getByText("1 selected")).hasCount(0);
    }

    private void reject(int count, IntFunction<String> reasons) {
        define("Stream", "letters", "");
        define("Group", "billing", "stream: orders, deadLetter: letters");
        publish(count, i -> Event.record("k", "order " + i));
        try (Consumer member = joinBilling("till")) {
            for (int i = 0; i < count; i++) {
                take(member).reject(reasons.apply(i));
            }
        }
        page.waitForCondition(() -> node().client().admin().group(billing).lag() == 0);
    }

    private void confirmAndExpect(String result) {
        confirm();
        assertThat(page.locator("dialog .notice-title")).containsText(result);
        press("Done");
    }
}
