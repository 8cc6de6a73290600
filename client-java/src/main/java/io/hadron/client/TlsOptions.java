package io.hadron.client;

import java.nio.file.Path;
import org.jspecify.annotations.Nullable;

/**
 * The PEM files for TLS connections. The client reads them again for each new connection, so
 * renewed files need no restart. It always checks a node's certificate and host name.
 *
 * @param authorities certificates of the trusted authorities; null = the JVM's trust store
 * @param certificate the client's certificate, then its issuers; null = none
 * @param key the unencrypted key of that certificate, as PKCS#8, PKCS#1 or SEC1
 */
public record TlsOptions(
        @Nullable Path authorities, @Nullable Path certificate, @Nullable Path key) {
    public TlsOptions {
        Checks.that(
                (certificate == null) == (key == null),
                "a client certificate and its key must be given together");
    }

    /** Returns options that trust the JVM's authorities and have no client certificate. */
    public static TlsOptions defaults() {
        return new TlsOptions(null, null, null);
    }

    /** Returns options that trust only the authorities in this file. */
    public TlsOptions withAuthorities(Path file) {
        return new TlsOptions(file, certificate, key);
    }

    /**
     * Returns options with a certificate for nodes that ask for one. It admits a connection and
     * grants no rights.
     */
    public TlsOptions withCertificate(Path certificateFile, Path keyFile) {
        return new TlsOptions(authorities, certificateFile, keyFile);
    }
}
