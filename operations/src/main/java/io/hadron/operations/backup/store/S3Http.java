package io.hadron.operations.backup.store;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.hadron.operations.OperationFailure;
import io.hadron.proto.tls.Certificates;
import io.hadron.proto.tls.TlsFiles;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.net.http.HttpClient;
import java.net.http.HttpHeaders;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.ByteBuffer;
import java.nio.channels.UnresolvedAddressException;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.cert.CertificateException;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Sends requests to S3, and repeats them after temporary failures. */
final class S3Http implements AutoCloseable {
    /** The largest body of an answer. Longer ranges take several requests. */
    static final int MAX_ANSWER = 8 << 20;

    private static final int ATTEMPTS = 8;

    /** About five minutes: an outage would cost a point or a restore hours of work. */
    private static final int ATTEMPTS_AFTER_SUCCESS = 25;

    private static final int MOST_DOUBLINGS = 6;
    private static final Duration NOTICE = Duration.ofSeconds(2);
    private static final Set<Integer> TEMPORARY = Set.of(408, 409, 429, 500, 502, 503, 504);

    /** A final answer, which may be a refusal. */
    record Answer(S3Request request, int status, HttpHeaders headers, ByteBuffer body) {
        String header(String name) {
            return headers.firstValue(name).orElse("");
        }

        S3Xml xml() {
            return new S3Xml(UTF_8.decode(body.duplicate()).toString());
        }

        /** Returns whether the object is absent, in a bucket that exists. */
        boolean isAbsent() {
            return status == 404 && !xml().first("Code").equals("NoSuchBucket");
        }

        Answer ok() throws IOException {
            if (status / 100 != 2) {
                throw failure(reason());
            }
            return this;
        }

        IOException failure(String reason) {
            return new IOException("cannot " + request.action() + ": " + reason);
        }

        private boolean isTemporary() {
            return TEMPORARY.contains(status)
                    || (status == 400 && xml().first("Code").equals("RequestTimeout"));
        }

        private String reason() {
            S3Xml error = xml();
            String code = error.first("Code");
            String advice =
                    switch (code) {
                        case "PermanentRedirect", "AuthorizationHeaderMalformed" ->
                                "set AWS_REGION to the bucket's region "
                                        + header("x-amz-bucket-region");
                        case "InvalidAccessKeyId" -> "check AWS_ACCESS_KEY_ID";
                        case "SignatureDoesNotMatch" -> "check AWS_SECRET_ACCESS_KEY";
                        case "ExpiredToken", "InvalidToken" ->
                                "renew the keys and AWS_SESSION_TOKEN";
                        case "RequestTimeTooSkewed" -> "set this machine's clock";
                        case "NoSuchBucket" -> "check its name, or create the bucket";
                        case "InvalidObjectState" -> "bring the object back from its archive class";
                        default -> "";
                    };
            String said =
                    "%.300s"
                            .formatted(
                                    code.isEmpty()
                                            ? ""
                                            : " " + code + " (" + error.first("Message") + ")");
            return ("HTTP " + status + said + (advice.isEmpty() ? "" : "; " + advice))
                    .replaceAll("\\p{Cntrl}", " ")
                    .strip();
        }
    }

    private final HttpClient client;
    private final S3Signer signer;
    private final S3Times times;
    private final Consumer<String> say;
    private volatile boolean worked;

    S3Http(Map<String, String> environment, S3Times times, Consumer<String> say) {
        this.signer = S3Signer.of(environment);
        this.client = client(environment.getOrDefault("AWS_CA_BUNDLE", "").strip());
        this.times = times;
        this.say = say;
    }

