package io.hadron.client;

import java.util.ArrayList;
import java.util.List;

/**
 * The address of a node's broker port.
 *
 * @param host host name or IP address; IPv6 addresses without brackets
 * @param port 1 to 65535
 */
public record NodeAddress(String host, int port) {
    /** The default broker port. */
    public static final int DEFAULT_PORT = 7400;

    private static final String SCHEME = "hadron://";
    private static final String TLS_SCHEME = "hadron+tls://";

    public NodeAddress {
        Checks.that(!host.isBlank(), "a node address needs a host");
        Checks.that(port >= 1 && port <= 65_535, "port must be 1-65535, is " + port);
    }

    /** Parses {@code hadron[+tls]://host[:port][,host[:port]...]}. The scheme is optional. */
    static List<NodeAddress> parseUrl(String url) {
        if (url.contains("@") || url.contains("?")) {
            // Other brokers take passwords there, so the message must not repeat the url.
            throw ClientOptions.invalid(
                    "the url has an @ or a ?, but takes no user, token or other option; a url looks like hadron://host:7400,other:7400");
        }
        String rest = url.strip();
        if (rest.startsWith(SCHEME)) {
            rest = rest.substring(SCHEME.length());
        } else if (asksForTls(rest)) {
            rest = rest.substring(TLS_SCHEME.length());
        } else if (rest.contains("://")) {
            throw bad(url, "its scheme is not hadron or hadron+tls");
        }
        if (rest.endsWith("/")) {
            rest = rest.substring(0, rest.length() - 1);
        }
        List<NodeAddress> addresses = new ArrayList<>();
        for (String part : rest.split(",", -1)) {
            addresses.add(parse(url, part.strip()));
        }
        return addresses;
    }

    static boolean asksForTls(String url) {
        return url.strip().startsWith(TLS_SCHEME);
    }

    private static NodeAddress parse(String url, String part) {
        int bracket = part.lastIndexOf(']');
        int colon = part.lastIndexOf(':');
        boolean hasPort = colon > bracket && (bracket >= 0 || part.indexOf(':') == colon);
        String host = hasPort ? part.substring(0, colon) : part;
        if (host.startsWith("[") && host.endsWith("]")) {
            host = host.substring(1, host.length() - 1);
        }
        if (host.isBlank() || host.contains("/")) {
            throw bad(url, "\"" + part + "\" is not host:port");
        }
        try {
            int port = hasPort ? Integer.parseInt(part.substring(colon + 1)) : DEFAULT_PORT;
            return new NodeAddress(host, port);
        } catch (IllegalArgumentException e) {
            throw bad(url, "\"" + part + "\" has no port of 1-65535");
        }
    }

    private static HadronException bad(String url, String why) {
        return ClientOptions.invalid(
                "cannot connect to \""
                        + url
                        + "\": "
                        + why
                        + "; a url looks like hadron://host:7400,other:7400");
    }

    @Override
    public String toString() {
        return (host.indexOf(':') >= 0 ? "[" + host + "]" : host) + ":" + port;
    }
}
