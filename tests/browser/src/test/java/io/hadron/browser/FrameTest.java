package io.hadron.browser;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static com.microsoft.playwright.options.AriaRole.BUTTON;
import static com.microsoft.playwright.options.AriaRole.FIGURE;
import static com.microsoft.playwright.options.AriaRole.TABLE;
import static java.util.stream.Collectors.joining;
import static org.assertj.core.api.Assertions.assertThat;

import com.microsoft.playwright.Locator;
import com.microsoft.playwright.Request;
import com.microsoft.playwright.Response;
import com.microsoft.playwright.Route;
import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.io.InputStream;
import java.net.HttpURLConnection;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** The behaviour that all pages share. */
class FrameTest extends BrowserTest {
    private static final String PREFIX = "/tools/hadron";

    @Test
    void aHiddenPageAsksNothingAndASilentNodeShows() {
        page.clock().install();
        open("/nodes");
        assertThat(byRole(TABLE, "Nodes")).containsText("Node 1");

        setHidden(true);
        page.evaluate(
                "() => { window.asked = 0; window.fetch = () => new Promise(() => asked++); }");
        page.clock().fastForward(3000);
        assertThat(page.evaluate("asked")).isEqualTo(0);

        setHidden(false);
        page.clock().fastForward(2000);
        assertThat(page.locator(".freshness"))
                .hasText(Pattern.compile("Waiting for the node|No answer"));
        page.clock().fastForward(10_000);
        assertThat(page.locator(".freshness")).containsText("No answer");
    }

    @Test
    void aHiddenPageClosesItsEventStreamAndResumesWithoutAGap() {
        node().apply("{kind: Namespace, metadata: {name: hidden}}");
        String records = "/streams/hidden/.feed/records?create=true";
        node().http("POST", records, "before");
        Response events =
                page.waitForResponse(
                        response ->
                                response.headers()
                                        .getOrDefault("content-type", "")
                                        .startsWith("text/event-stream"),
                        () -> open("/streams/hidden/.feed?follow=true"));
        node().http("POST", records, "watched");
        assertThat(byRole(TABLE, "Messages")).containsText("watched");

        List<Request> closed = new ArrayList<>();
        page.onRequestFailed(closed::add);
        setHidden(true);
        page.waitForCondition(() -> closed.contains(events.request()));
        node().http("POST", records, "meanwhile");
        setHidden(false);

        assertThat(page.locator("tbody tr"))
                .containsText(new String[] {"meanwhile", "watched", "before"});
        assertThat(page.locator("tbody tr")).hasCount(3);
    }

    @Test
    void chartsShareTheCrosshairKeepGapsAndFollowTheZone() {
        String series =
                """
                {"time": [3600000, 7200000, 10800000], "series": {"lag": [5, null, 7], "diskBytes": [1, 2, 3]}}\
                """;
        page.route(
                Pattern.compile("/api/v1/series"),
                route -> route.fulfill(new Route.FulfillOptions().setBody(series)));
        page.addInitScript(
                """
                Object.defineProperty(navigator, 'language', {value: 'en-US@posix'});
                window.labels = new Set();
                CanvasRenderingContext2D.prototype.fillText = text => labels.add(text);\
                """);
        open("/nodes?node=1");
        page.waitForFunction("() => labels.has('11:00') && !labels.has('02:00')");

        byRole(FIGURE, "Lag").locator(".u-over").hover();
        assertThat(byRole(FIGURE, "Lag").locator("b")).hasText("–");
        assertThat(byRole(FIGURE, "Disk").locator("b")).hasText("2 B");

        byRole(BUTTON, "UTC").click();
        page.waitForFunction("() => labels.has('02:00')");
    }

    private void setHidden(boolean hidden) {
        page.evaluate(
                """
                value => {
                  Object.defineProperty(document, 'hidden', {value, configurable: true});
                  document.dispatchEvent(new Event('visibilitychange'));
                }\
                """,
                hidden);
    }

