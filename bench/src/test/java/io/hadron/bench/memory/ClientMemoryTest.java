package io.hadron.bench.memory;

import static org.assertj.core.api.Assertions.assertThat;

import io.hadron.bench.load.TlsNode;
import io.hadron.server.certs.CertificateFolder;
import io.hadron.server.fixture.InProcessNode;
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
        try (InProcessNode node = TlsNode.start(dir.resolve("data"), certs, Map.of())) {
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
