package io.hadron.browser;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static com.microsoft.playwright.options.AriaRole.TEXTBOX;
import static org.assertj.core.api.Assertions.assertThat;

import com.microsoft.playwright.Page;
import com.microsoft.playwright.Route;
import io.hadron.client.Event;
import java.io.IOException;
import java.nio.file.Files;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class StreamPagesTest extends OrdersTest {
    @Test
    void aNewcomerCreatesAStreamAndSeesTheFirstMessageArrive() {
        open("/streams?ns=" + space);
        press("Create stream");
        byRole(TEXTBOX, "Name").fill("first");
        page.getByLabel("Partitions").fill("2");
        confirm();
        assertThat(page.getByText("hadron pub " + space + "/first hello")).isVisible();

        node().http("POST", "/streams/" + space + "/first/records", "hello");
        assertThat(tableRows()).containsText("hello");

        chooseTab("Partitions");
        assertThat(tableRows()).hasCount(2);
        chooseTab("Groups");
        assertThat(page.getByText("No groups yet")).isVisible();
        chooseTab("Document");
        assertThat(page.locator("pre")).containsText("partitions: 2");
    }

    @Test
    void theTierShowsItsSizesAndLeavesUnknownOnesOut() {
        answer(
                "/tier\\?",
                """
                [{"stream":"s","partition":0,"first":0,"localFirst":81000000,"tierEnd":82000000,"end":82004711,
                  "tierBytes":3298534883328,"localBytes":10737418240,"pendingBytes":5242880,"problem":""},
                 {"stream":"s","partition":1,"first":0,"tierEnd":7,"tierBytes":2048,
                  "problem":"its leader, node 2, has not answered"}]
                """);
        open("/streams/" + orders);
        chooseTab("Tier");
        assertThat(tableRows()).containsText(new String[] {"TiB", "node 2, has not answered"});
        assertThat(tableRows().last()).not().containsText("0 B");
        assertThat(Look.flaws(page, "stream-tier")).isEmpty();
    }

    @Test
    void theNameOfAPackDoesNotHideItsDamage() {
        answer(
                "/tier\\?",
                """
                [{"stream":"s","partition":0,"first":0,"tierEnd":7,"tierBytes":2048,
                  "problem":"the tier's file c/2/0/7-1-f.pack is missing (offsets 0 to 6)"}]
                """);
        open("/streams/" + orders);
        chooseTab("Tier");
        assertThat(page.getByTitle("c/2/0/7-1-f.pack")).containsText("file … is missing");
    }

    @Test
    void followingResumesWithoutAGapAndSkipsAheadInAFlood() {
        define("Group", "billing", "stream: orders");
        open("/streams/" + orders);
        publish(Event.record("k", "one"));
        assertThat(tableRows()).hasCount(1);
        press("Pause");
        publish(Event.record("k", "two"));
        assertThat(page.getByText("Paused")).isVisible();
        assertThat(tableRows()).hasCount(1);
        press("Follow");
        assertThat(tableRows()).containsText(new String[] {"two", "one"});

        press("Pause");
        publish(300, i -> Event.record("k", "flood " + i));
        // A busy node may send slowly enough to be followed, so the flood comes in one piece.
        String record = node().http("GET", "/streams/" + orders + "/records?last=1", "").strip();
        String event =
                "data: " + record.substring(1, record.length() - 1).replace("\n", "") + "\n\n";
        page.route(
                Pattern.compile("records.*cursor="),
                call -> call.fulfill(new Route.FulfillOptions().setBody(event.repeat(600))),
                new Page.RouteOptions().setTimes(1));
        press("Follow");
        assertThat(tableRows().first()).containsText("flood 299");
        assertThat(page.getByText("50 messages, newest first")).isVisible();
        assertThat(node().client().admin().group(billing).lag()).isEqualTo(302);
    }

    @Test
    void followedPartitionsAreMergedByTimeAndKeepTheirOwnOrder() {
        answer(
                "records.*cursor=",
                """
                data: {"partition":0,"offset":1,"timestamp":10,"value":"first"}

                data: {"partition":0,"offset":2,"timestamp":30,"value":"third"}

                data: {"partition":0,"offset":3,"timestamp":5,"value":"backdated"}

                data: {"partition":1,"offset":1,"timestamp":20,"value":"second"}

                """);
        open("/streams/" + orders);
        assertThat(tableRows())
                .containsText(new String[] {"backdated", "third", "second", "first"});
    }

    @Test
    void aSearchCanBeStoppedAndItsDownloadHasAllMatches() throws IOException {
        publish(2_400, i -> Event.record("k" + i, i % 2 == 0 ? "even" : "odd"));
        Pattern search = Pattern.compile("records.*contains=even");
        page.route(search, _ -> {});
        open("/streams/" + orders + "?contains=even");
        assertThat(page.getByLabel("Searching")).isVisible();
        press("Stop");
        page.unroute(search);

        press("Search further");
        assertThat(tableRows().first()).containsText("k2398");
        press("Search further");
        assertThat(page.getByText("100 matches")).isVisible();

        press("Download");
        List<String> lines = Files.readAllLines(page.waitForDownload(this::confirm).path());
        assertThat(lines)
                .hasSize(1_200)
                .doesNotHaveDuplicates()
                .allMatch(line -> line.contains("\"even\""));
    }

    @Test
    void tenThousandStreamsAreSearchedButNotAllDrawn() {
        String row = "{\"namespace\":\"many\",\"name\":\"s%d\",\"spec\":{\"partitions\":1}}";
        answer(
                "/v1/streams(\\?|$)",
                IntStream.range(0, 10_000)
                        .mapToObj(row::formatted)
                        .collect(Collectors.joining(",", "[", "]")));
        answer("/objects/Stream/many/", "{\"status\":{}}");

        open("/streams");
        assertThat(page.getByText("10,000 streams")).isVisible();
        assertThat(tableRows().count()).isLessThan(100);
        page.getByLabel("Search streams").fill("s9999");
        assertThat(tableRows()).containsText(new String[] {"many/s9999"});
    }

    private void answer(String route, String json) {
        page.route(
                Pattern.compile(route),
                call -> call.fulfill(new Route.FulfillOptions().setBody(json)));
    }
}
