package io.hadron.server.nodekey;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.hadron.client.ClientBuilder;
import io.hadron.client.HadronClient;
import io.hadron.client.HadronException;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.time.Duration;
import java.util.List;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLSocket;
import org.junit.jupiter.api.Test;

/** A client that dials a port between nodes must not be sent to look for a CA file. */
class WrongPortTest {
    @Test
    void aClientRecognizesTheNodeKey() throws IOException {
        SSLContext node = new NodeKey(List.of()).await().forSockets();
        try (ServerSocket port =
                node.getServerSocketFactory()
                        .createServerSocket(0, 0, InetAddress.ofLiteral("127.0.0.1"))) {
            Thread.ofPlatform().daemon().start(() -> serve(port));
            ClientBuilder client =
                    HadronClient.builder("hadron+tls://127.0.0.1:" + port.getLocalPort())
                            .connectTimeout(Duration.ofMinutes(2));
            assertThatThrownBy(client::connect)
                    .isInstanceOf(HadronException.Unauthorized.class)
                    .hasMessageContainingAll("is a node key", "listen.port");
        }
    }

    private static void serve(ServerSocket port) {
        while (!port.isClosed()) {
            try (var socket = (SSLSocket) port.accept()) {
                socket.startHandshake();
            } catch (IOException e) {
                // the client has refused the key, or the test has ended
            }
        }
    }
}
