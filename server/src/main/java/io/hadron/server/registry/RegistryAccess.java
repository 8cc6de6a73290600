package io.hadron.server.registry;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.hadron.proto.tls.TlsFiles;
import io.hadron.proto.tls.TlsMaterial;
import java.io.IOException;
import java.net.URI;
import java.net.URISyntaxException;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.X509Certificate;
import java.util.Base64;
import java.util.Objects;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManagerFactory;
import org.jspecify.annotations.Nullable;

/** The address of a schema registry, and the credentials and PEM files for it; empty = not set. */
public record RegistryAccess(
        String url, String username, String password, Path ca, Path clientCert, Path clientKey) {

    /** Returns the mistake in these values, without quoting any; null = none. */
    public @Nullable String problem() {
        if (!isUrl()) {
            return "the URL must look like https://registry.example.com:8081, with an optional path";
        }
        if (isSet(clientCert) != isSet(clientKey)) {
            return "a client certificate and its key belong together";
        }
        if (!url.startsWith("https:") && (isSet(ca) || isSet(clientCert))) {
            return "certificates need an https URL";
        }
        return username.isEmpty() && !password.isEmpty() ? "a password needs a username" : null;
    }

    private boolean isUrl() {
        try {
            URI parsed = new URI(url);
            return url.matches("https?://[^?#]+")
                    && parsed.getHost() != null
                    && parsed.getPort() <= 65_535
                    && !parsed.getPath().contains("@");
        } catch (URISyntaxException e) {
            return false;
        }
    }

    /** Returns the URL without credentials, and without a slash at its end. */
    String base() {
        return url.replaceFirst("//[^/]*@", "//").replaceFirst("/+$", "");
    }

    /** Returns the header for basic authentication; null = none. The URL's own user goes first. */
    @Nullable String authorization() {
        String pair =
                Objects.requireNonNullElse(
                        URI.create(url).getUserInfo(), username + ":" + password);
        return pair.equals(":")
                ? null
                : "Basic " + Base64.getEncoder().encodeToString(pair.getBytes(UTF_8));
    }

    /** Reads the PEM files. Blocks. */
    SSLContext tls() throws IOException, GeneralSecurityException {
        TlsMaterial files =
                TlsFiles.read(orNull(clientCert), orNull(clientKey), orNull(ca)).parse();
        char[] none = new char[0];
        KeyStore own = emptyStore();
        if (files.key() != null) {
            own.setKeyEntry(
                    "client", files.key(), none, files.chain().toArray(X509Certificate[]::new));
        }
        KeyManagerFactory keys =
                KeyManagerFactory.getInstance(KeyManagerFactory.getDefaultAlgorithm());
        keys.init(own, none);
        KeyStore trusted = emptyStore();
        for (X509Certificate authority : files.authorities()) {
            trusted.setCertificateEntry("authority-" + trusted.size(), authority);
        }
        TrustManagerFactory trust = TrustManagerFactory.getInstance("PKIX");
        // A plain URL needs no authorities, and those of the JVM take long to load.
        trust.init(isSet(ca) || url.startsWith("http:") ? trusted : null);
        SSLContext context = SSLContext.getInstance("TLS");
        context.init(keys.getKeyManagers(), trust.getTrustManagers(), null);
        return context;
    }

    private static KeyStore emptyStore() throws IOException, GeneralSecurityException {
        KeyStore store = KeyStore.getInstance("PKCS12");
        store.load(null, null);
        return store;
    }

    private static boolean isSet(Path file) {
        return !file.toString().isEmpty();
    }

    private static @Nullable Path orNull(Path file) {
        return isSet(file) ? file : null;
    }

    /** Hides the secrets, which the URL may hold too. */
    @Override
    public String toString() {
        return "RegistryAccess";
    }
}
