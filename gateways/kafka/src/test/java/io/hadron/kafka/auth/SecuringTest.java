package io.hadron.kafka.auth;

import static org.assertj.core.api.Assertions.assertThat;

import io.hadron.kafka.fixture.LogLines;
import io.hadron.kafka.fixture.RawClient;
import io.hadron.kafka.fixture.TestCluster;
import io.hadron.server.certs.CertificateFolder;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.common.message.ApiVersionsRequestData;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A node with a certificate goes from {@code mixed} to {@code required}. */
@Tag("slow")
class SecuringTest {
    private static final String HOST = "127.0.0.1";

    @Test
    void plainClientsAreFirstListedAndThenRefused(@TempDir Path folder) throws Exception {
        var files = new CertificateFolder(folder.resolve("certs"));
        files.create(List.of(HOST), List.of());
        try (var log = new LogLines("io.hadron.kafka.net");
                var node =
                        TestCluster.start(
                                1,
                                "security.mode=mixed",
                                "listen.tls.certificate=" + files.nodeCertificate(HOST),
                                "listen.tls.key=" + files.nodeKey(HOST))) {
            for (String token : List.of("", "wrong")) {
                try (RawClient plain = node.raw(1, token)) {
                    LoginTest.assertServes(plain);
                }
            }
            assertThat(node.hadron().admin().security().toString()).contains("KAFKA_LOGIN");
            Map<String, Object> config = node.clientConfig(node.token("app", "admin"));
            config.put("security.protocol", "SASL_SSL");
            config.put("ssl.truststore.type", "PEM");
            config.put("ssl.truststore.location", files.authority().toString());

            node.restart(1, "security.mode=required");
            try (Admin admin = Admin.create(config);
                    RawClient plain = node.raw(1, "")) {
                assertThat(admin.describeCluster().nodes().get()).hasSize(1);
                plain.send(new ApiVersionsRequestData(), 0);
                assertThat(plain.isClosedByNode()).isTrue();
            }
            assertThat(log.lines()).anyMatch(line -> line.contains("requires TLS"));
        }
    }
}
