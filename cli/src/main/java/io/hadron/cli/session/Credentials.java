package io.hadron.cli.session;

import io.hadron.client.ClientBuilder;
import io.hadron.client.HadronClient;
import io.hadron.client.TlsOptions;
import io.hadron.operations.OperationFailure;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;

/** The token and the PEM files of a connection; null = not set. */
public record Credentials(
        @Nullable String token,
        @Nullable Path tokenFile,
        @Nullable Path ca,
        @Nullable Path clientCert,
        @Nullable Path clientKey) {
    public static final Credentials NONE = new Credentials(null, null, null, null, null);

    public static Credentials ofVariables(Env env) {
        return new Credentials(
                env.variable("HADRON_TOKEN"),
                path(env, env.variable("HADRON_TOKEN_FILE")),
                path(env, env.variable("HADRON_CA")),
                path(env, env.variable("HADRON_CLIENT_CERT")),
                path(env, env.variable("HADRON_CLIENT_KEY")));
    }

    /** Returns an absolute path, which a context can keep. */
    public static @Nullable Path path(Env env, @Nullable String text) {
        return text == null || text.isEmpty() ? null : env.path(text).toAbsolutePath();
    }

    public boolean hasToken() {
        return token != null || tokenFile != null;
    }

    /** Fills the gaps from weaker settings. A token also hides a weaker token file. */
    public Credentials or(Credentials weaker) {
        Credentials caller = hasToken() ? this : weaker;
        return new Credentials(
                caller.token,
                caller.tokenFile,
                ca == null ? weaker.ca : ca,
                clientCert == null ? weaker.clientCert : clientCert,
                clientKey == null ? weaker.clientKey : clientKey);
    }

    /** Replaces both the token and the token file. */
    public Credentials withToken(@Nullable String other) {
        return new Credentials(other, null, ca, clientCert, clientKey);
    }

    Credentials withoutTls() {
        return new Credentials(token, tokenFile, null, null, null);
    }

    /** Refuses PEM files for a plain URL, since the user would believe in an encryption. */
    public void requireFit(String url) {
        if (!Target.isTls(url) && (ca != null || clientCert != null || clientKey != null)) {
            throw OperationFailure.usage(
                    "--ca, --client-cert and --client-key need TLS, but " + url + " is a plain URL",
                    "write the URL as hadron+tls://HOST:PORT");
        }
    }

    /** Refuses settings that contradict or lack each other. */
    public Credentials checked() {
        if (token != null && tokenFile != null) {
            throw OperationFailure.usage(
                    "both a token and a token file are given",
                    "use either --token (HADRON_TOKEN) or --token-file (HADRON_TOKEN_FILE)");
        }
        if ((clientCert == null) != (clientKey == null)) {
            throw OperationFailure.usage(
                    "a client certificate and its key belong together",
                    "give both --client-cert (HADRON_CLIENT_CERT) and --client-key (HADRON_CLIENT_KEY)");
        }
        return this;
    }

    /** Returns the builder of a client with these credentials. */
    public ClientBuilder builder(String url) {
        ClientBuilder builder = HadronClient.builder(url).token(token);
        if (tokenFile != null) {
            builder.tokenFile(tokenFile);
        }
        if (!Target.isTls(url)) {
            return builder;
        }
        TlsOptions tls =
                ca == null ? TlsOptions.defaults() : TlsOptions.defaults().withAuthorities(ca);
        return builder.tls(
                clientCert == null || clientKey == null
                        ? tls
                        : tls.withCertificate(clientCert, clientKey));
    }

    @Override
    public String toString() {
        return hasToken() ? "credentials with a token" : "credentials without a token";
    }
}
