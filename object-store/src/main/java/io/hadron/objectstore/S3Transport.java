package io.hadron.objectstore;

import io.hadron.proto.tls.Certificates;
import io.hadron.proto.tls.TlsFiles;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.net.Authenticator;
import java.net.HttpURLConnection;
import java.net.InetSocketAddress;
import java.net.PasswordAuthentication;
import java.net.Proxy;
import java.net.URI;
import java.net.URL;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.util.Base64;
import java.util.Optional;
import java.util.function.Supplier;
import javax.net.ssl.HttpsURLConnection;
import javax.net.ssl.SSLSocketFactory;
import org.jspecify.annotations.Nullable;
import software.amazon.awssdk.http.AbortableInputStream;
import software.amazon.awssdk.http.ExecutableHttpRequest;
import software.amazon.awssdk.http.HttpExecuteRequest;
import software.amazon.awssdk.http.HttpExecuteResponse;
import software.amazon.awssdk.http.SdkHttpClient;
import software.amazon.awssdk.http.SdkHttpMethod;
import software.amazon.awssdk.http.urlconnection.UrlConnectionHttpClient;

/** The SDK's HTTP client, with the authorities of {@code AWS_CA_BUNDLE} and a limit for answers. */
final class S3Transport implements SdkHttpClient {
    /** The largest body of an answer. Longer ranges take several requests. */
    static final int MAX_ANSWER = 8 << 20;

    private static final ScopedValue<Boolean> STREAMING = ScopedValue.newInstance();

    private static final ScopedValue<Optional<URI>> PROXY = ScopedValue.newInstance();

    static {
        // By default the JDK sends no password to a proxy for a tunnel, not even one from the
        // proxy's URL.
        System.getProperties().putIfAbsent("jdk.http.auth.tunneling.disabledSchemes", "");
    }

    private final S3ProxyRoute route;
    private final SdkHttpClient client;

    S3Transport(AwsSettings settings) {
        route = new S3ProxyRoute(settings);
        Optional<SSLSocketFactory> sockets =
                settings.path("AWS_CA_BUNDLE")
                        .or(() -> settings.property("ca_bundle").map(Path::of))
                        .map(S3Transport::trusting);
        client =
                UrlConnectionHttpClient.create(url -> {
                    try {
                        HttpURLConnection connection = open(url.toURL(), PROXY.get().orElse(null));
                        if (connection instanceof HttpsURLConnection secure) {
                            sockets.ifPresent(secure::setSSLSocketFactory);
                        }
                        return connection;
                    } catch (IOException e) {
                        throw new UncheckedIOException(e);
                    }
                });
    }

    private static HttpURLConnection open(URL url, @Nullable URI proxy) throws IOException {
        if (proxy == null) {
            return (HttpURLConnection) url.openConnection();
        }
        var address = new InetSocketAddress(proxy.getHost(), S3ProxyRoute.port(proxy));
        var connection =
                (HttpURLConnection) url.openConnection(new Proxy(Proxy.Type.HTTP, address));
        String user = proxy.getUserInfo();
        if (user != null && url.getProtocol().equals("https")) {
            connection.setAuthenticator(new TunnelLogin(user.split(":", 2)));
        } else if (user != null) {
            // A streamed upload could not be repeated after a challenge.
            connection.setRequestProperty(
                    "Proxy-Authorization",
                    "Basic "
                            + Base64.getEncoder()
                                    .encodeToString(user.getBytes(StandardCharsets.UTF_8)));
        }
        return connection;
    }

    private static final class TunnelLogin extends Authenticator {
        private final PasswordAuthentication login;

        TunnelLogin(String[] parts) {
            login =
                    new PasswordAuthentication(
                            parts[0], parts.length > 1 ? parts[1].toCharArray() : new char[0]);
        }

        @Override
        protected @Nullable PasswordAuthentication getPasswordAuthentication() {
            return getRequestorType() == RequestorType.PROXY ? login : null;
        }
    }

    private static SSLSocketFactory trusting(Path bundle) {
        try {
            return Certificates.trusting(TlsFiles.read(null, null, bundle).parse().authorities())
                    .getSocketFactory();
        } catch (IOException | GeneralSecurityException e) {
            throw new StoreSettingsException(
                    "AWS_CA_BUNDLE: " + e.getMessage(), "Name a PEM file with certificates.");
        }
    }

    /** Makes a call that reads a successful answer itself, so that no copy of it is in the heap. */
    static <T> T streaming(Supplier<T> call) {
        return ScopedValue.where(STREAMING, true).call(call::get);
    }

    @Override
    public ExecutableHttpRequest prepareRequest(HttpExecuteRequest request) {
        URI url = request.httpRequest().getUri();
        URI proxy;
        try {
            proxy = route.proxyFor(url);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        ExecutableHttpRequest prepared =
                ScopedValue.where(PROXY, Optional.ofNullable(proxy))
                        .call(() -> client.prepareRequest(request));
        return new ExecutableHttpRequest() {
            @Override
            public HttpExecuteResponse call() throws IOException {
                HttpExecuteResponse response = send(prepared, url, proxy);
                return request.httpRequest().method() == SdkHttpMethod.HEAD
                                || response.responseBody().isEmpty()
                                || (STREAMING.isBound() && response.httpResponse().isSuccessful())
                        ? response
                        : whole(response);
            }

            @Override
            public void abort() {
                prepared.abort();
            }
        };
    }

    private HttpExecuteResponse send(ExecutableHttpRequest request, URI url, @Nullable URI proxy)
            throws IOException {
        try {
            HttpExecuteResponse response = request.call();
            route.answered(url, proxy, response.httpResponse().isSuccessful());
            return response;
        } catch (IOException | UncheckedIOException e) {
            if (proxy == null) {
                route.failedDirectly(url);
                throw e;
            }
            throw new S3Failure.OfProxy(proxy.getHost() + ":" + S3ProxyRoute.port(proxy), e);
        }
    }

    /** The SDK's parser would report a broken connection as a malformed answer, which is final. */
    private static HttpExecuteResponse whole(HttpExecuteResponse response) throws IOException {
        ByteArrayOutputStream body = new ByteArrayOutputStream();
        try (InputStream in = response.responseBody().orElseThrow()) {
            byte[] part = new byte[64 << 10];
            for (int count = in.read(part); count >= 0; count = in.read(part)) {
                if (body.size() + count > MAX_ANSWER) {
                    throw new IOException("the answer has more than 8 MiB");
                }
                body.write(part, 0, count);
                S3CallWatchdog.progressed();
            }
        }
        String length = response.httpResponse().firstMatchingHeader("Content-Length").orElse("");
        if (length.matches("\\d{1,18}") && body.size() < Long.parseLong(length)) {
            throw new IOException("the answer ends early");
        }
        return HttpExecuteResponse.builder()
                .response(response.httpResponse())
                .responseBody(
                        AbortableInputStream.create(new ByteArrayInputStream(body.toByteArray())))
                .build();
    }

    @Override
    public void close() {
        client.close();
    }
}
