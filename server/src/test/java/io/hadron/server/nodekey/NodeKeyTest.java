package io.hadron.server.nodekey;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.hadron.server.config.ConfigLoader;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.util.HexFormat;
import java.util.List;
import org.junit.jupiter.api.Test;

class NodeKeyTest {

    /** The expected point was computed with Python's HMAC and with OpenSSL. */
    @Test
    void theDerivationIsPinned() throws Exception {
        X509Certificate certificate = certificate(tls("a secret of tests"));

        assertThat(HexFormat.of().formatHex(certificate.getPublicKey().getEncoded()))
                .endsWith(
                        "4be70ebaa657d6e64bcbd8edfa8889320188fdfbbdb5d9b5a1a5d46fe043a499"
                                + "38f25ee9986b583e8307ab1a6fde3a7ef344a19a5a1c75366b47040360f04de4");
        certificate.verify(certificate.getPublicKey());
        certificate.checkValidity();
    }

    @Test
    void onlyTheFirstCertificateOfAChainCounts() throws Exception {
        NodeTls node = tls("a secret of tests");
        X509Certificate own = certificate(node);
        X509Certificate foreign = certificate(tls("another secret"));

        node.trustManager().checkClientTrusted(new X509Certificate[] {own}, "EC");
        assertThatThrownBy(() ->
                        node.trustManager()
                                .checkClientTrusted(new X509Certificate[] {foreign, own}, "EC"))
                .isInstanceOf(CertificateException.class);
    }

    @Test
    void nodesWithoutASecretShareNoKey() {
        assertThat(certificate(tls()).getPublicKey())
                .isNotEqualTo(certificate(tls()).getPublicKey());
    }

    @Test
    void requiredRefusesShortSecretsWithoutShowingThem() {
        String weak = "w".repeat(31);
        for (String secrets : List.of(weak, "s".repeat(32) + ", otherSecret: " + weak)) {
            String cluster = "cluster: {secret: " + secrets + "}\n";

            assertThat(ConfigLoader.parse("test", cluster + "security: {mode: mixed}").toString())
                    .doesNotContain(weak);
            assertThatThrownBy(() ->
                            ConfigLoader.parse("test", cluster + "security: {mode: required}"))
                    .hasMessageContaining("at least 32 characters")
                    .hasMessageNotContaining(weak);
        }
    }

    private static NodeTls tls(String... secrets) {
        return new NodeKey(List.of(secrets)).await();
    }

    private static X509Certificate certificate(NodeTls tls) {
        return tls.keyManager().getCertificateChain("node")[0];
    }
}
