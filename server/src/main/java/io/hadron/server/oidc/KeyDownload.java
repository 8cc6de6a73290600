package io.hadron.server.oidc;

import com.nimbusds.jose.jwk.Curve;
import com.nimbusds.jose.jwk.ECKey;
import com.nimbusds.jose.jwk.JWK;
import com.nimbusds.jose.jwk.KeyOperation;
import com.nimbusds.jose.jwk.KeyUse;
import com.nimbusds.jose.jwk.RSAKey;
import com.nimbusds.jose.util.JSONObjectUtils;
import io.hadron.core.model.IssuerSpec;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.net.ConnectException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.channels.UnresolvedAddressException;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.Certificate;
import java.security.cert.CertificateFactory;
import java.text.ParseException;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.stream.Stream;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLException;
import javax.net.ssl.TrustManagerFactory;

/** One download of an issuer's keys, bounded in size and time. Follows no redirect. Blocks. */
final class KeyDownload {
    private static final int MAX_BYTES = 1 << 20;
    private static final int MAX_KEYS = 1_000;
    private static final int MIN_RSA_BITS = 2048;

    private final HttpClient http;
    private final long deadlineNanos;

    private KeyDownload(HttpClient http, Duration time) {
        this.http = http;
        this.deadlineNanos = System.nanoTime() + time.toNanos();
    }

    /** Returns the keys that can verify a token; perhaps none. */
    static List<JWK> run(KeySource source, Duration time) throws NoKeysException {
        HttpClient.Builder client =
                HttpClient.newBuilder()
                        .version(HttpClient.Version.HTTP_1_1)
                        .followRedirects(HttpClient.Redirect.NEVER);
        if (!source.authorities().isEmpty()) {
            client.sslContext(trusting(source.authorities()));
        }
        HttpClient http = client.build();
        try {
            KeyDownload download = new KeyDownload(http, time);
            return download.keysAt(
                    source.keys().isEmpty()
                            ? download.discover(source.issuer())
                            : URI.create(source.keys()));
        } finally {
            http.shutdownNow();
        }
    }

    private static SSLContext trusting(String pem) throws NoKeysException {
        try {
            KeyStore store = KeyStore.getInstance("PKCS12");
            store.load(null, null);
            var text = new ByteArrayInputStream(withoutMark(pem).getBytes(StandardCharsets.UTF_8));
            for (Certificate authority :
                    CertificateFactory.getInstance("X.509").generateCertificates(text)) {
                store.setCertificateEntry("authority-" + store.size(), authority);
            }
            TrustManagerFactory trust = TrustManagerFactory.getInstance("PKIX");
            trust.init(store);
            SSLContext context = SSLContext.getInstance("TLS");
            context.init(null, trust.getTrustManagers(), null);
            return context;
        } catch (GeneralSecurityException | IOException e) {
            throw new NoKeysException(
                    "spec.authorities holds no readable certificates", e.toString());
        }
    }

    private static String withoutMark(String text) {
        return text.startsWith("\uFEFF") ? text.substring(1) : text;
    }

    private URI discover(String issuer) throws NoKeysException {
        URI page = URI.create(issuer.replaceFirst("/$", "") + "/.well-known/openid-configuration");
        Map<String, Object> found = get(page);
        if (!issuer.equals(found.get("issuer"))) {
            throw new NoKeysException(
                    "its discovery page names another issuer", String.valueOf(found.get("issuer")));
        }
        if (!(found.get("jwks_uri") instanceof String address)) {
            throw new NoKeysException("its discovery page has no jwks_uri", page.toString());
        }
        String problem = IssuerSpec.addressProblem(address);
        if (problem != null) {
            throw new NoKeysException("its jwks_uri is refused", problem);
        }
        URI keys = URI.create(address);
        if (isHttps(page) && !isHttps(keys)) {
            throw new NoKeysException("its discovery page leads away from HTTPS", address);
        }
        return keys;
    }

    private List<JWK> keysAt(URI address) throws NoKeysException {
        Map<String, Object> set = get(address);
        if (!(set.get("keys") instanceof List<?> listed) || listed.size() > MAX_KEYS) {
            throw new NoKeysException(
                    "its answer is no set of at most " + MAX_KEYS + " keys", address.toString());
        }
        try {
            return Arrays.stream(JSONObjectUtils.getJSONObjectArray(set, "keys"))
                    .flatMap(KeyDownload::usable)
                    .toList();
        } catch (ParseException e) {
            throw new NoKeysException("its keys are malformed", address.toString());
        }
    }

    /** A set may also hold keys of other kinds and purposes. They must not spoil the rest. */
    private static Stream<JWK> usable(Map<String, Object> json) {
        JWK key;
        try {
            key = JWK.parse(json);
        } catch (ParseException | RuntimeException e) {
            return Stream.empty();
        }
        boolean strong =
                key instanceof RSAKey rsa
                        ? rsa.getModulus().decodeToBigInteger().bitLength() >= MIN_RSA_BITS
                        : key instanceof ECKey curve && curve.getCurve().equals(Curve.P_256);
        boolean signs =
                (key.getKeyUse() == null || key.getKeyUse().equals(KeyUse.SIGNATURE))
                        && (key.getKeyOperations() == null
                                || key.getKeyOperations().contains(KeyOperation.VERIFY));
        // Everybody can sign with a key whose private part is published.
        return strong && signs && !key.isPrivate() ? Stream.of(key) : Stream.empty();
    }

    private Map<String, Object> get(URI address) throws NoKeysException {
        HttpRequest request =
                HttpRequest.newBuilder(address)
                        .header("Accept", "application/json, application/jwk-set+json")
                        .build();
        try {
            // The timeout of a request would not cover its body.
            HttpResponse<String> answer =
                    http.sendAsync(
                                    request,
                                    BodyHandlers.limiting(BodyHandlers.ofString(), MAX_BYTES))
                            .get(deadlineNanos - System.nanoTime(), TimeUnit.NANOSECONDS);
            int status = answer.statusCode();
            if (status != 200) {
                throw new NoKeysException(
                        "it answers with status "
                                + status
                                + (status / 100 == 3 ? ", and redirects are not followed" : ""),
                        address.toString());
            }
            return Objects.requireNonNullElse(
                    JSONObjectUtils.parse(withoutMark(answer.body())), Map.of());
        } catch (ParseException e) {
            throw new NoKeysException("its answer is no JSON object", address.toString());
        } catch (ExecutionException e) {
            throw new NoKeysException(summary(e), address + ": " + e.getCause());
        } catch (TimeoutException e) {
            throw new NoKeysException("it does not answer in time", address.toString());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new NoKeysException("the download was interrupted", address.toString());
        }
    }

    private static String summary(Throwable failure) {
        String summary = "its answer broke off, or is larger than 1 MiB";
        for (Throwable cause = failure; cause != null; cause = cause.getCause()) {
            summary =
                    switch (cause) {
                        case GeneralSecurityException _ -> "its certificate is not accepted";
                        case SSLException _ -> "the TLS handshake failed";
                        case UnresolvedAddressException _ -> "its host name is unknown";
                        case ConnectException _ -> "it cannot be reached";
                        default -> summary;
                    };
        }
        return summary;
    }

    private static boolean isHttps(URI address) {
        return "https".equalsIgnoreCase(address.getScheme());
    }
}
