package io.hadron.browser;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static com.microsoft.playwright.options.AriaRole.COMBOBOX;
import static com.microsoft.playwright.options.AriaRole.COMPLEMENTARY;
import static com.microsoft.playwright.options.AriaRole.DIALOG;
import static com.microsoft.playwright.options.AriaRole.LINK;
import static com.microsoft.playwright.options.AriaRole.TABLE;
import static org.assertj.core.api.Assertions.assertThat;

import io.hadron.cli.demo.ShopScene;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/** Walks through the console of the demo's shop. */
class TourTest extends BrowserTest {
    private static final List<String> PAGES =
            List.of(
                    "/?ns=tour",
                    "/find?ns=tour&key=" + ShopScene.PARKED_ORDER,
                    "/streams?ns=tour",
                    "/streams/tour/orders?message=0/1&why=true",
                    "/groups?ns=tour",
                    "/groups/tour/invoicing",
                    "/dlq?ns=tour",
                    "/dlq/tour/invoicing",
                    "/topics",
                    "/pipelines?ns=tour",
                    "/pipelines/tour/fulfil",
                    "/pipelines/tour/fulfil/0/6",
                    "/schedules?ns=tour-idle",
                    "/schedules/tour-idle/nightly",
                    "/connectors?ns=tour",
                    "/connectors/tour-idle/inbox",
                    "/jobs?ns=tour",
                    "/jobs/tour-idle/words",
                    "/workers?ns=tour",
                    "/transactions",
                    "/nodes?node=1",
                    "/links",
                    "/documents?object=Pipeline/tour/fulfil",
                    "/access");

    @AutoClose static ShopScene shop;

    @BeforeAll
    static void openShop() throws Exception {
        shop = ShopScene.start(node().builder(), "tour");
        node().apply(
"""
{kind: Namespace, metadata: {name: tour-idle}}
---
{kind: Stream, metadata: {namespace: tour-idle, name: lines}}
---
{kind: Schedule, metadata: {namespace: tour-idle, name: nightly}, spec: {cron: "0 2 * * *", zone: Asia/Kolkata, stream: lines, type: report.due}}
---
{kind: Connector, metadata: {namespace: tour-idle, name: inbox}, spec: {source: directory, config: {path: in}, output: lines}}
---
{kind: Job, metadata: {namespace: tour-idle, name: words}, spec: {run: wordcount, source: directory, config: {path: in}}}
""");
    }

    @Test
    void everyPageLooksRightInBothThemesAndWidths() {
        List<String> flaws = new ArrayList<>();
        for (String address : PAGES) {
            open(address);
            flaws.addAll(Look.flaws(page, address.split("\\?", 2)[0]));
            assertThat(page.locator("h1")).not().hasText(Pattern.compile("Not found|cannot be"));
        }

        assertThat(flaws).isEmpty();
        String routes = page.request().get(node().base() + "/console/shell/routes.js").text();
        assertThat(Pattern.compile("import\\('\\.\\./pages").matcher(routes).results())
                .as("the console's pages, with those of KafkaGroupPageTest and LinkPagesTest")
                .hasSize(PAGES.size() + 2);
    }

    @Test
    void theCheckOfTheLookFindsPlantedFlaws() {
        open("/streams/../nowhere");
        page.locator("h1")
                .evaluate(
                        "title => Object.assign(title.style, {color: '#888', minWidth: '900px'})");
        page.evaluate(
                """
                () => {
                  const make = (tag, fields) => Object.assign(document.createElement(tag), fields);
                  document.querySelector('h1').after(make('h3', {textContent: 'Deep'}));
                  document.querySelector('.frame').append(make('button', {textContent: 'Go', ariaLabel: 'Stop'}));
                }\
                """);

        assertThat(Look.flaws(page, "planted"))
                .contains(
                        "planted-1440-LIGHT: contrast 3.30: Not found",
                        "planted-800-LIGHT: too wide: main.scroller",
                        "planted-390-DARK: heading skips a level: Deep",
                        "planted-390-DARK: name without its text: Stop",
                        "planted-390-DARK: outside all landmarks: Go")
                .filteredOn(flaw -> flaw.startsWith("planted-1440-DARK"))
                .hasSize(3);
    }

    @Test
    void theOverviewLeadsToTheTroubleOfTheChosenNamespace() {
        open("/");
        byRole(COMBOBOX, "Namespace").selectOption("tour");

        assertThat(page.locator("h1")).containsText("things need attention");
        assertThat(byRole(LINK, "Pipelines, 3 findings")).isVisible();
        byRole(LINK, "Show letters").click();
        assertThat(page).hasURL(Pattern.compile("#/dlq/tour/invoicing\\?ns=tour$"));
    }

    @Test
    void theKeyboardAloneReachesAnObjectAMessageAndAKey() {
        open("/nodes?ns=tour");
        page.locator("main").press("?");
        byRole(DIALOG, "Keyboard shortcuts").press("Escape");

        jumpTo("tour/invoic");
        assertThat(page).hasTitle("tour/invoicing · Groups · Hadron");
        jumpTo("tour/orders/0/1");
        assertThat(page.getByRole(COMPLEMENTARY)).containsText("0/1");
        jumpTo(ShopScene.PARKED_ORDER);
        assertThat(byRole(TABLE, "Messages")).containsText("tour/orders");
        assertThat(byRole(TABLE, "Instances")).containsText("Parked");
        page.keyboard().press("j");
        page.keyboard().press("Enter");
        assertThat(page).hasURL(Pattern.compile("#/pipelines/tour/fulfil/\\d+/\\d+"));
    }

    @Test
    void aScheduleShowsItsNextFiveTimesInItsZoneAndInTheBrowsers() {
        open("/schedules?ns=tour-idle");
        byRole(LINK, "tour-idle/nightly").click();
        var times = byRole(TABLE, "Next times").locator("tbody tr");
        assertThat(times).hasCount(5);
        assertThat(times.last()).containsText(Pattern.compile(" 02:00.* 05:30:00"));
    }

    private void jumpTo(String text) {
        page.keyboard().press("Control+k");
        byRole(COMBOBOX, "Destination").fill(text);
        page.keyboard().press("Enter");
    }
}
