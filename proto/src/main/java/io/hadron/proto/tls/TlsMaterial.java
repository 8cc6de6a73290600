package io.hadron.proto.tls;

import java.security.PrivateKey;
import java.security.cert.X509Certificate;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The parsed files of one side of a connection.
 *
 * @param chain this side's certificate, then its issuers; empty = none
 * @param key the key of the first certificate
 * @param authorities trusted issuers of the other side's certificate; empty = not given
 */
public record TlsMaterial(
        List<X509Certificate> chain, @Nullable PrivateKey key, List<X509Certificate> authorities) {
    public TlsMaterial {
        chain = List.copyOf(chain);
        authorities = List.copyOf(authorities);
    }

    /** Hides the key. */
    @Override
    public String toString() {
        return "TlsMaterial["
                + chain.size()
                + " certificates, "
                + authorities.size()
                + " authorities]";
    }
}
