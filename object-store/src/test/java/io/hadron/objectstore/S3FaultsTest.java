package io.hadron.objectstore;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.sun.net.httpserver.HttpHandler;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** A server that follows a script. Its last answer repeats. */
class S3FaultsTest {
    private static final Map<String, String> KEYS =
            Map.of("AWS_ACCESS_KEY_ID", "dummy", "AWS_SECRET_ACCESS_KEY", "dummy");

    private final List<String> requests = new CopyOnWriteArrayList<>();
    private final List<String> said = new CopyOnWriteArrayList<>();
    private Duration silence = Duration.ofMinutes(1);
    private HttpServer server;
    private S3ObjectStore store;

    private void serve(HttpHandler... script) throws IOException {
        server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.createContext(
                "/",
                exchange -> {
                    exchange.getRequestBody().readAllBytes();
                    requests.add(exchange.getRequestMethod() + " " + exchange.getRequestURI());
                    script[Math.min(requests.size(), script.length) - 1].handle(exchange);
                });
        server.start();
        var settings = new AwsSettings(KEYS, "http://127.0.0.1:" + server.getAddress().getPort());
        store =
                new S3ObjectStore(
                        S3Location.of("s3://bucket/p"),
                        settings,
                        new S3Timeouts(Duration.ZERO, silence, Duration.ZERO),
                        said::add);
    }

    private static HttpHandler answer(int status, String body) {
        return exchange -> {
            exchange.getResponseHeaders().putIfAbsent("Etag", List.of("\"1\""));
            exchange.sendResponseHeaders(status, body.isEmpty() ? -1 : body.length());
            if (!body.isEmpty()) {
                exchange.getResponseBody().write(body.getBytes(UTF_8));
            }
            exchange.close();
        };
    }

    private static HttpHandler page(String key, String more) {
        return answer(
                200,
                "<ListBucketResult><Contents><Key>"
                        + key
                        + "</Key><Size>3</Size></Contents>"
                        + more
                        + "</ListBucketResult>");
    }

    @AfterEach
    void stop() {
        store.close();
        server.stop(0);
    }

    @Test
    void aListingGoesOnAfterThrottling() throws IOException {
        serve(
                page(
                        "p/a",
                        "<IsTruncated>true</IsTruncated><NextContinuationToken>x+/=</NextContinuationToken>"),
                answer(503, "<Error><Code>SlowDown</Code></Error>"),
                page("p/b", ""));

        assertThat(store.list()).extracting(ObjectStore.Entry::name).containsExactly("a", "b");
        assertThat(requests.getLast()).containsPattern("continuation-token=x%2B%2F%3D(&|$)");
        assertThat(said).anyMatch(line -> line.contains("SlowDown"));
    }

    @Test
    void aWebPageIsNoEmptyBucket() throws IOException {
        serve(answer(200, "<html>Sign in</html>"));

        assertThatThrownBy(store::list).hasMessageContaining("check the endpoint");
    }

    @Test
    void anUploadWhoseAnswerWasLostSucceeds() throws IOException {
        var id = new AtomicReference<String>();
        serve(
                exchange -> {
                    id.set(exchange.getRequestHeaders().getFirst("x-amz-meta-upload"));
                    exchange.close();
                },
                answer(412, ""),
                exchange -> {
                    exchange.getResponseHeaders().set("x-amz-meta-upload", id.get());
                    answer(200, "").handle(exchange);
                });

        store.put("a", new byte[3]);

        assertThat(requests)
                .containsExactly("PUT /bucket/p/a", "PUT /bucket/p/a", "HEAD /bucket/p/a");
    }

    @Test
    void aDownloadThatHangsIsRepeatedFromItsStart() throws IOException {
        silence = Duration.ofSeconds(1);
        serve(
                exchange -> {
                    exchange.sendResponseHeaders(206, 3);
                    exchange.getResponseBody().write('a');
                    exchange.getResponseBody().flush();
                },
                answer(206, "abc"));

        assertThat(store.read("a", 4, 3)).hasContent("abc");
        assertThat(said).anyMatch(line -> line.contains("no answer for"));
    }

    @Test
    void aLastingFailureNamesTheFile() throws IOException {
        serve(answer(500, ""));

        assertThatThrownBy(() -> store.delete("a"))
                .hasMessage("cannot delete s3://bucket/p/a: HTTP 500");
    }

    @Test
    void aWriterThatHasLostItsLockDeletesNothing() throws IOException {
        serve(
                page("p/a", ""),
                answer(404, ""),
                answer(200, ""),
                answer(200, ""),
                answer(412, ""),
                answer(412, ""),
                exchange -> {
                    exchange.getResponseHeaders().set("ETag", "\"2\"");
                    answer(exchange.getRequestMethod().equals("PUT") ? 412 : 200, "other 1")
                            .handle(exchange);
                });

        assertThatThrownBy(store::lock).isInstanceOf(ObjectStore.Taken.class);
        assertThatThrownBy(() -> store.delete("a")).isInstanceOf(ObjectStore.Taken.class);
        store.close();

        assertThat(requests).noneMatch(request -> request.startsWith("DELETE"));
    }

    @Test
    void aDeletedLockIsNoOtherRun() throws IOException {
        serve(page("p/a", ""), answer(404, ""), answer(200, ""), answer(404, ""));
        assertThatThrownBy(store::lock)
                .isNotInstanceOf(ObjectStore.Taken.class)
                .hasMessageContaining("was deleted");
    }

    @Test
    void aServiceThatHasWorkedIsAwaitedLonger() throws IOException {
        serve(
                answer(204, ""),
                exchange -> answer(requests.size() < 20 ? 503 : 204, "").handle(exchange));
        store.delete("a");
        store.delete("b");
        assertThat(requests).hasSize(20);
    }

    @Test
    void anUploadHasTheChecksumThatObjectLockDemands() throws IOException {
        var md5 = new AtomicReference<String>();
        serve(exchange -> {
            md5.set(exchange.getRequestHeaders().getFirst("Content-MD5"));
            answer(200, "").handle(exchange);
        });
        store.put("a", "abc".getBytes(UTF_8));
        assertThat(md5).hasValue("kAFQmDzST7DWlj99KOF/cg==");
    }

    @Test
    void anAnswerThatBreaksOffIsRepeated() throws IOException {
        serve(
                exchange -> {
                    exchange.sendResponseHeaders(206, 3);
                    exchange.getResponseBody().write('a');
                    exchange.getResponseBody().flush();
                    throw new IOException("the server drops the connection");
                },
                answer(206, "abc"));
        assertThat(store.read("a", 4, 3)).hasContent("abc");
    }

    @Test
    void anUploadThatHangsIsRepeated() throws IOException {
        silence = Duration.ofSeconds(1);
        serve(answer(200, ""));
        server.createContext("/bucket/p/a", _ -> server.removeContext("/bucket/p/a"));
        store.put("a", new byte[16 << 20]);
        assertThat(said).anyMatch(line -> line.contains("no answer for"));
    }

    @Test
    void textThatIsNoXmlIsNoListing() throws IOException {
        serve(answer(200, "<!DOCTYPE html><p>Sign in"));
        assertThatThrownBy(store::list).hasMessageContaining("check the endpoint");
        assertThat(requests).hasSize(1);
    }
}
