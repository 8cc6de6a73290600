package io.hadron.browser;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static com.microsoft.playwright.options.AriaRole.BUTTON;
import static com.microsoft.playwright.options.AriaRole.HEADING;
import static com.microsoft.playwright.options.AriaRole.LOG;
import static org.assertj.core.api.Assertions.assertThat;

import com.microsoft.playwright.Route;
import java.util.Map;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

class OverviewTest extends BrowserTest {
    @Test
    void aNewcomerSeesTheFirstMessageArrive() {
        try (ConsoleNode empty = ConsoleNode.start(Map.of())) {
            open(empty, "/");
            assertThat(byRole(HEADING, "Everything is flowing")).isVisible();
            assertThat(byRole(HEADING, "Send your first message")).isVisible();
            assertThat(Look.flaws(page, "welcome")).isEmpty();

            byRole(BUTTON, "Publish “hello”").click();
            assertThat(byRole(HEADING, "Your first message has arrived")).isVisible();
            assertThat(page.getByRole(LOG)).containsText("hello");

            empty.http("POST", "/streams/default/orders/records", "<b>x</b>\u202Egnp\u0007");
            assertThat(page.getByRole(LOG)).containsText("<b>x</b>U+202EgnpU+0007");
            assertThat(Look.flaws(page, "arrived")).isEmpty();
            page.close();
        }
    }

    @Test
    void anOutageShowsOnEveryPage() {
        String findings =
                """
                [{"severity": "critical", "kind": "lost-replicas", "object": "Cluster", "text": "No leader."}]\
                """;
        page.route(
                "**/api/v1/findings",
                route -> route.fulfill(new Route.FulfillOptions().setBody(findings)));
        open("/topics");
        page.getByText("Outage in the cluster").click();
        assertThat(page.locator("h1")).hasText("The cluster has an outage");
    }

    @Test
    void aLostNodeDimsTheFiguresAndSaysSinceWhen() {
        allowError("ERR_INTERNET_DISCONNECTED");
        page.clock().install();
        open("/?ns=default");
        assertThat(page.locator("h1")).hasText(Pattern.compile("flowing|attention"));

        page.context().setOffline(true);
        page.clock().fastForward(2000);
        assertThat(page.locator(".freshness"))
                .hasText(Pattern.compile("No answer from the node since \\d\\d:"));
        assertThat(page.locator(".figures")).hasCSS("opacity", "0.5");
        assertThat(page.locator("h1")).hasText("The cluster cannot be checked");

        page.context().setOffline(false);
        page.clock().fastForward(2000);
        assertThat(page.locator(".freshness")).hasText("Live");
        assertThat(page.locator(".figures")).hasCSS("opacity", "1");
    }
}
