package io.hadron.gateway.caller;

import io.hadron.server.gateway.GatewayHost;
import io.hadron.server.gateway.HttpExchange;
import java.net.URI;
import java.time.Duration;
import java.util.Objects;
import java.util.stream.Stream;

/**
 * A cookie that scripts cannot read. Browsers send cookies to all ports of a host, so the name
 * tells clusters apart.
 *
 * @param url the setting admin.url, which may be empty
 */
public record Cookie(String name, String sameSite, Duration life, URI url) {
    private static final int ID_DIGITS = 12;

    public static Cookie of(GatewayHost host, String purpose, String sameSite, Duration life) {
        String id = host.clusterId();
        return new Cookie(
                "hadron-" + purpose + "-" + id.substring(id.length() - ID_DIGITS),
                sameSite,
                life,
                URI.create(host.config().admin().url()));
    }

    /** Holds the secret of a session, which every node accepts. */
    public static Cookie session(GatewayHost host) {
        return of(host, "session", "Strict", Duration.ofHours(12));
    }

    /** Returns the value, or an empty text. The cookies of other programs may have any form. */
    public String valueIn(HttpExchange request) {
        return request.headers().stream()
                .filter(header -> header.getKey().equalsIgnoreCase("Cookie"))
                .flatMap(header -> Stream.of(header.getValue().split(";", -1)))
                .map(String::strip)
                .filter(pair -> pair.startsWith(name + "="))
                .map(pair -> pair.substring(name.length() + 1))
                .findFirst()
                .orElse("");
    }

    /** Returns the value of a Set-Cookie header. */
    public String set(HttpExchange request, String value) {
        return header(request, value, life);
    }

    public String clear(HttpExchange request) {
        return header(request, "", Duration.ZERO);
    }

    private String header(HttpExchange request, String value, Duration age) {
        return name
                + "="
                + value
                + "; Path="
                + prefix(request)
                + "/; Max-Age="
                + age.toSeconds()
                + "; HttpOnly; SameSite="
                + sameSite
                + (isSecure(request) ? "; Secure" : "");
    }

    /** Other programs behind the same proxy must not get the cookie. */
    private String prefix(HttpExchange request) {
        String host = String.valueOf(request.header("Host"));
        return host.equalsIgnoreCase(url.getRawAuthority()) ? url.getRawPath() : "";
    }

    /** A proxy may end TLS. The origin then shows the browser's side of it. */
    private boolean isSecure(HttpExchange request) {
        String origin = Objects.requireNonNullElse(request.header("Origin"), "");
        return request.isTls()
                || origin.startsWith("https:")
                || ("https".equals(url.getScheme()) && !origin.startsWith("http:"));
    }
}
