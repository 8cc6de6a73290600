package io.hadron.objectstore;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.BiPredicate;
import java.util.function.Consumer;

/**
 * A bucket, STS, and the services for the roles of containers and instances, on one loopback port.
 */
final class FakeAws implements AutoCloseable {
    final Map<String, String> tags = new ConcurrentHashMap<>();
    final Set<String> expired = ConcurrentHashMap.newKeySet();
    final Set<String> headerNames = ConcurrentHashMap.newKeySet();

    /** The key of each request to the bucket. */
    final List<String> signers = new CopyOnWriteArrayList<>();

    /** Path, key and body of each request for keys. */
    final List<String> asked = new CopyOnWriteArrayList<>();

    final String url;
    volatile BiPredicate<String, String> matches = (given, tag) -> given.equals("\"" + tag + "\"");
    volatile boolean knowsIfNoneMatch = true;
    volatile boolean givesKeys = true;
    volatile Duration life = Duration.ofHours(1);
    private final Map<String, String> objects = new ConcurrentHashMap<>();
    private final HttpServer server;

    FakeAws() throws IOException {
        server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.createContext("/bucket", this::bucket);
        server.createContext("/", this::keys);
        // An interrupted client can leave a request unfinished, which must not hold up the others.
        server.setExecutor(Thread::startVirtualThread);
        server.start();
        url = "http://127.0.0.1:" + server.getAddress().getPort();
    }

    /** Returns variables without keys, with which every provider stays on this port. */
    Map<String, String> environment(Path home) {
        return new HashMap<>(
                Map.of(
                        "HOME",
                        home.toString(),
                        "AWS_ENDPOINT_URL_S3",
                        url,
                        "AWS_ENDPOINT_URL_STS",
                        url,
                        "AWS_EC2_METADATA_SERVICE_ENDPOINT",
                        url));
    }

    static S3ObjectStore store(
            Map<String, String> environment, Duration lease, Consumer<String> say)
            throws IOException {
        return new S3ObjectStore(
                S3Location.of("s3://bucket"),
                new AwsSettings(environment, null),
                new S3Timeouts(Duration.ZERO, Duration.ofMinutes(1), lease),
                say);
    }

    private static String signer(HttpExchange exchange) {
        return String.valueOf(exchange.getRequestHeaders().getFirst("Authorization"))
                .replaceAll(".*Credential=([^/]*)/.*", "$1");
    }

    private void keys(HttpExchange exchange) throws IOException {
        String path = exchange.getRequestURI().getPath();
        String body = new String(exchange.getRequestBody().readAllBytes(), UTF_8);
        if (path.endsWith("/api/token") || path.endsWith("/security-credentials/")) {
            answer(exchange, 200, "dummy");
            return;
        }
        asked.add(path + " " + signer(exchange) + " " + body);
        String key = "issued" + asked.size();
        Instant end = Instant.now().plus(life).truncatedTo(ChronoUnit.SECONDS);
        if (!givesKeys) {
            answer(
                    exchange,
                    403,
                    "<ErrorResponse><Error><Code>AccessDenied</Code><Message>not trusted</Message></Error></ErrorResponse>");
        } else if (body.startsWith("Action=")) {
            answer(
                    exchange,
                    200,
                    """
                    <%1$sResponse><%1$sResult><Credentials><AccessKeyId>%2$s</AccessKeyId>
                    <SecretAccessKey>dummy</SecretAccessKey><SessionToken>dummy</SessionToken>
                    <Expiration>%3$s</Expiration></Credentials></%1$sResult></%1$sResponse>
                    """
                            .formatted(body.replaceAll(".*Action=(\\w+).*", "$1"), key, end));
        } else {
            answer(
                    exchange,
                    200,
                    """
                    {"AccessKeyId": "%s", "SecretAccessKey": "dummy", "Token": "dummy", "Expiration": "%s"}
                    """
                            .formatted(key, end));
        }
    }

    private void bucket(HttpExchange exchange) throws IOException {
        String key = exchange.getRequestURI().getPath().replaceFirst("/bucket/?", "");
        String body = new String(exchange.getRequestBody().readAllBytes(), UTF_8);
        headerNames.addAll(exchange.getRequestHeaders().keySet());
        signers.add(signer(exchange));
        if (expired.contains(signer(exchange))) {
            answer(exchange, 400, "<Error><Code>ExpiredToken</Code></Error>");
        } else if (key.isEmpty()) {
            answer(
                    exchange,
                    200,
                    "<ListBucketResult><IsTruncated>false</IsTruncated></ListBucketResult>");
        } else if (exchange.getRequestMethod().equals("PUT")) {
            put(exchange, key, body);
        } else if (exchange.getRequestMethod().equals("DELETE")) {
            tags.remove(key);
            answer(exchange, 204, "");
        } else {
            exchange.getResponseHeaders().set("ETag", "\"" + tags.get(key) + "\"");
            answer(exchange, tags.containsKey(key) ? 200 : 404, objects.getOrDefault(key, ""));
        }
    }

    private synchronized void put(HttpExchange exchange, String key, String body)
            throws IOException {
        String wanted = exchange.getRequestHeaders().getFirst("If-Match");
        boolean mustBeNew =
                knowsIfNoneMatch && exchange.getRequestHeaders().containsKey("If-None-Match");
        if ((mustBeNew && tags.containsKey(key))
                || (wanted != null && !matches.test(wanted, tags.get(key)))) {
            answer(exchange, 412, "");
            return;
        }
        objects.put(key, body);
        tags.put(key, UUID.randomUUID().toString());
        exchange.getResponseHeaders().set("ETag", "\"" + tags.get(key) + "\"");
        answer(exchange, 200, "");
    }

    private static void answer(HttpExchange exchange, int status, String body) throws IOException {
        try (exchange) {
            exchange.sendResponseHeaders(status, body.isEmpty() ? -1 : body.length());
            if (!body.isEmpty()) {
                exchange.getResponseBody().write(body.getBytes(UTF_8));
            }
        }
    }

    @Override
    public void close() {
        server.stop(0);
    }
}
