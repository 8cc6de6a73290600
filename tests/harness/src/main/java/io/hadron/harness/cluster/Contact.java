package io.hadron.harness.cluster;

import io.hadron.client.ClientBuilder;
import io.hadron.client.HadronClient;
import io.hadron.client.TlsOptions;
import org.jspecify.annotations.Nullable;

/**
 * The address and the credentials of a client.
 *
 * @param token null = anonymous
 * @param tls null = plain connections
 */
public record Contact(String url, @Nullable String token, @Nullable TlsOptions tls) {
    public Contact withToken(@Nullable String other) {
        return new Contact(url, other, tls);
    }

    public ClientBuilder builder() {
        ClientBuilder builder = HadronClient.builder(url).token(token);
        return tls == null ? builder : builder.tls(tls);
    }

    /** Leaves the token out. */
    @Override
    public String toString() {
        return url;
    }
}
