package io.hadron.spring;

import io.hadron.client.ClientBuilder;
import io.hadron.client.TlsOptions;
import java.io.FileNotFoundException;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.util.ResourceUtils;

/** The properties {@code hadron.*} that name files: of the token, and PEM files for TLS. */
@ConfigurationProperties("hadron")
record SecurityFiles(
        @Nullable String tokenFile,
        @Nullable String ca,
        @Nullable String clientCert,
        @Nullable String clientKey) {
    void addTo(ClientBuilder builder, @Nullable String token) {
        Path file = path(tokenFile);
        if (file != null) {
            if (token != null && !token.isBlank()) {
                throw new IllegalArgumentException(
                        "Set either hadron.token or hadron.token-file, not both");
            }
            builder.tokenFile(file);
        }
        TlsOptions tls = TlsOptions.defaults();
        Path authorities = path(ca);
        if (authorities != null) {
            tls = tls.withAuthorities(authorities);
            builder.tls(tls);
        }
        Path certificate = path(clientCert);
        Path key = path(clientKey);
        if (certificate != null && key != null) {
            builder.tls(tls.withCertificate(certificate, key));
        } else if (certificate != null || key != null) {
            throw new IllegalArgumentException(
                    "Set both hadron.client-cert and hadron.client-key, or neither");
        }
    }

    private static @Nullable Path path(@Nullable String text) {
        if (text == null || text.isBlank()) {
            return null;
        }
        try {
            return ResourceUtils.getFile(text.strip()).toPath();
        } catch (FileNotFoundException e) {
            throw new IllegalArgumentException(
                    text + " is no file on disk: name a path outside of the jar", e);
        }
    }
}
