package io.hadron.tier;

import static io.hadron.server.fixture.InProcessBroker.until;
import static io.hadron.tier.BlockingBucket.failure;
import static io.hadron.tier.BlockingBucket.value;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpHandler;
import com.sun.net.httpserver.HttpServer;
import io.hadron.control.tier.TierBucket.Content;
import io.hadron.control.tier.TierBucket.Done;
import io.hadron.control.tier.TierBucket.Parts;
import io.hadron.fixtures.s3.MinioServer;
import io.hadron.tier.BlockingBucket.Bytes;
import java.io.IOException;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests the answers that MinIO does not give, with a bucket and STS on one loopback port. */
class S3AnswersTest {
    private final List<String> signatures = new CopyOnWriteArrayList<>();
    private final Set<Integer> connections = ConcurrentHashMap.newKeySet();
    private volatile HttpHandler handler = exchange -> range(exchange, "bytes 0-3/4");
    private HttpServer server;
    private String endpoint;
    private BlockingBucket bucket;

    @TempDir private Path keys;

    @BeforeEach
    void start() throws IOException {
        server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.createContext(
                "/bucket",
                exchange -> {
                    signatures.add(exchange.getRequestHeaders().getFirst("Authorization"));
                    connections.add(exchange.getRemoteAddress().getPort());
                    handler.handle(exchange);
                });
        server.start();
        endpoint = "http://127.0.0.1:" + server.getAddress().getPort();
        bucket =
                BlockingBucket.open(
                        "s3://bucket",
                        endpoint,
                        MinioServer.credentials(keys),
                        Map.of("TMPDIR", "/nonexistent"));
    }

    @AfterEach
    void stop() {
        bucket.close();
        server.stop(0);
    }

    private static void answer(HttpExchange exchange, int status, String body) throws IOException {
        try (exchange) {
            exchange.getRequestBody().transferTo(OutputStream.nullOutputStream());
            exchange.sendResponseHeaders(status, body.length());
            exchange.getResponseBody().write(body.getBytes(UTF_8));
        }
    }

    private static void range(HttpExchange exchange, String range) throws IOException {
        exchange.getResponseHeaders().set("Content-Range", range);
        answer(exchange, 206, "four");
    }

    private String problem(HttpHandler answer) {
        handler = answer;
        return failure(bucket.get("c/identity"));
    }

    @Test
    void aBrokenAnswerIsNeitherAMissingNorAShortFile() {
        assertThat(problem(e -> answer(e, 404, "<html>no route</html>"))).contains("HTTP 404");
        assertThat(problem(e -> answer(e, 200, "<html>sign in</html>")))
                .contains("check the endpoint", "tier.endpoint is " + endpoint);
        assertThat(problem(e -> range(e, "bytes 0-8/9"))).contains("ends early");
        assertThat(problem(e -> range(e, "bytes 1-4/5"))).contains("Range");
    }

    @Test
    void aRefusalNamesItsRemedyAndNoSecret() throws IOException {
        Files.writeString(keys.resolve("session-token"), "secret-token");
        Map.of(
                        "InvalidObjectState",
                        "archive class",
                        "AccessDenied",
                        "the keys of tier.credentials",
                        "AuthorizationHeaderMalformed",
                        "set tier.region",
                        "ExpiredToken",
                        "session-token in tier.credentials")
                .forEach((code, advice) -> {
                    String body =
                            "<Error><Code>"
                                    + code
                                    + "</Code><Message>secret-token</Message></Error>";
                    assertThat(problem(e -> answer(e, 403, body)))
                            .contains("s3://bucket/c/identity", code, advice)
                            .doesNotContain("secret-token", "AWS_");
                });
    }

    @Test
    void connectionsAreReusedAndKeysFollowTheirFiles() throws IOException {
        for (int i = 0; i < 10; i++) {
            assertThat(value(bucket.get("c/identity"))).isEqualTo(4);
        }
        assertThat(connections).hasSizeLessThan(5);
        Files.writeString(keys.resolve("access-key"), "renewed");
        until(() ->
                bucket.get("c/identity") instanceof Done
                        && signatures.getLast().contains("=renewed/"));
    }

    @Test
    void anUploadIsOneRequestThatBeginsBeforeItsContentIsRead() {
        Bytes bytes = new Bytes(new byte[32 << 20]);
        AtomicInteger partsWhileSending = new AtomicInteger();
        handler = exchange -> answer(exchange, 200, "");
        Content watched =
                new Content() {
                    @Override
                    public long size() {
                        return bytes.size();
                    }

                    @Override
                    public Parts open() {
                        Parts parts = bytes.open();
                        return () -> {
                            partsWhileSending.addAndGet(signatures.size());
                            return parts.next();
                        };
                    }
                };
        assertThat(value(bucket.put("c/s/0/a", watched))).isTrue();
        assertThat(signatures).hasSize(1);
        assertThat(partsWhileSending).hasPositiveValue();
    }

    @Test
    void aWebIdentityGetsItsKeysFromSts() throws IOException {
        List<String> asked = new CopyOnWriteArrayList<>();
        server.createContext(
                "/",
                exchange -> {
                    asked.add(new String(exchange.getRequestBody().readAllBytes(), UTF_8));
                    answer(
                            exchange,
                            200,
                            """
                            <%1$sResponse><%1$sResult><Credentials><AccessKeyId>issued</AccessKeyId>
                            <SecretAccessKey>dummy</SecretAccessKey><SessionToken>dummy</SessionToken>
                            <Expiration>2999-01-01T00:00:00Z</Expiration></Credentials></%1$sResult></%1$sResponse>
                            """
                                    .formatted("AssumeRoleWithWebIdentity"));
                });
        Path token = keys.resolve("token");
        var variables =
                Map.of(
                        "AWS_ROLE_ARN",
                        "role",
                        "AWS_WEB_IDENTITY_TOKEN_FILE",
                        token.toString(),
                        "AWS_ENDPOINT_URL_STS",
                        endpoint);
        try (var role = BlockingBucket.open("s3://bucket", endpoint, Path.of(""), variables)) {
            assertThat(failure(role.get("c/identity"))).contains(token + " does not exist");
            Files.writeString(token, "proof\n");
            value(role.get("c/identity"));
            value(role.get("c/identity"));
        }
        assertThat(asked)
                .singleElement()
                .asString()
                .contains("RoleArn=role", "WebIdentityToken=proof", "hadron-tier");
        assertThat(signatures).hasSize(2).allMatch(signature -> signature.contains("=issued/"));
    }

    @Test
    void withoutKeysTheSettingIsNamed() {
        var variables = Map.of("AWS_EC2_METADATA_SERVICE_ENDPOINT", endpoint);
        try (var keyless = BlockingBucket.open("s3://bucket", endpoint, Path.of(""), variables)) {
            assertThat(failure(keyless.get("c/identity"))).contains("tier.credentials");
        }
    }
}
