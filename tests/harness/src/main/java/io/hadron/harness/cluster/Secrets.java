package io.hadron.harness.cluster;

import io.hadron.client.TlsOptions;
import io.hadron.server.certs.CertificateFolder;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.apache.kafka.common.security.plain.PlainLoginModule;
import org.jspecify.annotations.Nullable;

/** The certificates, the secret and the admin's token of a secured cluster. */
public final class Secrets {
    /** All nodes and proxies listen on this address, so the nodes share one certificate. */
    public static final String HOST = "127.0.0.1";

    private static final Duration TOKEN_WITHIN = Duration.ofMinutes(2);

    private final CertificateFolder certificates;
    private final String clusterSecret;
    private volatile @Nullable String adminToken;

    /** Fills a folder as {@code hadron certs create} does. */
    public Secrets(Path folder) throws IOException {
        certificates = new CertificateFolder(folder);
        certificates.create(List.of(HOST), List.of());
        clusterSecret = Files.readString(certificates.secret()).strip();
    }

    public CertificateFolder certificates() {
        return certificates;
    }

    public String clusterSecret() {
        return clusterSecret;
    }

    public String adminToken() {
        return Objects.requireNonNull(adminToken, "the cluster has not started");
    }

    /** Returns the options of a client that trusts the nodes. */
    public TlsOptions tls() {
        return TlsOptions.defaults().withAuthorities(certificates.authority());
    }

    /** Returns the settings of a Kafka client that trusts the nodes, and may do everything. */
    Map<String, String> kafkaSettings() {
        return Map.ofEntries(
                Map.entry("security.protocol", "SASL_SSL"),
                Map.entry("ssl.truststore.type", "PEM"),
                Map.entry("ssl.truststore.location", certificates.authority().toString()),
                Map.entry("sasl.mechanism", "PLAIN"),
                Map.entry(
                        "sasl.jaas.config",
                        "%s required username=\"admin\" password=\"%s\";"
                                .formatted(PlainLoginModule.class.getName(), adminToken())));
    }

    /** Sets {@code listen.tls} for the node's next starts. */
    public void certify(Node node) {
        node.set("HADRON_LISTEN_TLS_CERTIFICATE", certificates.nodeCertificate(HOST).toString());
        node.set("HADRON_LISTEN_TLS_KEY", certificates.nodeKey(HOST).toString());
    }

    /** Keeps the token of a first start, since a scenario may destroy the node's disk. */
    void readAdminToken(Node first) throws IOException, InterruptedException {
        Path file = first.data().resolve("admin-token");
        long deadline = System.nanoTime() + TOKEN_WITHIN.toNanos();
        while (Files.notExists(file)) {
            if (!first.isAlive() || System.nanoTime() > deadline) {
                throw new IOException(first.name() + " wrote no admin-token:\n" + first.log());
            }
            Thread.sleep(20);
        }
        adminToken = Files.readString(file).strip();
    }
}
