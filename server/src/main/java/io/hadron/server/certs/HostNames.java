package io.hadron.server.certs;

import io.hadron.proto.tls.Certificates;
import io.hadron.server.nodekey.NodeKey;
import java.net.InetAddress;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.bouncycastle.util.IPAddress;

/** Checks the names that go into certificates and file names. Looks nothing up. */
final class HostNames {
    private static final String LABEL = "[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?";
    private static final Pattern HOST =
            Pattern.compile("(\\*\\.)?(" + LABEL + "\\.)*(?![0-9]+$)" + LABEL);
    private static final Pattern CLIENT = Pattern.compile("[A-Za-z0-9][A-Za-z0-9._@-]{0,63}");
    private static final List<String> LOOPBACK =
            List.of("localhost", "127.0.0.1", "0:0:0:0:0:0:0:1");

    /** Leaves room for the rest of a file name. */
    private static final int MAX_HOST = 240;

    private HostNames() {}

    /**
     * Splits a node's names at commas. One loopback name brings the others: nodes advertise
     * 127.0.0.1, and users type localhost.
     */
    static List<String> ofNode(String list) {
        List<String> names = Arrays.stream(list.split(",", -1)).map(HostNames::host).toList();
        return Stream.concat(
                        names.stream(),
                        Collections.disjoint(names, LOOPBACK) ? Stream.empty() : LOOPBACK.stream())
                .distinct()
                .toList();
    }

    static String client(String name) {
        if (!CLIENT.matcher(name).matches()) {
            throw bad(name, "is not a client name: use up to 64 letters, digits and . _ @ -");
        }
        return name;
    }

    static boolean isAddress(String host) {
        return IPAddress.isValid(host);
    }

    private static String host(String given) {
        String name = given.strip().toLowerCase(Locale.ROOT).replaceFirst("^\\[(.*)]$", "$1");
        if (isAddress(name)) {
            InetAddress address = InetAddress.ofLiteral(name);
            if (address.isAnyLocalAddress()) {
                throw bad(given, "is an address to bind, not one that clients connect to");
            }
            return address.getHostAddress();
        }
        if (name.length() > MAX_HOST || !HOST.matcher(name).matches()) {
            throw bad(
                    given,
                    "is not a host name or an IP address: use ASCII letters, digits, hyphens and dots, without a scheme or port");
        }
        if (name.equals(NodeKey.SERVER_NAME)) {
            throw bad(given, "is reserved for connections between nodes");
        }
        return name;
    }

    private static IllegalArgumentException bad(String name, String problem) {
        return new IllegalArgumentException("\"" + Certificates.shown(name) + "\" " + problem);
    }
}
