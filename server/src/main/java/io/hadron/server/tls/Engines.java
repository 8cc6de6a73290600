package io.hadron.server.tls;

import io.netty.handler.ssl.OpenSsl;
import io.netty.handler.ssl.SslProvider;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Chooses the TLS implementation. The first call loads a native library, so it must not come from
 * an event loop.
 */
public final class Engines {
    private static final Logger LOG = LoggerFactory.getLogger(Engines.class);
    private static final SslProvider PROVIDER = choose();

    private Engines() {}

    /** BoringSSL where it loads, else the JDK. */
    public static SslProvider provider() {
        return PROVIDER;
    }

    private static SslProvider choose() {
        if (OpenSsl.isAvailable()) {
            return SslProvider.OPENSSL;
        }
        LOG.warn(
                "TLS uses the JDK, which is slower, because BoringSSL did not load: {}",
                String.valueOf(OpenSsl.unavailabilityCause()));
        // Renegotiation would escape the limits on handshakes. BoringSSL has none.
        System.setProperty("jdk.tls.rejectClientInitiatedRenegotiation", "true");
        return SslProvider.JDK;
    }
}
