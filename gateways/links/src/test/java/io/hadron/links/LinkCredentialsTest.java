package io.hadron.links;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.hadron.client.Fault;
import io.hadron.client.HadronClient;
import io.hadron.client.HadronException;
import io.hadron.client.TlsOptions;
import io.hadron.client.admin.AccessAdmin;
import io.hadron.proto.ErrorCode;
import io.hadron.server.certs.CertificateFolder;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class LinkCredentialsTest {
    private static final String TLS = "hadron+tls://localhost";

    @TempDir Path folder;

    @Test
    void unusableCredentialsAreNamedAndNeverReplaced() throws IOException {
        Path own = Files.createDirectory(folder.resolve("eu"));
        assertThatThrownBy(() -> LinkCredentials.find(Path.of(""), TLS, "eu"))
                .hasMessageContaining("links.directory");
        assertThatThrownBy(() -> LinkCredentials.find(folder, TLS, "eu"))
                .hasMessageContaining("neither");
        Files.writeString(own.resolve("token"), "Bearer hidden");
        assertThatThrownBy(() -> LinkCredentials.find(folder, TLS, "eu"))
                .hasMessageContaining("spaces")
                .hasMessageNotContaining("hidden");
        Files.writeString(own.resolve("token"), "hidden");
        assertThatThrownBy(() -> LinkCredentials.find(folder, "hadron://localhost", "eu"))
                .hasMessageContaining("only over TLS");
        Files.createSymbolicLink(own.resolve("ca.pem"), own.resolve("absent"));
        assertThatThrownBy(() -> LinkCredentials.find(folder, TLS, "eu"))
                .hasMessageContaining("ca.pem is no readable file");
    }

    @Test
    void anOlderSourceIsRefusedWithAdvice() {
        var barred =
                SourceErrors.of(
                        HadronException.of(Fault.of(ErrorCode.UNKNOWN_METHOD, "method 100")));
        assertThat(barred.state().word()).isEqualTo("refused");
        assertThat(barred.problem()).contains("hadron cluster upgrade");
    }

    @Test
    @Tag("slow")
    void aTokenThatOnlyReadsCopiesOverTlsAndCanBeReplaced() throws IOException {
        CertificateFolder certs = new CertificateFolder(folder.resolve("certs"));
        certs.create(List.of("127.0.0.1"), List.of("us"));
        try (Site source =
                        new Site(
                                1,
                                "security.mode=required",
                                "listen.tls.clients=required",
                                "listen.tls.authorities=" + certs.authority(),
                                "listen.tls.certificate=" + certs.nodeCertificate("127.0.0.1"),
                                "listen.tls.key=" + certs.nodeKey("127.0.0.1"));
                Site target = new Site(1, "security.mode=required")) {
            Site.until(() -> Files.exists(adminToken(source)) && Files.exists(adminToken(target)));
            source.connect(
                    HadronClient.builder(source.url())
                            .tokenFile(adminToken(source))
                            .tls(
                                    TlsOptions.defaults()
                                            .withAuthorities(certs.authority())
                                            .withCertificate(
                                                    certs.clientCertificate("us"),
                                                    certs.clientKey("us"))));
            target.connect(HadronClient.builder(target.url()).tokenFile(adminToken(target)));
            source.apply("Role", "reader", "allow: [{namespace: default, consume: [open]}]");
            target.apply(
                    "Link",
                    "eu",
                    "url: 'hadron+tls://127.0.0.1:" + source.port(1) + "', credentials: eu");
            for (String stream : List.of("open", "secret")) {
                source.apply("Stream", stream, "partitions: 1");
                source.publish(stream, "a");
                target.apply("Stream", stream, "mirror: {link: eu}");
            }
            target.awaitState("open", "refused", "neither");

            Path own = Files.createDirectories(target.folder.resolve("links/eu"));
            AccessAdmin access = source.admin().access();
            Files.writeString(
                    own.resolve("token"),
                    "\ufeff" + access.createToken("first", List.of("reader")).secret() + "\r\n");
            target.awaitState("open", "refused", "certificate");
            Files.copy(certs.authority(), own.resolve("ca.pem"));
            assertThat(target.awaitState("open", "refused", "client certificate").problem())
                    .startsWith("node 1: ");
            Files.copy(certs.clientCertificate("us"), own.resolve("client.pem"));
            target.awaitState("open", "refused", "client.key");
            Files.copy(certs.clientKey("us"), own.resolve("client.key"));
            target.awaitCaughtUp("open");
            assertThat(target.awaitState("secret", "refused", "default/secret").end()).isZero();

            access.revokeToken("first");
            target.awaitState("open", "refused", "token");
            source.publish("open", "b");
            Files.writeString(
                    own.resolve("token"), access.createToken("second", List.of("reader")).secret());
            assertThat(target.read("open", 2)).isEqualTo(source.read("open", 2));
        }
    }

    private static Path adminToken(Site site) {
        return site.data(1).resolve("admin-token");
    }
}
