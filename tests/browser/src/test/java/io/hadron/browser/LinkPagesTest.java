package io.hadron.browser;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static com.microsoft.playwright.options.AriaRole.BUTTON;
import static com.microsoft.playwright.options.AriaRole.COMBOBOX;
import static com.microsoft.playwright.options.AriaRole.LINK;
import static com.microsoft.playwright.options.AriaRole.TABLE;
import static java.util.stream.Collectors.joining;
import static org.assertj.core.api.Assertions.assertThat;

import com.microsoft.playwright.Locator;
import com.microsoft.playwright.Route;
import io.hadron.client.Event;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** The secured node mirrors the open one. The link has the name of the namespace. */
class LinkPagesTest extends OrdersTest {
    private final ConsoleNode here = securedNode();

    @BeforeEach
    void link() {
        here.apply(
                "{kind: Link, metadata: {name: %s}, spec: {url: '%s'}}"
                        .formatted(space, node().url()));
    }

    @Test
    void mirrorsAfterAPreviewAndPromotesAfterADryRun() {
        define("Stream", "returns", "");
        define("Group", "billing", "stream: orders");
        publish(3, i -> Event.record("k", "order " + i));
        signIn(here, here.adminToken());
        open(here, "/links?ns=" + space);
        byRole(LINK, space).click();

        press("Mirror streams");
        assertThat(dialog()).containsText("Group/" + billing);
        assertThat(here.http("GET", "/links/" + space + "/status", "")).doesNotContain(orders);
        confirm();
        assertThat(tableRows()).containsText(new String[] {"Copying", "Copying"});

        chooseTab("Following groups");
        assertThat(tableRows()).containsText(billing + "Following");
        byRole(LINK, billing).click();
        assertThat(byRole(BUTTON, "Seek")).isDisabled();
        byRole(LINK, "orders").click();
        assertThat(tableRows()).hasCount(3);
        assertThat(page.locator("main")).containsText("Lag: 0 records");
        assertThat(byRole(BUTTON, "Publish")).isDisabled();
        byRole(LINK, "Open link").click();

        promoteTheOrdersWithoutLoss();
        promoteTheReturnsWithoutTheirSource();

        allowStatus(404);
        chooseTab("Document");
        press("Delete");
        page.getByLabel("to confirm").fill(space);
        confirm();
        assertThat(page).hasTitle("Links · Hadron");
        assertThat(here.http("GET", "/objects?kind=Link", "")).doesNotContain('"' + space + '"');
    }

    private void promoteTheOrdersWithoutLoss() {
        page.getByLabel("Select " + orders).check();
        press("Promote 1");
        assertThat(dialog()).containsText("Promoting 1 mirror loses nothing");
        assertThat(here.client().admin().group(billing).mirror()).isTrue();
        confirm();
        assertThat(dialog()).containsText("Promoted 1 mirror without loss");
        assertThat(here.client().admin().group(billing).mirror()).isFalse();
        press("Done");
    }

    private void promoteTheReturnsWithoutTheirSource() {
        press("Promote all");
        assertThat(dialog()).containsText("Promoting 1 mirror loses nothing");
        node().http("POST", "/delete?allowDataLoss=true&object=Stream/" + space + "/returns", "");
        assertThat(page.locator("main")).containsText("Source gone: 1 mirror");

        // The dry run is outdated, so nobody has accepted this loss.
        allowStatus(409);
        confirm();
        assertThat(dialog()).containsText("The request was refused.");
        assertThat(byRole(TABLE, "May be lost")).containsText("All from offset");
        assertThat(byRole(BUTTON, "Accept the loss and promote")).isDisabled();
        assertThat(Look.flaws(page, "promotion")).isEmpty();

        page.getByLabel("to confirm").fill(space);
        confirm();
        assertThat(dialog()).containsText("Promoted 1 mirror; records or progress may be missing");
        press("Done");
    }

    @Test
    void aViewerFindsTheRefusedPartitionAmongAThousandAndCanChangeNothing() {
        String status =
                IntStream.range(0, 1000).mapToObj(this::row).collect(joining(",", "[", "]"));
        page.route(
                "**/links/*/status",
                route -> route.fulfill(new Route.FulfillOptions().setBody(status)));
        signIn(here, here.client().admin().access().createToken(space, List.of("viewer")).secret());
        open(here, "/links");
        assertThat(byRole(BUTTON, "New link")).isDisabled();
        page.keyboard().press("Control+k");
        byRole(COMBOBOX, "Destination").fill(space);
        page.keyboard().press("Enter");

        assertThat(page.locator("main .notice")).containsText(orders + ": " + ODD_TEXT_SHOWN);
        assertThat(page.locator(".figure-value")).hasText(new String[] {"–", "1m 30s", "2,000"});
        chooseTab("Partitions");
        assertThat(tableRows().first()).containsText("700Refused" + ODD_TEXT_SHOWN);
        assertThat(tableRows().count()).isLessThan(100);
        assertThat(Look.flaws(page, "link")).isEmpty();

        chooseTab("Document");
        for (String action : List.of("Promote all", "Mirror streams", "Edit", "Delete")) {
            assertThat(byRole(BUTTON, action))
                    .hasAttribute("title", "Needs the right cluster: admin.");
        }
    }

    @Test
    void thePreviewOfALinkFromKafkaListsWhatDoesNotCarryOver() {
        here.apply(
                "{kind: Link, metadata: {name: %s}, spec: {url: 'kafka://%s'}}"
                        .formatted(space, node().address()));
        String plan =
                """
                {"applied": false, "changes": [], "problems": [], "warnings": [],
                 "summary": {"create": 0, "change": 0, "replace": 0, "delete": 0, "none": 0},
                 "omissions": [
                  {"kind": "acl", "name": "User:<b>", "reason": "is not copied", "topics": []},
                  {"kind": "config", "name": "flush.ms=1", "reason": "has no effect", "topics": ["a", "b"]}]}
                """;
        page.route(
                "**/links/*/mirror?*",
                route -> route.fulfill(new Route.FulfillOptions().setBody(plan)));
        signIn(here, here.adminToken());
        open(here, "/links/" + space);

        press("Mirror streams");
        assertThat(page.getByLabel("Topics of the source")).hasValue("*");
        assertThat(page.locator(".omissions li"))
                .containsText(new String[] {"acl User:<b>", "has no effect (a, b)"});
        assertThat(dialog()).not().containsText("pipelines");
        assertThat(Look.flaws(page, "omissions")).isEmpty();
    }

    private String row(int partition) {
        String state =
                partition == 700
                        ? "'state':'refused','lagRecords':null,'lagSeconds':90,'problem':'"
                                + ODD_TEXT.replace("\u0007", "\\u0007")
                                + "'"
                        : "'state':'copying','lagRecords':5,'lagSeconds':0.2,'problem':null";
        return "{'stream':'%s','source':'%s','partition':%d,'end':9,'lostOffsets':2,%s}"
                .formatted(orders, orders, partition, state)
                .replace('\'', '"');
    }

    private Locator dialog() {
        return page.locator("dialog");
    }
}
