package io.hadron.server.tls;

import io.netty.handler.ssl.SslContext;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;

/**
 * The TLS that a port offers for one server name.
 *
 * @param check runs after every handshake, since a resumed session skips the context's own checks
 */
public record Offer(SslContext context, Protection protection, PeerCheck check) {
    /** A quick check of the other side's certificates, on the event loop. */
    @FunctionalInterface
    public interface PeerCheck {
        /** Throws to refuse the connection. The chain is empty if no certificate was shown. */
        void accept(X509Certificate[] chain) throws CertificateException;
    }
}
