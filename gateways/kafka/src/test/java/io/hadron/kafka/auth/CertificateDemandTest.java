package io.hadron.kafka.auth;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.hadron.client.ClientBuilder;
import io.hadron.client.HadronClient;
import io.hadron.client.TlsOptions;
import io.hadron.kafka.fixture.RawClient;
import io.hadron.launch.LocalPorts;
import io.hadron.server.certs.CertificateFolder;
import io.hadron.server.fixture.InProcessNode;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.apache.kafka.common.message.ApiVersionsRequestData;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** An open node that demands client certificates. */
class CertificateDemandTest {
    private static ClientBuilder showing(InProcessNode node, CertificateFolder files, String name) {
        return HadronClient.builder("hadron+tls://" + node.address())
                .connectTimeout(InProcessNode.PATIENCE)
                .tls(
                        TlsOptions.defaults()
                                .withAuthorities(files.authority())
                                .withCertificate(
                                        files.clientCertificate(name), files.clientKey(name)));
    }

    @Test
    void noPortServesAPlainClientOrOneThatAnIssuerRefuses(@TempDir Path folder) throws Exception {
        var files = new CertificateFolder(folder.resolve("certs"));
        files.create(List.of("127.0.0.1"), List.of("app", "intern"));
        int named = LocalPorts.free();
        try (var node =
                new InProcessNode(
                        "kafka.enabled=true",
                        "listeners=[{name: a, port: " + named + "}]",
                        "listen.tls.certificate=" + files.nodeCertificate("127.0.0.1"),
                        "listen.tls.key=" + files.nodeKey("127.0.0.1"),
                        "listen.tls.authorities=" + files.authority(),
                        "listen.tls.clients=required")) {
            for (int port : List.of(node.port(), named)) {
                assertThatThrownBy(() ->
                                HadronClient.builder("hadron://127.0.0.1:" + port)
                                        .connectTimeout(InProcessNode.PATIENCE)
                                        .connect())
                        .hasMessageContaining("requires TLS");
            }
            try (RawClient plain = new RawClient(node.kafkaPort())) {
                plain.send(new ApiVersionsRequestData(), 0);
                assertThat(plain.isClosedByNode()).isTrue();
            }
            assertThatThrownBy(
                            () -> URI.create(node.base() + "/metrics").toURL().openStream().close())
                    .isInstanceOf(IOException.class)
                    .hasMessageContaining("code: 403");

            node.connect(showing(node, files, "app"));
            assertThat(node.client().admin().access().whoAmI().id()).isEqualTo("anonymous");

            node.apply(
                    "{kind: Issuer, metadata: {name: shop}, spec: {certificates: \"%s\", roles: [{claim: subject, value: 'CN=app', role: viewer}]}}"
                            .formatted(Files.readString(files.authority()).replace("\n", "\\n")));
            assertThatThrownBy(() -> showing(node, files, "intern").connect().close())
                    .hasMessageContaining("matches no entry");
        }
    }
}
