package io.hadron.gateway.route;

import static org.assertj.core.api.Assertions.assertThat;

import io.hadron.gateway.caller.Cookie;
import java.net.URI;
import java.time.Duration;
import org.junit.jupiter.api.Test;

class CookieTest {
    private final Cookie cookie =
            new Cookie(
                    "c", "Strict", Duration.ofHours(1), URI.create("https://tools.example/hadron"));
    private final FakeExchange login = new FakeExchange("POST /api/v1/session");

    @Test
    void behindAProxyItKeepsToThePrefixAndToTls() {
        login.with("Host", "tools.example");
        assertThat(cookie.set(login, "v")).contains("; Path=/hadron/;").endsWith("; Secure");
        assertThat(cookie.clear(login)).contains("; Path=/hadron/;");
    }

    @Test
    void theNodesOwnAddressWorksToo() {
        assertThat(cookie.set(login.with("Origin", "http://localhost:7480"), "v"))
                .contains("; Path=/;")
                .doesNotContain("Secure");
    }
}
