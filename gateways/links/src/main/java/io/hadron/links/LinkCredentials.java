package io.hadron.links;

import io.hadron.client.ClientBuilder;
import io.hadron.client.ClientOptions;
import io.hadron.client.Fault;
import io.hadron.client.HadronClient;
import io.hadron.client.HadronException;
import io.hadron.client.TlsOptions;
import io.hadron.client.internal.text.TokenFile;
import io.hadron.core.model.LinkSpec;
import io.hadron.links.kafka.KafkaIdentity;
import io.hadron.links.kafka.KafkaProblem;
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
        Path folder = folder(directory, name);
        Path token = optional(folder.resolve("token"));
        TlsOptions tls = tls(folder);
        if (token == null && tls.equals(TlsOptions.defaults())) {
            throw unusable(folder + " has neither the file token nor ca.pem");
        }
        if (token != null) {
            try {
                var _ = new TokenFile(token).get();
            } catch (UncheckedIOException e) {
                throw unusable(String.valueOf(e.getMessage()));
            }
        }
        return new Found(token, tls);
    }

    /** Blocks. Throws a {@link KafkaProblem} that names the unusable file. */
    static KafkaIdentity forKafka(Path directory, LinkSpec link) {
        try {
            Path folder = link.credentials() == null ? null : folder(directory, link.credentials());
            return KafkaIdentity.read(
                    link, folder, folder == null ? TlsOptions.defaults() : tls(folder));
        } catch (HadronException e) {
            throw KafkaProblem.refused(e.fault().message());
        }
    }

    private static Path folder(Path directory, String name) {
        if (directory.toString().isEmpty()) {
            throw unusable("the credentials " + name + " need the setting links.directory");
        }
        return directory.resolve(name);
    }

    private static TlsOptions tls(Path folder) {
        Path authorities = optional(folder.resolve("ca.pem"));
        Path certificate = optional(folder.resolve("client.pem"));
        Path key = optional(folder.resolve("client.key"));
        if ((certificate == null) != (key == null)) {
            throw unusable(folder + " must have both client.pem and client.key, or none of them");
        }
        return new TlsOptions(authorities, certificate, key);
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
