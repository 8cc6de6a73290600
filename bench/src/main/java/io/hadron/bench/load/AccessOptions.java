package io.hadron.bench.load;

import io.hadron.client.ClientBuilder;
import io.hadron.client.HadronClient;
import io.hadron.client.TlsOptions;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The options for a secured broker, with the names and rules of the other commands. */
public final class AccessOptions {
    @Option(names = "--token", description = "Access token; also HADRON_TOKEN.")
    private @Nullable String token;

    @Option(
            names = "--token-file",
            description = "File with the access token; also HADRON_TOKEN_FILE.")
    private @Nullable String tokenFile;

    @Option(names = "--ca", description = "Trusted authorities, as PEM; also HADRON_CA.")
    private @Nullable String ca;

    @Option(
            names = "--client-cert",
            description = "Client certificate, as PEM; also HADRON_CLIENT_CERT.")
    private @Nullable String clientCert;

    @Option(names = "--client-key", description = "Its private key; also HADRON_CLIENT_KEY.")
    private @Nullable String clientKey;

    /** Returns the option {@code --ca}, for the clients of other brokers. */
    public @Nullable String ca() {
        return ca;
    }

    public HadronClient connect(String url) {
        return builder(url).connect();
    }

    ClientBuilder builder(String url) {
        boolean given = token != null || tokenFile != null;
        String text = given ? token : orVariable(null, "HADRON_TOKEN");
        String file = given ? tokenFile : orVariable(null, "HADRON_TOKEN_FILE");
        if (text != null && file != null) {
            throw new IllegalArgumentException("give either a token or a token file, not both");
        }
        ClientBuilder builder = HadronClient.builder(url).name("hadron-bench").token(text);
        if (file != null) {
            builder.tokenFile(Path.of(file));
        }
        if (builder.options().tls() != null) {
            return builder.tls(tls());
        }
        if (ca != null || clientCert != null || clientKey != null) {
            throw new IllegalArgumentException(
                    "--ca, --client-cert and --client-key need a URL with hadron+tls://");
        }
        return builder;
    }

    private TlsOptions tls() {
        String authorities = orVariable(ca, "HADRON_CA");
        String certificate = orVariable(clientCert, "HADRON_CLIENT_CERT");
        String key = orVariable(clientKey, "HADRON_CLIENT_KEY");
        TlsOptions tls =
                authorities == null
                        ? TlsOptions.defaults()
                        : TlsOptions.defaults().withAuthorities(Path.of(authorities));
        if (certificate == null && key == null) {
            return tls;
        }
        if (certificate == null || key == null) {
            throw new IllegalArgumentException("give both --client-cert and --client-key");
        }
        return tls.withCertificate(Path.of(certificate), Path.of(key));
    }

    private static @Nullable String orVariable(@Nullable String option, String variable) {
        String value = option == null ? System.getenv(variable) : option;
        return value == null || value.isBlank() ? null : value.strip();
    }
}
