package io.hadron.operations.backup.store;

import io.hadron.operations.OperationFailure;
import io.hadron.proto.tls.Certificates;
import io.hadron.proto.tls.TlsFiles;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.net.HttpURLConnection;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.util.Optional;
import java.util.function.Supplier;
import javax.net.ssl.HttpsURLConnection;
import javax.net.ssl.SSLSocketFactory;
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

    private final SdkHttpClient client;

    S3Transport(AwsSettings settings) {
        Optional<SSLSocketFactory> sockets =
                settings.path("AWS_CA_BUNDLE")
                        .or(() -> settings.property("ca_bundle").map(Path::of))
                        .map(S3Transport::trusting);
        client =
                UrlConnectionHttpClient.create(url -> {
                    try {
                        var connection = (HttpURLConnection) url.toURL().openConnection();
                        if (connection instanceof HttpsURLConnection secure) {
                            sockets.ifPresent(secure::setSSLSocketFactory);
                        }
                        return connection;
                    } catch (IOException e) {
                        throw new UncheckedIOException(e);
                    }
                });
    }

    private static SSLSocketFactory trusting(Path bundle) {
        try {
            return Certificates.trusting(TlsFiles.read(null, null, bundle).parse().authorities())
                    .getSocketFactory();
        } catch (IOException | GeneralSecurityException e) {
            throw OperationFailure.usage(
                    "AWS_CA_BUNDLE: " + e.getMessage(), "Name a PEM file with certificates.");
        }
    }

    /** Makes a call that reads a successful answer itself, so that no copy of it is in the heap. */
    static <T> T streaming(Supplier<T> call) {
        return ScopedValue.where(STREAMING, true).call(call::get);
    }

    @Override
    public ExecutableHttpRequest prepareRequest(HttpExecuteRequest request) {
        ExecutableHttpRequest prepared = client.prepareRequest(request);
        return new ExecutableHttpRequest() {
            @Override
            public HttpExecuteResponse call() throws IOException {
                HttpExecuteResponse response = prepared.call();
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
                S3Watch.progressed();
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
