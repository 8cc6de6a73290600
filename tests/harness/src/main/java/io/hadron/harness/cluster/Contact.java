package io.hadron.harness.cluster;

import io.hadron.client.ClientBuilder;
import io.hadron.client.HadronClient;
import io.hadron.client.TlsOptions;
import java.nio.file.Path;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * The address and the credentials of a client.
 *
 * @param token null = anonymous
 * @param tls null = plain connections
 * @param kafka the settings by which Kafka's clients connect; empty = the load uses the native
 *     client
 */
public record Contact(
        String url, @Nullable String token, @Nullable TlsOptions tls, Map<String, String> kafka) {
    public Contact(String url, @Nullable String token, @Nullable TlsOptions tls) {
        this(url, token, tls, Map.of());
    }

    /** Reads the {@link Cluster#clientVariables variables of a command}. */
    public static Contact of(Map<String, String> variables) {
        String authority = variables.get("HADRON_CA");
        return new Contact(
                Objects.requireNonNull(variables.get("HADRON_URL")),
                variables.get("HADRON_TOKEN"),
                authority == null
                        ? null
                        : TlsOptions.defaults().withAuthorities(Path.of(authority)));
    }

    /** Returns the further fields of a stream's spec. Topics of Kafka's clients are dense. */
    public String streamFields() {
        return speaksKafka() ? ", offsets: dense" : "";
    }

    public boolean speaksKafka() {
        return !kafka.isEmpty();
    }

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