    @Test
    void themeAndZoneAreSwitchedAndRemembered() {
        node().apply("{kind: Namespace, metadata: {name: zones}}");
        node().http("POST", "/streams/zones/clock/records?create=true&key=noon", "tick");
        open("/find?ns=zones&key=noon");
        Locator time = page.locator("td time");
        Instant stored = Instant.parse(time.getAttribute("datetime"));
        DateTimeFormatter format = DateTimeFormatter.ofPattern("uuuu-MM-dd HH:mm:ss");
        assertThat(time).hasText(format.format(stored.atOffset(ZoneOffset.ofHours(9))));

        byRole(BUTTON, "UTC").click();
        assertThat(time).hasText(format.format(stored.atOffset(ZoneOffset.UTC)));
        byRole(BUTTON, "Dark theme").click();
        page.reload();

        assertThat(byRole(BUTTON, "UTC")).hasAttribute("aria-pressed", "true");
        assertThat(page.locator("body")).hasCSS("background-color", "rgb(15, 17, 21)");
    }

    @Test
    void aTableOfTenThousandRowsKeepsScrollAndFocusWhenRowsArrive() {
        page.clock().install();
        answerWithNodesFrom(101);
        open("/nodes");
        assertThat(byRole(TABLE, "Nodes")).containsText("Node 101");
        List.of("j", "End", "k", "k", "j").forEach(page.keyboard()::press);
        Locator focused = page.locator("tr:focus");
        assertThat(focused).containsText("Node 9999");
        assertThat(page.locator("thead")).isInViewport();
        assertThat(page.locator("tr").count()).isLessThan(100);
        double before = focused.boundingBox().y;

        answerWithNodesFrom(1);
        page.clock().fastForward(2000);

        assertThat(byRole(TABLE, "Nodes")).hasAttribute("aria-rowcount", "10001");
        assertThat(focused).containsText("Node 9999");
        assertThat(focused.boundingBox().y).isEqualTo(before);
        page.getByTitle("Topics").click();
        assertThat(page.locator("h1")).hasText("Topics");
        page.goBack();
        assertThat(page.getByText("Node 9999")).isInViewport();

        byRole(BUTTON, "Replicas").click();
        assertThat(page).hasURL(Pattern.compile("sort=-Replicas"));
        page.locator("main").evaluate("main => main.scrollTo(0, 0)");
        assertThat(page.locator("tbody tr").first()).containsText("Node 10000");
    }

    private void answerWithNodesFrom(int first) {
        String cluster =
                IntStream.rangeClosed(first, 10_000)
                        .mapToObj(
                                "{\"id\":\"%1$s\",\"replicas\":%1$s,\"state\":\"up\",\"crc\":\"none\"}"
                                        ::formatted)
                        .collect(joining(",", "{\"groups\":{\"troubles\":[]},\"nodes\":[", "]}"));
        page.route(
                "**/api/v1/cluster",
                route -> route.fulfill(new Route.FulfillOptions().setBody(cluster)));
    }

    @Test
    void theConsoleWorksBelowThePrefixOfAProxy() throws IOException {
        HttpServer proxy =
                HttpServer.create(
                        new InetSocketAddress(InetAddress.getLoopbackAddress(), 0),
                        0,
                        PREFIX,
                        FrameTest::forward);
        proxy.start();
        try {
            String base = "http://127.0.0.1:" + proxy.getAddress().getPort() + PREFIX;
            allowOrigin(base);
            page.navigate(base + "/#/nodes");

            assertThat(byRole(TABLE, "Nodes")).containsText("Node 1");
            assertThat(page).hasURL(base + "/console/#/nodes");
            page.close();
        } finally {
            proxy.stop(0);
        }
    }

    private static void forward(HttpExchange exchange) throws IOException {
        URI target =
                URI.create(
                        node().base()
                                + exchange.getRequestURI().toString().substring(PREFIX.length()));
        var upstream = (HttpURLConnection) target.toURL().openConnection();
        upstream.setInstanceFollowRedirects(false);
        upstream.setRequestProperty("Accept", exchange.getRequestHeaders().getFirst("Accept"));
        try (exchange;
                InputStream body = upstream.getInputStream()) {
            for (String name : List.of("Content-Type", "Content-Security-Policy", "Location")) {
                String value = upstream.getHeaderField(name);
                if (value != null) {
                    exchange.getResponseHeaders().add(name, value);
                }
            }
            exchange.sendResponseHeaders(upstream.getResponseCode(), 0);
            body.transferTo(exchange.getResponseBody());
        }
    }
}