    private static HttpClient client(String bundle) {
        HttpClient.Builder builder = HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1);
        try {
            if (!bundle.isEmpty()) {
                builder.sslContext(
                        Certificates.trusting(
                                TlsFiles.read(null, null, Path.of(bundle)).parse().authorities()));
            }
        } catch (IOException | GeneralSecurityException e) {
            throw OperationFailure.usage(
                    "AWS_CA_BUNDLE: " + e.getMessage(), "Name a PEM file with certificates.");
        }
        return builder.build();
    }

    Answer send(S3Request request) throws IOException {
        for (int attempt = 1; ; attempt++) {
            String problem;
            boolean last = attempt >= (worked ? ATTEMPTS_AFTER_SUCCESS : ATTEMPTS);
            try {
                Answer answer = sendOnce(request);
                if (!answer.isTemporary()) {
                    worked = true;
                    return answer;
                }
                problem = answer.reason();
            } catch (InterruptedIOException e) {
                throw e;
            } catch (IOException e) {
                problem = request.url().getAuthority() + ": " + describe(e);
                last |= isCausedBy(e, CertificateException.class);
            }
            String message = "cannot " + request.action() + ": " + problem;
            if (last) {
                worked = false;
                throw new IOException(message);
            }
            say.accept(message + "; trying again");
            S3Times.sleep(times.pause().multipliedBy(1L << Math.min(attempt - 1, MOST_DOUBLINGS)));
        }
    }

    Answer sendOnce(S3Request request) throws IOException {
        AtomicLong progress = new AtomicLong(System.nanoTime());
        HttpRequest.Builder builder =
                HttpRequest.newBuilder(request.url())
                        .method(request.method(), publisher(request.body(), progress));
        signer.sign(request, Instant.now()).forEach(builder::header);
        ByteArrayOutputStream body = new ByteArrayOutputStream();
        HttpResponse.BodyHandler<Void> collector =
                BodyHandlers.ofByteArrayConsumer(part -> {
                    progress.set(System.nanoTime());
                    part.ifPresent(body::writeBytes);
                });
        HttpResponse<Void> response =
                await(
                        request,
                        client.sendAsync(
                                builder.build(), BodyHandlers.limiting(collector, MAX_ANSWER)),
                        progress);
        return new Answer(
                request,
                response.statusCode(),
                response.headers(),
                ByteBuffer.wrap(body.toByteArray()));
    }

    private static HttpRequest.BodyPublisher publisher(S3Request.Body body, AtomicLong progress) {
        RangeStream.Source watched =
                (into, at) -> {
                    progress.set(System.nanoTime());
                    return body.source().read(into, at);
                };
        return body.length() == 0
                ? BodyPublishers.noBody()
                : BodyPublishers.fromPublisher(
                        BodyPublishers.ofInputStream(
                                () -> new RangeStream(watched, 0, body.length())),
                        body.length());
    }

    /** The client's own timeout would end a slow upload, and would miss a download that hangs. */
    private <T> T await(S3Request request, Future<T> response, AtomicLong progress)
            throws IOException {
        boolean told = false;
        try {
            while (true) {
                try {
                    return response.get(100, TimeUnit.MILLISECONDS);
                } catch (TimeoutException e) {
                    Duration silent = Duration.ofNanos(System.nanoTime() - progress.get());
                    if (silent.compareTo(times.silence()) > 0) {
                        throw new IOException("no answer for " + silent.toSeconds() + " s", e);
                    }
                    if (!told && silent.compareTo(NOTICE) > 0) {
                        told = true;
                        say.accept(
                                "waiting for "
                                        + request.url().getAuthority()
                                        + " to "
                                        + request.action());
                    }
                }
            }
        } catch (InterruptedException _) {
            throw S3Times.interrupted();
        } catch (ExecutionException e) {
            throw new IOException(Objects.requireNonNull(e.getCause()).getMessage(), e);
        } finally {
            response.cancel(true);
        }
    }

    private static String describe(IOException failure) {
        if (isCausedBy(failure, UnresolvedAddressException.class)) {
            return "unknown host";
        }
        if (isCausedBy(failure, CertificateException.class)) {
            return "its certificate is not trusted ("
                    + failure.getMessage()
                    + "); name its authority in AWS_CA_BUNDLE";
        }
        return Objects.requireNonNullElse(failure.getMessage(), "no connection");
    }

    private static boolean isCausedBy(@Nullable Throwable failure, Class<?> kind) {
        return failure != null
                && (kind.isInstance(failure) || isCausedBy(failure.getCause(), kind));
    }

    @Override
    public void close() {
        client.shutdownNow();
    }
}
