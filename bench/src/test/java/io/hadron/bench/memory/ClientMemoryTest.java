package io.hadron.bench.memory;

import static org.assertj.core.api.Assertions.assertThat;

import io.hadron.server.certs.CertificateFolder;
import io.hadron.server.config.ConfigLoader;
import io.hadron.server.node.HadronNode;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("slow")
class ClientMemoryTest {
    private static final long LIMIT = 256 << 10;

    /** Netty takes a chunk of its default allocator when it loads BoringSSL. */
    private static final long TLS_LIBRARY = 128 << 10;

    @Test
    void smallRecordsTakeAtMost256KiB(@TempDir Path dir) throws Exception {
        CertificateFolder certs = new CertificateFolder(dir.resolve("certs"));
        certs.create(List.of("localhost"), List.of());
        Map<String, String> settings =
                Map.ofEntries(
                        Map.entry("HADRON_NODE_DATA", dir.resolve("data").toString()),
                        Map.entry("HADRON_LISTEN_HOST", "127.0.0.1"),
                        Map.entry("HADRON_LISTEN_PORT", "0"),
                        Map.entry("HADRON_ADMIN_PORT", "0"),
                        Map.entry("HADRON_CONTROLLER_PORT", "0"),
                        Map.entry("HADRON_NETWORK_HANDSHAKE_TIMEOUT", "1m"),
                        Map.entry(
                                "HADRON_LISTEN_TLS_CERTIFICATE",
                                certs.nodeCertificate("localhost").toString()),
                        Map.entry("HADRON_LISTEN_TLS_KEY", certs.nodeKey("localhost").toString()));
        try (HadronNode node = HadronNode.start(ConfigLoader.fromEnvironment(settings), "test")) {
            String address = "127.0.0.1:" + node.port();
            ClientMemory.createStream("hadron://" + address);
            assertThat(ClientMemory.runSender(dir, "hadron://" + address, ClientMemory.STREAM))
                    .isBetween(1L, LIMIT);
            String trust = certs.authority().toString();
            assertThat(
                            ClientMemory.runSender(
                                    dir, "hadron+tls://" + address, ClientMemory.STREAM, trust))
                    .isBetween(1L, LIMIT + TLS_LIBRARY);
        }
    }
}
