package io.hadron.server.config;

import java.util.List;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** An address as people write it: {@code host:port}, {@code [v6]:port}. */
public record HostPort(String host, int port) {
    private static final Pattern PORT = Pattern.compile("[0-9]{1,5}");

    public HostPort {
        host = bare(host);
        Checks.host("the host of an address", host);
        Checks.port("the port of an address", port);
    }

    /**
     * Reads {@code host:port}.
     *
     * @throws IllegalArgumentException that names the setting
     */
    public static HostPort parse(String setting, String text) {
        int colon = text.lastIndexOf(':');
        if (colon < 1 || !PORT.matcher(text.substring(colon + 1)).matches()) {
            throw new IllegalArgumentException(
                    setting + " must be host:port, not \"" + Quoted.of(text) + "\"");
        }
        return new HostPort(text.substring(0, colon), Integer.parseInt(text.substring(colon + 1)));
    }

    /**
     * Reads a node's property, which an operator can set to any text. Returns null unless it is an
     * address.
     */
    public static @Nullable HostPort inProperty(@Nullable String text) {
        try {
            return text == null ? null : parse("a property", text);
        } catch (IllegalArgumentException e) {
            return null;
        }
    }

    private static String bare(String host) {
        return host.startsWith("[") && host.endsWith("]")
                ? host.substring(1, host.length() - 1)
                : host;
    }

    /** A host as it stands in an address or a URL: IPv6 in brackets. */
    public static String inAddress(String host) {
        return host.indexOf(':') >= 0 ? "[" + bare(host) + "]" : host;
    }

    static List<HostPort> list(String setting, List<String> texts) {
        return texts.stream().map(text -> parse(setting, text)).toList();
    }

    /**
     * The address for others: the advertised text if it is set (a host, or host:port), else the
     * address on which this node listens.
     */
    static HostPort advertised(String setting, String text, String host, int boundPort) {
        if (text.isEmpty()) {
            return new HostPort(host, boundPort);
        }
        return text.matches(".*:[0-9]{1,5}") && !text.matches("[0-9a-fA-F:]*:[0-9a-fA-F:]*:.*")
                ? parse(setting, text)
                : new HostPort(text, boundPort);
    }

    /** Whether only processes on the same machine can reach this address. */
    public boolean isLocal() {
        return isLocal(host);
    }

    /** Whether only processes on the same machine can reach the host. */
    public static boolean isLocal(String host) {
        String bare = bare(host);
        return bare.equals("localhost")
                || bare.equals("::1")
                || bare.equals("0:0:0:0:0:0:0:1")
                || bare.matches("127(\\.[0-9]{1,3}){1,3}");
    }

    /** Whether the host means all interfaces of a machine: other machines cannot connect to it. */
    public boolean isAnywhere() {
        return host.equals("0.0.0.0") || host.equals("::") || host.equals("0:0:0:0:0:0:0:0");
    }

    @Override
    public String toString() {
        return inAddress(host) + ":" + port;
    }
}
