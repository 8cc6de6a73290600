package io.hadron.server.config;

import java.nio.file.Path;

/** The certificate of a port. An empty path is not set. */
public record TlsConfig(
        @Setting(
                        value = "",
                        doc =
                                "PEM file with the node's certificate, then its issuers. Changed files take effect within two seconds.")
                Path certificate,
        @Setting(
                        value = "",
                        doc = "PEM file with the certificate's private key, without a password.")
                Path key,
        @Setting(value = "", doc = "PEM file with the authorities that sign client certificates.")
                Path authorities,
        @Setting(
                        value = "none",
                        doc =
                                "Demand for client certificates. They admit a connection; only an Issuer gives them roles. With required, only the mode mixed accepts plain connections.")
                Clients clients) {
    /** A port without a certificate. */
    public static final TlsConfig NONE =
            new TlsConfig(Path.of(""), Path.of(""), Path.of(""), Clients.NONE);

    /** The demand for client certificates. */
    public enum Clients {
        NONE,
        OPTIONAL,
        REQUIRED
    }

    public boolean isSet() {
        return isGiven(certificate);
    }

    boolean demandsCertificate() {
        return clients == Clients.REQUIRED;
    }

    /** Called by the enclosing section, which knows the names for the messages. */
    void check(String section) {
        Checks.that(
                isSet() == isGiven(key),
                section + ".certificate and " + section + ".key must be set together");
        Checks.that(
                isSet() || equals(NONE),
                section
                        + ".clients and "
                        + section
                        + ".authorities need "
                        + section
                        + ".certificate");
        Checks.that(
                clients == Clients.NONE || isGiven(authorities),
                section
                        + ".clients needs "
                        + section
                        + ".authorities: the file of the CA that signs client certificates");
        Checks.that(
                clients != Clients.NONE || !isGiven(authorities),
                section
                        + ".authorities has no effect. Remove it, or set "
                        + section
                        + ".clients to required");
    }

    private static boolean isGiven(Path path) {
        return !path.toString().isEmpty();
    }
}
