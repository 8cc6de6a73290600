package io.hadron.server.tls;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.hadron.proto.tls.TlsFileException;
import io.hadron.proto.tls.TlsFiles;
import io.hadron.server.certs.CertificateFolder;
import io.hadron.server.config.ConfigLoader;
import io.hadron.server.config.TlsConfig;
import io.hadron.server.config.TlsConfig.Clients;
import io.hadron.server.network.NodePorts;
import io.hadron.server.nodekey.NodeKey;
import io.netty.handler.ssl.SslProvider;
import java.io.IOException;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/** An independent implementation agrees about versions, chains and files. */
@Tag("slow")
class OpensslTest {
    @TempDir Path temporary;
    private CertificateFolder folder;

    @BeforeEach
    void createCertificates() throws Exception {
        try {
            Assumptions.assumeTrue(
                    openssl("version").matches("(?s)OpenSSL [3-9].*"), "needs OpenSSL 3 or newer");
        } catch (IOException e) {
            Assumptions.abort("openssl is not installed");
        }
        folder = TestTls.create(temporary);
    }

    private String openssl(String arguments) throws IOException {
        Process process =
                new ProcessBuilder(("openssl " + arguments).split(" ", -1))
                        .directory(temporary.toFile())
                        .redirectErrorStream(true)
                        .redirectInput(Files.writeString(temporary.resolve("input"), "q").toFile())
                        .start();
        return new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    }

    private String connect(LabelPort port, String options) throws IOException {
        return openssl("s_client -ign_eof -connect 127.0.0.1:" + port.port + " " + options);
    }

    private void assertAgrees(LabelPort port, String options) throws IOException {
        for (int minor : new int[] {2, 3}) {
            assertThat(
                            connect(
                                    port,
                                    "-x509_strict -verify_return_error -verify_hostname localhost -tls1_"
                                            + minor
                                            + " "
                                            + options))
                    .contains("New, TLSv1." + minor, "Verification: OK", "is TLS\n")
                    .doesNotContain(":error:");
        }
    }

    private static LabelPort port(TlsConfig config, SslProvider provider) throws IOException {
        return new LabelPort(
                new ServedCertificate("listen.tls", config, provider, InstantSource.system()));
    }

    @ParameterizedTest
    @EnumSource(names = {"OPENSSL", "JDK"})
    void acceptsCreatedCertificatesAndGetsNoWeakProtocol(SslProvider provider) throws Exception {
        assertThat(openssl("verify -x509_strict -purpose sslclient -CAfile ca.pem client-app.pem"))
                .contains(": OK");
        try (LabelPort port = port(TestTls.config(folder, Clients.OPTIONAL), provider)) {
            assertAgrees(
                    port, "-CAfile ca.pem -verify_ip ::1 -cert client-app.pem -key client-app.key");
            assertThat(connect(port, "-tls1_1 -cipher ALL:@SECLEVEL=0"))
                    .contains("alert protocol version");
            assertThat(connect(port, "-tls1_2 -cipher ECDHE-ECDSA-AES128-SHA"))
                    .contains("CONNECTED", "Cipher is (NONE)");
            TestTls.create(temporary.resolve("foreign"));
            assertThat(connect(port, "-cert foreign/client-app.pem -key foreign/client-app.key"))
                    .contains("alert")
                    .doesNotContain("is TLS\n");
        }
    }

    @ParameterizedTest
    @CsvSource({
        "genrsa -traditional -out own.key 2048, BEGIN RSA PRIVATE",
        "ecparam -genkey -name secp384r1 -out own.key, BEGIN EC PRIVATE",
        "genpkey -algorithm RSA -out own.key, BEGIN PRIVATE"
    })
    void servesAChainWithEachFormOfKey(String command, String label) throws Exception {
        String authority =
                "req -x509 -nodes -newkey ec -pkeyopt ec_paramgen_curve:P-256 -addext keyUsage=critical,keyCertSign";
        openssl(authority + " -subj /CN=root -keyout root.key -out root.pem");
        openssl(
                authority
                        + " -subj /CN=middle -keyout middle.key -out middle.pem -CA root.pem -CAkey root.key");
        openssl(command);
        openssl(
                "req -x509 -key own.key -subj /CN=own -out own.pem -CA middle.pem -CAkey middle.key -addext subjectAltName=DNS:localhost -addext basicConstraints=CA:false");
        Path key = temporary.resolve("own.key");
        assertThat(key).content().contains(label);
        Path chain =
                Files.write(
                        temporary.resolve("own.pem"),
                        Files.readAllBytes(temporary.resolve("middle.pem")),
                        StandardOpenOption.APPEND);
        try (LabelPort port =
                port(new TlsConfig(chain, key, Path.of(""), Clients.NONE), Engines.provider())) {
            assertAgrees(port, "-CAfile root.pem");
        }
    }

