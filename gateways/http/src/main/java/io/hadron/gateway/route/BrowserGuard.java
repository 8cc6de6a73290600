package io.hadron.gateway.route;

import io.hadron.core.model.Names;
import io.hadron.core.model.SecurityMode;
import io.hadron.server.config.ServerConfig;
import io.hadron.server.gateway.HttpExchange;
import java.net.URI;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;

/** Keeps other web sites from using a node through a visitor's browser. */
final class BrowserGuard {
    private static final Pattern ADDRESS =
            Pattern.compile("[0-9]{1,3}(\\.[0-9]{1,3}){3}|\\[[0-9a-f:.]+]");
    private static final Pattern PORT = Pattern.compile(":[0-9]*$");
    private static final List<Map.Entry<String, String>> HEADERS =
            List.of(
                    Map.entry("Cache-Control", "no-store"),
                    Map.entry(
                            "Content-Security-Policy",
                            "default-src 'none'; frame-ancestors 'none'"),
                    Map.entry("X-Content-Type-Options", "nosniff"),
                    Map.entry("Cross-Origin-Resource-Policy", "same-origin"),
                    // With no-referrer, browsers would send the console's own forms with "Origin:
                    // null".
                    Map.entry("Referrer-Policy", "same-origin"));

    private final boolean anyHost;
    private final Set<String> names = new TreeSet<>(String.CASE_INSENSITIVE_ORDER);

    BrowserGuard(ServerConfig config) {
        anyHost = config.security().mode() == SecurityMode.REQUIRED;
        names.add("localhost");
        names.add(config.listen().hostForClients());
        if (!config.admin().url().isEmpty()) {
            names.add(URI.create(config.admin().url()).getHost());
        }
    }

    /** A site can point its own name at this node (DNS rebinding), but it then has no token. */
    void checkHost(HttpExchange exchange) {
        String name = PORT.matcher(host(exchange)).replaceFirst("");
        if (!anyHost && !names.contains(name) && !ADDRESS.matcher(name).matches()) {
            throw ApiFailure.forbidden(
                    "this node does not answer for the host " + Names.quoted(name),
                    "Use its IP address or localhost, or put this address into the node's setting admin.url.");
        }
    }

    /** Browsers send Sec-Fetch-Site only over TLS and to loopback addresses. */
    static void checkSite(HttpExchange exchange) {
        String site = exchange.header("Sec-Fetch-Site");
        String origin = exchange.header("Origin");
        boolean own =
                site != null
                        ? site.equals("same-origin") || site.equals("none")
                        : origin == null
                                || origin.equalsIgnoreCase("http://" + host(exchange))
                                || origin.equalsIgnoreCase("https://" + host(exchange));
        if (!own) {
            throw ApiFailure.forbidden(
                    "the request comes from a page of another site",
                    "Call the API from a program or from the node's console. A proxy must pass on the header Host unchanged.");
        }
    }

    private static String host(HttpExchange exchange) {
        return Objects.requireNonNullElse(exchange.header("Host"), "").toLowerCase(Locale.ROOT);
    }

    /** Adds the protective headers that an answer does not set itself. */
    static List<Map.Entry<String, String>> protect(List<Map.Entry<String, String>> own) {
        List<Map.Entry<String, String>> all = new ArrayList<>(own);
        HEADERS.stream()
                .filter(header ->
                        own.stream()
                                .map(Map.Entry::getKey)
                                .noneMatch(header.getKey()::equalsIgnoreCase))
                .forEach(all::add);
        return all;
    }
}
