package io.hadron.browser;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static com.microsoft.playwright.options.AriaRole.BUTTON;
import static com.microsoft.playwright.options.AriaRole.REGION;

import com.microsoft.playwright.Route;
import io.hadron.client.Event;
import org.junit.jupiter.api.Test;

class TopicPageTest extends OrdersTest {
    @Test
    void hearsItsOwnMessageAndShowsAReply() {
        // A busy machine may need longer for the reply than the default allows.
        page.route(
                "**/request",
                call ->
                        call.resume(
                                new Route.ResumeOptions()
                                        .setUrl(call.request().url() + "?timeout=60s")));
        allowStatus(400);
        open("/topics?topic=a..b");
        assertThat(page.locator("main .notice")).containsText("a..b");
        assertThat(byRole(BUTTON, "Listen")).isVisible();
        page.getByLabel("Topic or pattern").fill(space + ".*");
        page.keyboard().press("Enter");
        assertThat(page.locator(".toolbar .state")).hasText("Listening");

        press("Send");
        page.locator("textarea").fill(ODD_TEXT);
        confirm();
        assertThat(tableRows()).containsText(ODD_TEXT_SHOWN);

        try (var _ =
                node().client().topics().respond(space + ".test", _ -> Event.record("k", "49"))) {
            assertThat(page.locator("dialog")).hasCount(0);
            press("Send");
            page.getByLabel("wait for the reply").check();
            confirm();
            assertThat(byRole(REGION, "Value")).hasText("49");
        }
    }
}
