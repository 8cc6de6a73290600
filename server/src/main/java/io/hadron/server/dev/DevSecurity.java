package io.hadron.server.dev;

import io.hadron.server.auth.AdminTokenFiles;
import io.hadron.server.certs.CertificateFolder;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;
import java.util.Map;

/** The certificate and the token of {@code server dev --secure}. Each start reuses them. */
public final class DevSecurity {
    private static final String HOSTS = "localhost,127.0.0.1,::1";
    private static final long POLL_MS = 20;
    private static final long NOTICE_MS = 2_000;
    private static final long PATIENCE_MS = 60_000;

    private final CertificateFolder certificates;
    private final AdminTokenFiles tokens;

    private DevSecurity(Path data, Path firstNode) {

        this.certificates = new CertificateFolder(data.resolve(CertificateFolder.OF_DEV_NODE));
        this.tokens = new AdminTokenFiles(firstNode);
    }

    /**
     * Makes or renews the certificate, before the nodes start.
     *
     * @param firstNode the data directory of the first node
     * @param environment may name a further host for clients
     */
    public static DevSecurity prepare(Path data, Path firstNode, Map<String, String> environment)
            throws IOException {
        DevSecurity security = new DevSecurity(data, firstNode);
        String host = environment.getOrDefault("HADRON_LISTEN_ADVERTISED_HOST", "").strip();
        if (host.isEmpty()) {
            host = environment.getOrDefault("HADRON_LISTEN_HOST", "").strip();
        }
        boolean further = !List.of("", "0.0.0.0", "::").contains(host);
        security.certificates.create(List.of(further ? HOSTS + "," + host : HOSTS), List.of());
        // The node registers the old token again, or deletes it if it was revoked.
        AdminTokenFiles tokens = security.tokens;
        if (Files.exists(tokens.registered()) && !Files.exists(tokens.offered())) {
            Files.move(tokens.registered(), tokens.offered(), StandardCopyOption.ATOMIC_MOVE);
        }
        return security;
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

    private String awaitToken() throws IOException, InterruptedException {
        for (long waitedMs = 0; waitedMs < PATIENCE_MS; waitedMs += POLL_MS) {
            boolean offered = Files.exists(tokens.offered());
            String token = AdminTokenFiles.read(offered ? tokens.offered() : tokens.registered());
            if (token != null && !offered) {
                return token;
            }
            if (token == null && offered == Files.exists(tokens.offered())) {
                tokens.offer();
            }
            if (waitedMs == NOTICE_MS) {
                System.err.println("Waiting for the node to register the token admin.");
            }
            Thread.sleep(POLL_MS);
        }
        throw new IOException("the node did not register " + tokens.offered());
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