    @ParameterizedTest
    @CsvSource({
        "pkey -in ca.key -aes128 -passout pass:word, encrypted",
        "ec -in ca.key -aes128 -passout pass:word, encrypted",
        "pkey -in ca.key -outform der, DER",
        "pkcs12 -export -in ca.pem -inkey ca.key -passout pass:, PKCS#12",
        "genpkey -algorithm ed25519, unsupported type",
        "ecparam -genkey -name secp256k1, unsupported",
        "ecparam -genkey -name prime256v1 -param_enc explicit, unsupported",
        "crl2pkcs7 -nocrl -certfile ca.pem, PKCS#7",
        "ecparam -genkey -name secp521r1, unsupported size"
    })
    void namesOtherFormsOfKeys(String command, String message) throws Exception {
        openssl(command + " -out other");
        assertThatThrownBy(() ->
                        TlsFiles.read(folder.authority(), temporary.resolve("other"), null).parse())
                .isInstanceOf(TlsFileException.class)
                .hasMessageContaining(message);
    }

    @Test
    void aClientCertificateIsNoNodeEvenWithAResumedSession() throws Exception {
        NodePorts ports =
                new NodePorts(
                        ConfigLoader.parse(
                                "test",
                                LabelPort.PATIENT
                                        + "listen: {tls: "
                                        + TestTls.yaml(folder, "localhost", Clients.REQUIRED)
                                        + "}"));
        String client = "-cert client-app.pem -key client-app.key";
        try (ListenerTls tls = ports.tls();
                LabelPort port = new LabelPort(tls.broker());
                Socket node =
                        TestTls.over(
                                TestTls.plain(port.port),
                                ports.nodeKey().await().forSockets(),
                                NodeKey.SERVER_NAME)) {
            assertThat(LabelPort.ask(node)).isEqualTo("is NODE");
            assertThat(connect(port, client + " -sess_out session")).contains("is TLS\n");
            assertThat(connect(port, "-sess_in session")).contains("Reused,", "is TLS\n");
            for (String proof : List.of(client, "-sess_in session", "-tls1_3", "-tls1_2")) {
                assertThat(connect(port, proof + " -servername hadron-node"))
                        .contains("alert")
                        .doesNotContain("is NODE", "is TLS\n");
            }
        }
    }

    @Test
    void choosesAmongIssuersOfOneNameAndKeepsAValidChain() throws Exception {
        String newKey = "req -x509 -nodes -newkey ec -pkeyopt ec_paramgen_curve:P-256";
        openssl(newKey + " -subj /CN=issuer -days 90 -keyout rekeyed.key -out rekeyed.pem");
        openssl(newKey + " -subj /CN=issuer -days 1 -keyout issuer.key -out expired.pem");
        openssl("req -x509 -key issuer.key -subj /CN=issuer -out renewed.pem");
        openssl(
                newKey
                        + " -subj /CN=own -keyout own.key -out own.pem -CA renewed.pem -CAkey issuer.key");
        Path key = temporary.resolve("own.key");
        Path chain = bundle("own", "rekeyed", "expired", "renewed");
        assertThat(TlsFiles.read(chain, key, null).parse().chain())
                .hasSize(2)
                .containsAll(
                        TlsFiles.read(null, null, temporary.resolve("renewed.pem"))
                                .parse()
                                .authorities());

        var served =
                new ServedCertificate(
                        "listen.tls",
                        new TlsConfig(chain, key, Path.of(""), Clients.NONE),
                        Engines.provider(),
                        InstantSource.offset(InstantSource.system(), Duration.ofDays(2)));
        bundle("own", "expired");
        served.refresh();
        assertThat(served.troubles())
                .singleElement()
                .asString()
                .contains("stays in use", "an issuer");
    }

    private Path bundle(String... names) throws IOException {
        StringBuilder text = new StringBuilder();
        for (String name : names) {
            text.append(Files.readString(temporary.resolve(name + ".pem")));
        }
        return Files.writeString(temporary.resolve("bundle.pem"), text);
    }
}
