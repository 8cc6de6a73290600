package io.hadron.server.registry;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.net.ConnectException;
import java.net.URI;
import java.net.URLEncoder;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.channels.UnresolvedAddressException;
import java.security.GeneralSecurityException;
import java.time.Duration;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.stream.Stream;
import javax.net.ssl.SSLException;
import org.jspecify.annotations.Nullable;

/**
 * Reads schemas through Confluent's REST API, bounded in size and time. It follows no redirect, so
 * the password reaches one host only. Blocks. Thread-safe.
 */
public final class RegistryHttp {
    public static final Duration PATIENCE = Duration.ofSeconds(5);

    private static final int MOST_BYTES = 1 << 20;
    static final int MOST_SUBJECT_CHARS = 1_000;

    /** After a timeout, all callers fail at once for this many times its length. */
    private static final int PAUSE_FACTOR = 3;

    /**
     * The JSON of a schema, or a problem. A problem quotes neither the address nor the answer.
     *
     * @param outage the problem holds for all schemas
     */
    public record Answer(String body, String problem, boolean outage) {}

    private final RegistryAccess access;
    private final Duration patience;
    private @Nullable HttpClient http;
    private volatile long pauseEndNanos = System.nanoTime();

    public RegistryHttp(RegistryAccess access, Duration patience) {
        this.access = access;
        this.patience = patience;
    }

    /** Reads a version of a subject, or with an empty subject the schema with this id. */
    public Answer read(String subject, int number) throws InterruptedException {
        if (subject.length() > MOST_SUBJECT_CHARS || leavesPath(subject)) {
            return new Answer("", "the schema refers to an invalid subject", false);
        }
        if (System.nanoTime() - pauseEndNanos < 0) {
            return late();
        }
        if (subject.isEmpty()) {
            return get("/schemas/ids/" + number, "schema " + number);
        }
        // Old records still need a version that was deleted softly.
        return get(
                "/subjects/"
                        + URLEncoder.encode(subject, UTF_8).replace("+", "%20")
                        + "/versions/"
                        + number
                        + "?deleted=true",
                "version " + number + " of " + subject);
    }

    /** Reads the array of the subjects that have the schema with this id. */
    Answer subjectsOf(int id) throws InterruptedException {
        return System.nanoTime() - pauseEndNanos < 0
                ? late()
                : get("/schemas/ids/" + id + "/subjects?deleted=true", "schema " + id);
    }

    /** A proxy may decode the slashes of a subject, and then resolve its dots. */
    private static boolean leavesPath(String subject) {
        return Stream.of(subject.split("[/\\\\;]")).anyMatch(".."::equals);
    }

    private Answer get(String path, String name) throws InterruptedException {
        HttpRequest.Builder request =
                HttpRequest.newBuilder(URI.create(access.base() + path))
                        .header(
                                "Accept",
                                "application/vnd.schemaregistry.v1+json, application/json");
        String authorization = access.authorization();
        if (authorization != null) {
            request.header("Authorization", authorization);
        }
        Future<HttpResponse<String>> pending;
        try {
            pending = send(request.build());
        } catch (IOException | GeneralSecurityException e) {
            return outage("a TLS file for the registry cannot be used: " + e.getMessage());
        }
        try {
            // The timeout of a request would not cover its body.
            return judge(pending.get(patience.toNanos(), TimeUnit.NANOSECONDS), name);
        } catch (ExecutionException e) {
            reset();
            return failed(e);
        } catch (TimeoutException e) {
            pauseEndNanos = System.nanoTime() + PAUSE_FACTOR * patience.toNanos();
            return late();
        } finally {
            pending.cancel(true);
        }
    }

    private synchronized Future<HttpResponse<String>> send(HttpRequest request)
            throws IOException, GeneralSecurityException {
        if (http == null) {
            http =
                    HttpClient.newBuilder()
                            .version(HttpClient.Version.HTTP_1_1)
                            .sslContext(access.tls())
                            .build();
        }
        return http.sendAsync(
                request, BodyHandlers.limiting(BodyHandlers.ofString(UTF_8), MOST_BYTES));
    }

    /** Closes the connections after their requests. The next request reads the PEM files again. */
    public synchronized void reset() {
        if (http != null) {
            http.shutdown();
            http = null;
        }
    }

    private static Answer judge(HttpResponse<String> response, String name) {
        int status = response.statusCode();
        return switch (status) {
            case 200 -> new Answer(response.body(), "", false);
            case 401 -> outage("the registry demands a valid username and password (status 401)");
            case 403 ->
                    new Answer(
                            "", "the registry denies access to " + name + " (status 403)", false);
            case 404 -> new Answer("", "the registry has no " + name, false);
            case 301, 302, 303, 307, 308 -> outage("the registry redirects; set its final address");
            default ->
                    new Answer(
                            "",
                            "the registry answers with status " + status,
                            status == 429 || status > 500);
        };
    }

    private static Answer failed(Throwable failure) {
        Answer answer =
                new Answer("", "the registry's answer broke off, or is larger than 1 MiB", false);
        for (Throwable cause = failure; cause != null; cause = cause.getCause()) {
            answer =
                    switch (cause) {
                        case GeneralSecurityException _ ->
                                outage(
                                        "the registry's certificate is not trusted, or names another host");
                        case SSLException _ -> outage("the TLS handshake with the registry failed");
                        case UnresolvedAddressException _ ->
                                outage("the registry's host name is unknown");
                        case ConnectException _ -> outage("the registry cannot be reached");
                        default -> answer;
                    };
        }
        return answer;
    }

    private Answer late() {
        return outage("the registry does not answer within " + patience.toSeconds() + " s");
    }

    private static Answer outage(String problem) {
        return new Answer("", problem, true);
    }
}
