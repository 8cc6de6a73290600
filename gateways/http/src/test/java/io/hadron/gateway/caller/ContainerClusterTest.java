package io.hadron.gateway.caller;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.hadron.gateway.Reply;
import io.hadron.gateway.TestNode;
import io.hadron.proto.tls.TlsFiles;
import io.hadron.server.certs.CertificateFolder;
import io.hadron.server.fixture.InProcessNode;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.KeyStore;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManagerFactory;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Two secured nodes that cannot reach what they advertise, and whose broker ports demand client
 * certificates.
 */
@Tag("slow")
class ContainerClusterTest {
    @TempDir private Path folder;

    /** Bound but not listening, so it refuses every connection. */
    @AutoClose private final Socket advertised = new Socket();

    private CertificateFolder certificates() {
        return new CertificateFolder(folder.resolve("certs"));
    }

    @Test
    void oneSessionReachesAllPartitionsThroughEitherNode() throws Exception {
        advertised.bind(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0));
        certificates().create(List.of("broker.example", "127.0.0.1"), List.of());
        try (InProcessNode first = start("a", "");
                InProcessNode second = start("b", first.address());
                HttpClient https = https()) {
            String token = first.adminToken();
            Browser stranger = new Browser(https, first, "none=1");
            stranger.send("POST", "/topics/_hadron.gateway.2", "x").error(401);
            String cookie =
                    stranger.send("POST", "/session", "{\"token\":\"" + token + "\"}")
                            .header("Set-Cookie");
            assertThat(cookie).endsWith("; Secure");
            Browser one = new Browser(https, first, cookie.split(";", 2)[0]);
            Browser two = new Browser(https, second, one.cookie());

            one.send(
                            "POST",
                            "/apply",
                            """
                            {kind: Stream, metadata: {name: s}, spec: {partitions: 2, replicas: 1}}
                            ---
                            {kind: Group, metadata: {name: g}, spec: {stream: s}}
                            """)
                    .ok();
            Set<Integer> partitions = new HashSet<>();
            for (int key = 0; key < 8; key++) {
                partitions.add(
                        one.send("POST", "/streams/default/s/records?key=" + key, "v")
                                .ok()
                                .at("/0/partition")
                                .asInt());
            }
            assertThat(partitions).hasSize(2);
            assertThat(
                            Set.copyOf(
                                    one.send("GET", "/objects/Stream/default/s", "")
                                            .ok()
                                            .findValuesAsText("leader")))
                    .hasSize(2);

            certificates().create(List.of("broker.example"), List.of());
            assertThat(two.send("GET", "/streams/default/s/records?from=first", "").ok())
                    .hasSize(8);

            // The nodes' own clients carry the settlement.
            JsonNode ticket =
                    one.send("POST", "/groups/default/g/receive?wait=60s&lease=10m", "")
                            .ok()
                            .at("/0/ticket");
            JsonNode settled =
                    two.send("POST", "/settle", "[{\"ticket\":" + ticket + ",\"ack\":true}]").ok();
            assertThat(settled.at("/0/result").asText()).as(settled.toString()).isEqualTo("OK");

            JsonNode secret = one.send("POST", "/tokens/v?role=viewer", "").ok().get("secret");
            Browser viewer =
                    new Browser(
                            https, second, one.cookie().replaceFirst("=.*", "=" + secret.asText()));
            viewer.send("POST", "/topics/_hadron.gateway.1/request", "x").error(403);

            two.send("DELETE", "/session", "");
            TestNode.until(() -> one.send("GET", "/streams", "").status() == 401);
        }
    }

    private record Browser(HttpClient https, InProcessNode node, String cookie) {
        Reply send(String method, String path, String body) throws Exception {
            var request =
                    HttpRequest.newBuilder(
                                    URI.create(
                                            "https://127.0.0.1:"
                                                    + node.adminPort()
                                                    + "/api/v1"
                                                    + path))
                            .header("Cookie", cookie)
                            .timeout(TestNode.PATIENCE)
                            .method(method, HttpRequest.BodyPublishers.ofString(body));
            var answer = https.send(request.build(), HttpResponse.BodyHandlers.ofString());
            return new Reply(answer.statusCode(), answer.headers(), answer.body());
        }
    }

    private InProcessNode start(String name, String join) throws Exception {
        CertificateFolder files = certificates();
        return new InProcessNode(
                "node.id=" + name,
                "security.mode=required",
                "cluster.secret=" + Files.readString(files.secret()),
                "cluster.join=" + join,
                "peer.timeout=30s",
                "listen.advertisedPort=" + advertised.getLocalPort(),
                "listen.tls.certificate=" + files.nodeCertificate("broker.example"),
                "listen.tls.key=" + files.nodeKey("broker.example"),
                "listen.tls.authorities=" + files.authority(),
                "listen.tls.clients=required",
                "admin.tls.clients=none",
                "admin.tls.certificate=" + files.nodeCertificate("127.0.0.1"),
                "admin.tls.key=" + files.nodeKey("127.0.0.1"));
    }

    private HttpClient https() throws Exception {
        KeyStore store = KeyStore.getInstance("PKCS12");
        store.load(null, null);
        store.setCertificateEntry(
                "ca",
                TlsFiles.read(null, null, certificates().authority())
                        .parse()
                        .authorities()
                        .getFirst());
        TrustManagerFactory trust = TrustManagerFactory.getInstance("PKIX");
        trust.init(store);
        SSLContext context = SSLContext.getInstance("TLS");
        context.init(null, trust.getTrustManagers(), null);
        return HttpClient.newBuilder()
                .version(HttpClient.Version.HTTP_1_1)
                .sslContext(context)
                .build();
    }
}
