package io.hadron.server.config;

import java.net.URI;
import java.net.URISyntaxException;

/** The HTTP port for the console, the API, health, readiness and metrics. */
public record AdminConfig(
        @Setting(value = "true", doc = "Whether the admin port is opened at all.") boolean enabled,
        @Setting(value = "127.0.0.1", doc = "Address to bind.") String host,
        @Setting(value = "7480", doc = "Admin HTTP port; 0 takes any free one.") int port,
        @Setting(
                        value = "auto",
                        doc =
                                "Serves the HTTP API and the console. With auto, they are on if admin.host is a"
                                        + " loopback address, or if security.mode is required and this port"
                                        + " demands client certificates whenever the broker port does.")
                Api api,
        @Setting(
                        value = "",
                        doc =
                                "The address under which browsers reach this port, such as that of a proxy:"
                                        + " https://example.com/hadron. Requests may name its host, and a login with OpenID Connect returns to it.")
                String url,
        @Setting(
                        value = "",
                        doc =
                                "The client secret for logins with OpenID Connect, if the provider needs one.")
                String clientSecret,
        @Setting(
                        value = "",
                        doc =
                                "The name of the Issuer that gets admin.clientSecret. Needed if several providers allow logins.")
                String clientIssuer,
        @Setting(
                        value = "1000",
                        doc =
                                "Most HTTP connections. The oldest idle one makes room for a new one."
                                        + " Nine tenths of them may have a request of the API in progress.")
                int maxConnections,
        @Section("TLS on the admin port. Without a certificate here, all of listen.tls applies.")
                TlsConfig tls) {

    /** The values of admin.api. */
    public enum Api {
        AUTO,
        ON,
        OFF
    }

    public AdminConfig {
        Checks.host("admin.host", host);
        Checks.port("admin.port", port);
        url = url.strip().replaceFirst("/+$", "");
        Checks.that(
                url.isEmpty() || isBaseUrl(url),
                "admin.url must look like https://example.com or http://example.com:7480/prefix");
        clientSecret = clientSecret.strip();
        clientIssuer = clientIssuer.strip();
        Checks.that(
                maxConnections >= 10 && maxConnections <= 100_000,
                "admin.maxConnections must be 10 to 100000");
        tls.check("admin.tls");
    }

    private static boolean isBaseUrl(String text) {
        try {
            return text.matches("https?://[^?#@]+") && new URI(text).getHost() != null;
        } catch (URISyntaxException e) {
            return false;
        }
    }

    /** The TLS settings in effect. */
    public TlsConfig tlsOr(ListenConfig listen) {
        return tls.isSet() ? tls : listen.tls();
    }

    /** Hides the secret. */
    @Override
    public String toString() {
        return "AdminConfig[host=" + host + ", port=" + port + ", api=" + api + "]";
    }
}
