package io.hadron.links;

import io.hadron.client.ClientBuilder;
import io.hadron.client.ClientOptions;
import io.hadron.client.Fault;
import io.hadron.client.HadronClient;
import io.hadron.client.HadronException;
import io.hadron.client.TlsOptions;
import io.hadron.client.internal.text.TokenFile;
import io.hadron.proto.ErrorCode;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/** Turns a link into the options of a client. Only the link's own folder gives it an identity. */
final class LinkCredentials {
    /** On a slow line, answers wait behind a window of batches. Heartbeats find a dead line. */
    private static final Duration TIMEOUT = Duration.ofSeconds(30);

    /** The files that exist. The client reads them again for each connection. */
    record Found(@Nullable Path token, TlsOptions tls) {
        ClientBuilder client(String url) {
            ClientBuilder client = HadronClient.builder(url).lazy(true).requestTimeout(TIMEOUT);
            if (token != null) {
                client.tokenFile(token);
            }
            return tls.equals(TlsOptions.defaults()) ? client : client.tls(tls);
        }
    }

    private LinkCredentials() {}

    /** Blocks. Throws a {@link HadronException} that names the unusable file. */
    static Found find(Path directory, String url, @Nullable String name) {
        if (name == null) {
            return new Found(null, TlsOptions.defaults());
        }
        if (ClientOptions.of(url).tls() == null) {
            throw unusable(
                    "credentials travel only over TLS, so the url must begin with hadron+tls://");
        }
        if (directory.toString().isEmpty()) {
            throw unusable("the credentials " + name + " need the setting links.directory");
        }
        Path folder = directory.resolve(name);
        Path token = optional(folder.resolve("token"));
        Path authorities = optional(folder.resolve("ca.pem"));
        Path certificate = optional(folder.resolve("client.pem"));
        Path key = optional(folder.resolve("client.key"));
        if ((certificate == null) != (key == null)) {
            throw unusable(folder + " must have both client.pem and client.key, or none of them");
        }
        if (token == null && authorities == null && certificate == null) {
            throw unusable(folder + " has neither the file token nor ca.pem");
        }
        if (token != null) {
            try {
                var _ = new TokenFile(token).get();
            } catch (UncheckedIOException e) {
                throw unusable(String.valueOf(e.getMessage()));
            }
        }
        return new Found(token, new TlsOptions(authorities, certificate, key));
    }

    /** An unreadable ca.pem must not count as absent: the JVM's authorities would replace it. */
    private static @Nullable Path optional(Path file) {
        if (Files.notExists(file, LinkOption.NOFOLLOW_LINKS)) {
            return null;
        }
        if (!Files.isRegularFile(file) || !Files.isReadable(file)) {
            throw unusable(file + " is no readable file");
        }
        return file;
    }

    private static HadronException unusable(String why) {
        return HadronException.of(Fault.of(ErrorCode.UNAUTHORIZED, why));
    }
}
