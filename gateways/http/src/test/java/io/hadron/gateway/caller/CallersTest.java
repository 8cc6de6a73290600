package io.hadron.gateway.caller;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.hadron.gateway.Http;
import io.hadron.gateway.TestNode;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.OS;

@Tag("slow")
class CallersTest {
    private final TestNode node = TestNode.secured();

    private static void endsUnauthorized(Http.Events events) {
        Http.Event last = events.nextData();
        assertThat(last.name()).isEqualTo("failure");
        assertThat(last.json().at("/error/code").asText()).isEqualTo("UNAUTHORIZED");
        assertThat(events.ended()).isTrue();
    }

    @Test
    void aRevocationEndsEventStreamsInEveryMode() {
        for (TestNode each : List.of(node, TestNode.open())) {
            String name = each.namespace();
            Http http =
                    each.http(
                            each.client()
                                    .admin()
                                    .access()
                                    .createToken(name, List.of("admin"))
                                    .secret());
            http.put("/streams/" + name + "/s").ok();
            try (Http.Events records = http.events("/streams/" + name + "/s/records");
                    Http.Events topic = http.events("/topics/" + name)) {
                http.delete("/tokens/" + name).ok();
                endsUnauthorized(records);
                endsUnauthorized(topic);
            }
        }
    }

    @Test
    void aKnownTokenExpires() {
        Http http =
                node.http(
                        node.client()
                                .admin()
                                .access()
                                .createToken(
                                        node.namespace(), List.of("viewer"), Duration.ofMillis(500))
                                .secret());
        TestNode.until(() -> http.get("/session").status() == 401);
        assertThat(http.get("/session").error(401).get("message").asText()).contains("expired");
    }

    @Test
    void aStrangerIsRefusedBeforeItsBody() throws IOException {
        assertThat(status("127.0.0.1", "POST /api/v1/apply", "Content-Length: 8000000", ""))
                .contains(" 401 ");
    }

    @Test
    void theAuditTrailHasEachClientsOwnAddress() throws IOException {
        assumeTrue(OS.LINUX.isCurrentOs(), "needs several loopback addresses");
        String name = node.namespace();
        String bearer = "Authorization: Bearer " + node.token("admin");
        for (int i = 2; i <= 3; i++) {
            assertThat(status("127.0.0." + i, "PUT /api/v1/streams/" + name + "/s" + i, bearer, ""))
                    .contains(" 200 ");
        }
        String login = "{\"user\":\"nobody\",\"password\":\"wrong password\"}";
        assertThat(
                        status(
                                "127.0.0.4",
                                "POST /api/v1/session",
                                "Content-Length: " + login.length(),
                                login))
                .contains(" 401 ");

        awaitAudit("127.0.0.2:", name + "/s2");
        awaitAudit("127.0.0.3:", name + "/s3");
        awaitAudit("127.0.0.4:", "UNAUTHORIZED");
    }

    private void awaitAudit(String address, String text) {
        TestNode.until(() ->
                node.http()
                        .get("/streams/_hadron/audit/records?last=100&contains=" + address)
                        .text()
                        .contains(text));
    }

    private String status(String from, String request, String header, String body)
            throws IOException {
        try (Socket socket =
                new Socket("127.0.0.1", node.adminPort(), InetAddress.ofLiteral(from), 0)) {
            socket.setSoTimeout((int) TestNode.PATIENCE.toMillis());
            String text = request + " HTTP/1.1\r\nHost: localhost\r\n" + header + "\r\n\r\n" + body;
            socket.getOutputStream().write(text.getBytes(StandardCharsets.UTF_8));
            return new BufferedReader(
                            new InputStreamReader(socket.getInputStream(), StandardCharsets.UTF_8))
                    .readLine();
        }
    }
}
