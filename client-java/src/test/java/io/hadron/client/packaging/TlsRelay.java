package io.hadron.client.packaging;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.KeyStore;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;

/** Puts TLS with a new self-signed certificate in front of a local port. */
final class TlsRelay implements AutoCloseable {
    private static final String PASSWORD = "temporary";

    private final ExecutorService threads = Executors.newCachedThreadPool();
    private final ServerSocket port;
    private final Path certificate;

    TlsRelay(Path folder, int target) throws Exception {
        List<String> keytool =
                new ArrayList<>(
                        List.of(
                                ("-genkeypair -keyalg EC -alias node -dname CN=node -ext san=ip:127.0.0.1 -keystore keys -storepass "
                                                + PASSWORD)
                                        .split(" ", -1)));
        keytool.add(0, Path.of(System.getProperty("java.home"), "bin", "keytool").toString());
        assertThat(new ProcessBuilder(keytool).directory(folder.toFile()).start().waitFor())
                .isZero();
        KeyStore store =
                KeyStore.getInstance(folder.resolve("keys").toFile(), PASSWORD.toCharArray());
        String body =
                Base64.getMimeEncoder().encodeToString(store.getCertificate("node").getEncoded());
        certificate =
                Files.writeString(
                        folder.resolve("ca.pem"),
                        "-----BEGIN CERTIFICATE-----\n" + body + "\n-----END CERTIFICATE-----\n");
        KeyManagerFactory keys = KeyManagerFactory.getInstance("SunX509");
        keys.init(store, PASSWORD.toCharArray());
        SSLContext context = SSLContext.getInstance("TLS");
        context.init(keys.getKeyManagers(), null, null);
        port =
                context.getServerSocketFactory()
                        .createServerSocket(0, 8, InetAddress.getLoopbackAddress());
        threads.submit(() -> {
            while (true) {
                Socket client = port.accept();
                Socket broker = new Socket(InetAddress.getLoopbackAddress(), target);
                threads.submit(() -> copy(client, broker));
                threads.submit(() -> copy(broker, client));
            }
        });
    }

    private static long copy(Socket from, Socket to) throws IOException {
        try (to) {
            return from.getInputStream().transferTo(to.getOutputStream());
        }
    }

    String url() {
        return "hadron+tls://127.0.0.1:" + port.getLocalPort();
    }

    Path certificate() {
        return certificate;
    }

    @Override
    public void close() throws IOException {
        port.close();
        threads.shutdown();
    }
}
