package io.hadron.gateway.route;

import static org.assertj.core.api.Assertions.assertThat;

import io.hadron.gateway.Reply;
import io.hadron.operations.Json;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class BrowserGuardTest {
    private static final Route THING =
            Route.post("/thing", "")
                    .anonymous()
                    .answers(Object.class, _ -> HttpAnswer.json(Json.object()));

    @ParameterizedTest
    @CsvSource({
        ",, 200",
        "same-origin,, 200",
        "none,, 200",
        "same-origin, https://proxy.example, 200",
        "same-site,, 403",
        "cross-site, http://localhost:7480, 403",
        ", http://localhost:7480, 200",
        ", http://localhost:3000, 403",
        ", http://localhost:7480.other.example, 403",
        ", null, 403"
    })
    void onlyTheNodesOwnPagesMayCall(String site, String origin, int status) throws IOException {
        Reply reply =
                new FakeExchange("POST /api/v1/thing")
                        .with("Sec-Fetch-Site", site)
                        .with("Origin", origin)
                        .to(THING);

        assertThat(reply.status()).isEqualTo(status);
        assertThat(reply.header("Access-Control-Allow-Origin")).isEmpty();
        assertThat(reply.header("X-Content-Type-Options")).isEqualTo("nosniff");
        assertThat(reply.header("Cache-Control")).isEqualTo("no-store");
        assertThat(reply.header("Content-Security-Policy")).contains("default-src 'none'");
    }

    @ParameterizedTest
    @CsvSource({
        "open, 192.0.2.1:7480, 200",
        "open, [::1]:7480, 200",
        "open, [::1], 200",
        "open, LocalHost, 200",
        "open, node.example:1, 200",
        "open, proxy.example, 200",
        "open, other.example:7480, 403",
        "open, 127.0.0.1.other.example, 403",
        "open, localhost.other.example, 403",
        "open,, 403",
        "mixed, other.example, 403",
        "required, other.example, 200"
    })
    void aForeignHostNeedsTheModeRequired(String mode, String host, int status) throws IOException {
        var settings =
                Map.of(
                        "HADRON_SECURITY_MODE",
                        mode,
                        "HADRON_LISTEN_ADVERTISED_HOST",
                        "node.example",
                        "HADRON_ADMIN_URL",
                        "https://proxy.example/hadron");
        for (String request : List.of("POST /api/v1/thing", "GET /console/")) {
            assertThat(new FakeExchange(request).with("Host", host).to(settings, THING).status())
                    .isEqualTo(status);
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"GET /console/", "GET /api/v1/callback"})
    void otherSitesMayLinkToTheConsoleAndTheCallback(String request) throws IOException {
        Route callback =
                Route.get("/callback", "")
                        .anonymous()
                        .crossSite()
                        .answers(Object.class, THING.handler()::answer);

        assertThat(
                        new FakeExchange(request)
                                .with("Sec-Fetch-Site", "cross-site")
                                .to(callback)
                                .status())
                .isEqualTo(200);
    }
}
