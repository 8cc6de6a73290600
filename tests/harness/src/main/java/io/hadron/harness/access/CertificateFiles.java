package io.hadron.harness.access;

import io.hadron.harness.cluster.Node;
import io.hadron.server.certs.CertificateFolder;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.security.GeneralSecurityException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import javax.net.ssl.SSLSocket;

/** Gives each node its own certificate files, and replaces them while it runs. */
public final class CertificateFiles {
    public static final Duration DAY = Duration.ofDays(1);

    private final Path home;

    public CertificateFiles(Path home) throws IOException {
        this.home = Files.createDirectories(home);
    }

    /** Moves a node from the cluster's certificate to a copy. Call it before the node starts. */
    public void adopt(Node node) throws IOException {
        for (String setting : List.of("HADRON_LISTEN_TLS_CERTIFICATE", "HADRON_LISTEN_TLS_KEY")) {
            node.set(
                    setting,
                    Files.copy(
                                    Path.of(node.setting(setting)),
                                    home.resolve(node.name() + "-" + setting))
                            .toString());
        }
    }

    public CertificateFolder newAuthority() throws IOException {
        CertificateFolder folder = newFolder();
        folder.create(List.of(), List.of());
        return folder;
    }

    /**
     * Issues a certificate with a new key. A negative life, of less than an hour, gives an expired
     * one.
     */
    public CertificateFolder.Issued forNode(CertificateFolder authority, String host, Duration life)
            throws IOException {
        return copyOf(authority).create(List.of(host), List.of(), Instant.now(), life).getFirst();
    }

    public CertificateFolder.Issued forClient(CertificateFolder authority, Duration life)
            throws IOException {
        return copyOf(authority)
                .create(List.of(), List.of("harness"), Instant.now(), life)
                .getFirst();
    }

    private CertificateFolder copyOf(CertificateFolder authority) throws IOException {
        CertificateFolder copy = newFolder();
        Files.copy(authority.authority(), copy.authority());
        Files.copy(authority.authorityKey(), copy.authorityKey());
        return copy;
    }

    private CertificateFolder newFolder() throws IOException {
        return new CertificateFolder(Files.createTempDirectory(home, "issued"));
    }

    /** Writes in place and one file after the other, as {@code cp} does. */
    public static void install(Node node, Path certificate, Path key) throws IOException {
        Files.write(
                Path.of(node.setting("HADRON_LISTEN_TLS_CERTIFICATE")),
                Files.readAllBytes(certificate));
        Files.write(Path.of(node.setting("HADRON_LISTEN_TLS_KEY")), Files.readAllBytes(key));
    }

    /** Replaces a file of authorities at once, since clients read it for each connection. */
    public void trust(Path file, Path... authorities) throws IOException {
        var text = new StringBuilder();
        for (Path authority : authorities) {
            text.append(Files.readString(authority));
        }
        Files.move(
                Files.writeString(home.resolve("bundle"), text),
                file,
                StandardCopyOption.ATOMIC_MOVE);
    }

    /** Returns true if a new connection gets this certificate, whatever its dates and names. */
    public static boolean serves(int port, CertificateFolder.Issued issued) {
        try (SSLSocket socket = new Ports(issued.certificate()).tls(port)) {
            socket.startHandshake();
            return socket.getSession()
                    .getPeerCertificates()[0]
                    .equals(Ports.certificates(issued.certificate()).getFirst());
        } catch (IOException | GeneralSecurityException e) {
            return false;
        }
    }
}
