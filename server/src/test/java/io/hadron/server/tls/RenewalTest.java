package io.hadron.server.tls;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.hadron.proto.tls.TlsFiles;
import io.hadron.server.certs.CertificateFolder;
import io.hadron.server.config.TlsConfig.Clients;
import java.io.IOException;
import java.net.Socket;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Certificate files change under a port that serves. */
class RenewalTest {
    @TempDir Path temporary;
    private Instant now = Instant.now();

    private ServedCertificate served(CertificateFolder folder) throws IOException {
        return new ServedCertificate(
                "listen.tls", TestTls.config(folder, Clients.NONE), Engines.provider(), () -> now);
    }

    @Test
    void followsLinksAndKeepsTheOldPairUntilTheNewOneMatches() throws Exception {
        CertificateFolder first = TestTls.create(temporary.resolve("first"));
        CertificateFolder second = TestTls.create(temporary.resolve("second"));
        Path key = second.nodeKey("localhost");
        byte[] matching = Files.readAllBytes(key);
        Files.write(key, Files.readAllBytes(first.nodeKey("localhost")));
        Path link = Files.createSymbolicLink(temporary.resolve("..data"), Path.of("first"));
        ServedCertificate served = served(new CertificateFolder(link));
        try (LabelPort port = new LabelPort(served);
                Socket open = port.connect(TestTls.trusting(first))) {
            LabelPort.ask(open);
            Files.delete(link);
            served.refresh();
            assertThat(served.troubles()).singleElement().asString().contains("does not exist");

            Files.createSymbolicLink(link, Path.of("second"));
            served.refresh();
            assertThat(served.troubles()).singleElement().asString().contains("does not match");
            assertThat(port.ask(TestTls.trusting(first))).isEqualTo("is TLS");

            var unchanged = Files.getLastModifiedTime(key);
            Files.setLastModifiedTime(Files.write(key, matching), unchanged);
            served.refresh();
            assertThat(served.troubles()).isEmpty();
            assertThat(port.ask(TestTls.trusting(second))).isEqualTo("is TLS");
            assertThat(LabelPort.ask(open)).isEqualTo("is TLS");
        }
    }

    @Test
    void warnsBeforeTheExpiryAndTakesANewCertificateOnceItIsValid() throws Exception {
        CertificateFolder folder = TestTls.create(temporary);
        ServedCertificate served = served(folder);
        now = now.plus(Duration.ofDays(350));
        assertThat(served.troubles())
                .singleElement()
                .asString()
                .contains("expires at " + served.expiry());

        folder.create(
                List.of("localhost"), List.of(), now.plus(Duration.ofDays(1)), Duration.ofDays(3));
        served.refresh();
        assertThat(served.troubles()).last().asString().contains("is not valid before");
        now = now.plus(Duration.ofDays(1));
        served.refresh();
        assertThat(served.troubles()).as("a short life is no trouble").isEmpty();
        now = now.plus(Duration.ofDays(4));
        assertThat(served.troubles()).singleElement().asString().contains("expired at");
    }

    @Test
    void readsFilesAsEditorsSaveThem() throws Exception {
        CertificateFolder folder = TestTls.create(temporary);
        String own = Files.readString(folder.nodeCertificate("localhost"));
        String text =
                "\ufeffBag Attributes\n\n"
                        + own
                        + own
                        + Files.readString(folder.nodeKey("localhost"))
                        + Files.readString(folder.authority());
        Path escaped = Files.writeString(temporary.resolve("escaped"), text.replace("\n", "\\n"));
        assertThat(TlsFiles.read(escaped, escaped, null).parse().chain()).hasSize(2);
        for (Charset charset :
                List.of(
                        StandardCharsets.UTF_8,
                        StandardCharsets.UTF_16LE,
                        StandardCharsets.UTF_16BE)) {
            Path both =
                    Files.writeString(
                            temporary.resolve("both"), text.replace("\n", " \r\n  "), charset);
            assertThat(TlsFiles.read(both, both, null).parse().chain()).hasSize(2);
        }
    }

    @Test
    void namesTheFaultOfAKeyFileAndNeverQuotesIt() throws Exception {
        CertificateFolder folder = TestTls.create(temporary);
        String key = Files.readString(folder.nodeKey("localhost"));
        String body = key.lines().toList().get(1);
        Map<String, String> faults =
                Map.of(
                        "",
                        "is empty",
                        key.substring(0, 100),
                        "is cut off",
                        key + key,
                        "2 private keys",
                        body,
                        "is not PEM",
                        key.replace(body, body.substring(8)),
                        "damaged",
                        Files.readString(folder.authority()),
                        "only CERTIFICATE",
                        Base64.getEncoder().encodeToString(key.getBytes(StandardCharsets.US_ASCII)),
                        "Base64");
        for (var fault : faults.entrySet()) {
            Files.writeString(folder.nodeKey("localhost"), fault.getKey());
            assertThatThrownBy(() -> served(folder))
                    .hasMessageContainingAll("listen.tls", "node-localhost.key", fault.getValue())
                    .hasMessageNotContaining(body.substring(8));
        }
        for (String text :
                List.of(
                        key,
                        Base64.getEncoder()
                                .encodeToString(key.getBytes(StandardCharsets.US_ASCII)))) {
            assertThatThrownBy(() -> TlsFiles.read(null, Path.of(text), null))
                    .hasMessage("PEM text was given in place of a file name");
        }
    }
}
