package io.hadron.server.dev;

import io.hadron.server.auth.AdminTokenFiles;
import io.hadron.server.certs.CertificateFolder;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;
import java.util.Map;

/**
 * The keys and the token of {@code server dev --secure}. They lie beside the data directory, so
 * that a copy of the data holds no secret. Each start reuses them.
 */
public final class DevSecurity {
    private static final String HOSTS = "localhost,127.0.0.1,::1";
    private static final long POLL_MS = 20;
    private static final long NOTICE_MS = 2_000;
    private static final long PATIENCE_MS = 60_000;

    private final CertificateFolder certificates;
    private final AdminTokenFiles tokens;

    private final Path keptToken;
    private final boolean firstStart;

    private DevSecurity(Path secrets, Path firstNode) {
        this.certificates = new CertificateFolder(secrets);
        this.tokens = new AdminTokenFiles(firstNode);
        this.keptToken = secrets.resolve("admin-token");
        this.firstStart = Files.notExists(firstNode.resolve("node.properties"));
    }

    /** Returns the folder for the secrets of a data directory. */
    public static Path folder(Path data) {
        return Path.of(data.toAbsolutePath().normalize() + "-secrets");
    }

    /**
     * Makes or renews the certificate, before the nodes start.
     *
     * @param firstNode the data directory of the first node
     * @param environment may name a further host for clients
     */
    public static DevSecurity prepare(Path data, Path firstNode, Map<String, String> environment)
            throws IOException {
        DevSecurity security = new DevSecurity(folder(data), firstNode);
        String host = environment.getOrDefault("HADRON_LISTEN_ADVERTISED_HOST", "").strip();
        if (host.isEmpty()) {
            host = environment.getOrDefault("HADRON_LISTEN_HOST", "").strip();
        }
        boolean further = !List.of("", "0.0.0.0", "::").contains(host);
        security.certificates.create(List.of(further ? HOSTS + "," + host : HOSTS), List.of());
        return security;
    }

    public String clusterSecret() throws IOException {
        return Files.readString(certificates.secret()).strip();
    }

    /** Returns the variables of each node. */
    public Map<String, String> settings() {
        return Map.of(
                "HADRON_SECURITY_MODE",
                "required",
                "HADRON_LISTEN_TLS_CERTIFICATE",
                certificates.nodeCertificate(HOSTS).toString(),
                "HADRON_LISTEN_TLS_KEY",
                certificates.nodeKey(HOSTS).toString());
    }

    /** Waits until the running nodes accept a token, and returns the lines for a shell. */
    public String exports(String url) throws IOException, InterruptedException {
        return export("HADRON_URL", url)
                + export("HADRON_TOKEN", awaitToken())
                + export("HADRON_CA", certificates.authority().toString());
    }

    /** Returns the options of a command. They work after {@link #exports}. */
    List<String> clientOptions() {
        return List.of(
                "--token-file", keptToken.toString(), "--ca", certificates.authority().toString());
    }

    private String awaitToken() throws IOException, InterruptedException {
        boolean accepted = collect() && firstStart;
        String kept = AdminTokenFiles.read(keptToken);
        if (!accepted && kept != null) {
            // The node refuses it if it was revoked.
            tokens.offer(kept);
            accepted = collect();
        }
        if (!accepted) {
            tokens.offer();
            accepted = collect();
        }
        if (!accepted) {
            throw new IOException("the node has refused the token admin");
        }
        System.err.println("The token admin was moved to " + keptToken + ".");
        return Files.readString(keptToken).strip();
    }

    /**
     * Waits for the node's verdict on an offer. Returns true if there was a token to move out of
     * the data directory.
     */
    private boolean collect() throws IOException, InterruptedException {
        for (long waitedMs = 0;
                AdminTokenFiles.read(tokens.offered()) != null;
                waitedMs += POLL_MS) {
            if (waitedMs == NOTICE_MS) {
                System.err.println("Waiting for the node to register the token admin.");
            } else if (waitedMs == PATIENCE_MS) {
                throw new IOException("the node did not register " + tokens.offered());
            }
            Thread.sleep(POLL_MS);
        }
        if (AdminTokenFiles.read(tokens.registered()) == null) {
            return false;
        }
        Files.move(tokens.registered(), keptToken, StandardCopyOption.REPLACE_EXISTING);
        return true;
    }

    private static String export(String name, String value) {
        boolean plain = value.matches("[\\w+:/.,=@%-]+");
        return "export "
                + name
                + "="
                + (plain ? value : "'" + value.replace("'", "'\\''") + "'")
                + "\n";
    }
}
