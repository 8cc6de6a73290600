package io.hadron.bench.load;

import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.hadron.server.certs.CertificateFolder;
import io.hadron.server.fixture.InProcessNode;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine;

@Tag("slow")
class IdleConnectionsTest {
    private static final Duration PATIENCE = Duration.ofMinutes(2);

    @Test
    void theyPresentCertificateAndTokenAndNoticeTheirEnd(@TempDir Path dir) throws Exception {
        CertificateFolder certs = new CertificateFolder(dir.resolve("certs"));
        certs.create(List.of("localhost"), List.of("bench"));
        Map<String, String> settings =
                Map.ofEntries(
                        Map.entry("HADRON_NETWORK_HEARTBEAT", "30s"),
                        Map.entry("HADRON_SECURITY_MODE", "required"),
                        Map.entry("HADRON_LISTEN_TLS_AUTHORITIES", certs.authority().toString()),
                        Map.entry("HADRON_LISTEN_TLS_CLIENTS", "required"));
        IdleConnections idle;
        try (InProcessNode node = TlsNode.start(dir.resolve("data"), certs, settings)) {
            Path token = dir.resolve("data/admin-token");
            await().atMost(PATIENCE).until(() -> Files.exists(token));

            assertThatThrownBy(() -> open(node, certs, "--token=wrong"))
                    .hasMessageContaining("token");
            idle = open(node, certs, "--token-file=" + token);
            idle.check();
        }
        try (idle) {
            await().atMost(PATIENCE)
                    .untilAsserted(
                            () -> assertThatThrownBy(idle::check).hasMessageContaining("was lost"));
        }
    }

    private static IdleConnections open(InProcessNode node, CertificateFolder certs, String token) {
        AccessOptions access =
                CommandLine.populateCommand(
                        new AccessOptions(),
                        token,
                        "--ca=" + certs.authority(),
                        "--client-cert=" + certs.clientCertificate("bench"),
                        "--client-key=" + certs.clientKey("bench"));
        return IdleConnections.open(
                HadronGreeting.script("hadron+tls://127.0.0.1:" + node.port(), access), 2);
    }
}
