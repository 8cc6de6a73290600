package io.hadron.server.tls;

import io.hadron.server.certs.CertificateFolder;
import io.hadron.server.config.TlsConfig;
import io.hadron.server.config.TlsConfig.Clients;
import io.netty.handler.ssl.JdkSslContext;
import io.netty.handler.ssl.SslContextBuilder;
import io.netty.handler.ssl.SslProvider;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import javax.net.ssl.SNIHostName;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLParameters;
import javax.net.ssl.SSLSocket;
import org.awaitility.Awaitility;
import org.awaitility.core.ConditionFactory;

/** Settings and blocking sockets for the certificates in a folder. */
public final class TestTls {
    private TestTls() {}

    /** Makes an authority, the node "localhost" and the client "app". */
    public static CertificateFolder create(Path folder) throws IOException {
        CertificateFolder made = new CertificateFolder(folder);
        made.create(List.of("localhost"), List.of("app"));
        return made;
    }

    public static TlsConfig config(CertificateFolder folder, Clients clients) {
        return new TlsConfig(
                folder.nodeCertificate("localhost"),
                folder.nodeKey("localhost"),
                folder.authority(),
                clients);
    }

    /** The value of a section {@code tls}. */
    public static String yaml(CertificateFolder folder, String host, Clients clients) {
        return "{certificate: '%s', key: '%s', authorities: '%s', clients: %s}"
                .formatted(
                        folder.nodeCertificate(host),
                        folder.nodeKey(host),
                        clients == Clients.NONE ? "" : folder.authority(),
                        clients);
    }

    public static SSLContext trusting(CertificateFolder folder) throws IOException {
        return jdk(SslContextBuilder.forClient().trustManager(folder.authority().toFile()));
    }

    static SSLContext jdk(SslContextBuilder builder) throws IOException {
        return ((JdkSslContext) builder.sslProvider(SslProvider.JDK).build()).context();
    }

    public static Socket plain(int port) throws IOException {
        Socket socket = new Socket(InetAddress.getLoopbackAddress(), port);
        socket.setTcpNoDelay(true);
        socket.setSoTimeout(60_000);
        return socket;
    }

    public static SSLSocket over(Socket plain, SSLContext context, String serverName)
            throws IOException {
        SSLSocket socket =
                (SSLSocket)
                        context.getSocketFactory()
                                .createSocket(plain, serverName, plain.getPort(), true);
        SSLParameters parameters = socket.getSSLParameters();
        parameters.setServerNames(List.of(new SNIHostName(serverName)));
        socket.setSSLParameters(parameters);
        return socket;
    }

    /** Waits long enough for an overloaded machine. */
    public static ConditionFactory await() {
        return Awaitility.await().pollDelay(Duration.ZERO).atMost(Duration.ofMinutes(2));
    }
}
