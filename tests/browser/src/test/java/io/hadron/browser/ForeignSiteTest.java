package io.hadron.browser;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static org.assertj.core.api.Assertions.assertThat;

import com.microsoft.playwright.Frame;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** A page of another origin cannot use an open node through its visitor's browser. */
class ForeignSiteTest extends BrowserTest {
    private static final String RECORDS = "/streams/foreign/orders/records";

    /** Ends when each attempt has its answer, and names those that could read it. */
    private static final String ATTEMPTS =
            """
            async ([records, home]) => {
              const read = `${records}?from=first`;
              const add = (tag, fields) => new Promise((done) => document.body.append(
                Object.assign(document.createElement(tag), fields, { onload: done, onerror: done })));
              const passes = (options) => fetch(options ? records : read, options).then(() => true, () => false);
              await passes({ method: 'POST', mode: 'no-cors', body: 'written' });
              await add('iframe', { src: home });
              await add('iframe', { src: read });
              const events = new EventSource(read);
              const results = {
                events: await new Promise((done) => {
                  events.onopen = () => done(true);
                  events.onerror = () => done(false);
                }),
                get: await passes(),
                post: await passes({ method: 'POST', body: 'written' }),
                script: (await add('script', { src: read })).type === 'load',
              };
              events.close();
              return Object.keys(results).filter((name) => results[name]);
            }\
            """;

    private final HttpServer site;

    ForeignSiteTest() throws IOException {
        site =
                HttpServer.create(
                        new InetSocketAddress(InetAddress.getLoopbackAddress(), 0),
                        0,
                        "/",
                        exchange -> {
                            try (exchange) {
                                exchange.getResponseHeaders().set("Content-Type", "text/html");
                                exchange.sendResponseHeaders(200, -1);
                            }
                        });
        site.start();
    }

    @AfterEach
    void stopSite() {
        site.stop(0);
    }

    @Test
    void itNeitherReadsNorWritesNorFrames() {
        node().apply("{kind: Namespace, metadata: {name: foreign}}");
        node().http("POST", RECORDS + "?create=true", "private");
        String records = node().base() + "/api/v1" + RECORDS;
        allowOrigin(node().base());
        allowError(""); // the browser logs each refusal

        // Browsers call the first one the same site, since only the port differs.
        for (String host : List.of("127.0.0.1", "localhost")) {
            String origin = "http://" + host + ":" + site.getAddress().getPort();
            allowOrigin(origin);
            page.navigate(origin);
            assertThat(page.evaluate(ATTEMPTS, List.of(records, node().base() + "/console/")))
                    .isEqualTo(List.of());
            assertThat(page.mainFrame().childFrames())
                    .hasSize(2)
                    .map(Frame::url)
                    .noneMatch(url -> url.startsWith(node().base()));

            page.setContent(
                    "<form method=post action='"
                            + records
                            + "'><button name=written>Send</button></form>");
            page.locator("button").click();
            assertThat(page.locator("body")).containsText("a page of another site");
        }
        assertThat(node().http("GET", RECORDS + "?from=first", ""))
                .contains("private")
                .doesNotContain("written");
    }
}
