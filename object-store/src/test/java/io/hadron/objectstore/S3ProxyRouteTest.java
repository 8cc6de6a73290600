package io.hadron.objectstore;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class S3ProxyRouteTest {
    private final List<String> asked = new CopyOnWriteArrayList<>();
    private final Map<String, String> environment =
            new HashMap<>(Map.of("AWS_ACCESS_KEY_ID", "dummy", "AWS_SECRET_ACCESS_KEY", "dummy"));

    @AutoClose
    private final ServerSocket proxy = new ServerSocket(0, 50, InetAddress.getLoopbackAddress());

    /** Bound, but not listening. */
    @AutoClose private final Socket closed = new Socket();

    S3ProxyRouteTest() throws IOException {
        closed.bind(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0));
        String url = "http://me:p%40ss@127.0.0.1:" + proxy.getLocalPort();
        environment.putAll(Map.of("HTTP_PROXY", url, "https_proxy", url));
        Thread.startVirtualThread(this::serve);
    }

    private void serve() {
        while (!proxy.isClosed()) {
            try (Socket client = proxy.accept()) {
                String head =
                        new BufferedReader(
                                        new InputStreamReader(
                                                client.getInputStream(), StandardCharsets.UTF_8))
                                .lines()
                                .takeWhile(line -> !line.isEmpty())
                                .collect(Collectors.joining("\n"));
                asked.add(head);
                client.getOutputStream()
                        .write(
                                ("HTTP/1.1 "
                                                + (head.startsWith("CONNECT") ? 403 : 204)
                                                + " X\r\nConnection: close\r\n\r\n")
                                        .getBytes(StandardCharsets.UTF_8));
            } catch (IOException _) {
                // The test is over, or the client has left.
            }
        }
    }

    private void delete(String endpoint) throws IOException {
        try (S3ObjectStore store =
                new S3ObjectStore(
                        S3Location.of("s3://bucket"),
                        new AwsSettings(environment, endpoint),
                        new S3Timeouts(Duration.ZERO, Duration.ofMinutes(1), Duration.ZERO),
                        _ -> {})) {
            store.delete("a");
        }
    }

    private String unreachable(String scheme) {
        return scheme + "://127.0.0.1:" + closed.getLocalPort();
    }

    @Test
    void anUnreachableServerIsAskedThroughTheProxy() throws IOException {
        delete(unreachable("http"));
        assertThat(asked)
                .singleElement()
                .asString()
                .startsWith("DELETE " + unreachable("http") + "/bucket/a ")
                .contains("Proxy-Authorization: Basic bWU6cEBzcw==");
    }

    @Test
    void aRefusedTunnelNamesTheProxyWithoutItsPassword() {
        assertThatThrownBy(() -> delete(unreachable("https")))
                .hasMessageContaining("through the proxy 127.0.0.1:" + proxy.getLocalPort())
                .hasMessageNotContaining("me:");
        assertThat(asked.getFirst()).startsWith("CONNECT");
    }

    @Test
    void aReachableServerGetsNoDetour() throws IOException {
        try (FakeAws aws = new FakeAws()) {
            delete(aws.url);
            assertThat(aws.signers).hasSize(1);
        }
        assertThat(asked).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"*", "example.com, 127.0.0.1", "127.0.0.1:9000"})
    void anExemptServerIsNeverAskedThroughTheProxy(String exempt) {
        environment.put("NO_PROXY", exempt);
        assertThatThrownBy(() -> delete(unreachable("http"))).hasMessageContaining("no connection");
        assertThat(asked).isEmpty();
    }

    @Test
    void theBucketMayBePartOfTheHost() throws IOException {
        environment.put("AWS_S3_ADDRESSING_STYLE", "virtual");
        delete("http://localhost:" + closed.getLocalPort());
        assertThat(asked.getFirst()).startsWith("DELETE http://bucket.localhost:");
    }

    @Test
    void aDirectoryBucketIsRefused() {
        assertThatThrownBy(() -> S3Location.of("s3://fast--use1-az4--x-s3/p"))
                .hasMessageContaining("directory bucket");
    }
}
