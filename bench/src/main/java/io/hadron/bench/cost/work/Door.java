package io.hadron.bench.cost.work;

import io.hadron.client.HadronClient;
import io.hadron.client.TlsOptions;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.CertificateFactory;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLSocketFactory;
import javax.net.ssl.TrustManagerFactory;
import org.jspecify.annotations.Nullable;

/** The way of a client to one node, with or without TLS. */
record Door(Cluster.Member member, Path authority, @Nullable SSLSocketFactory tls) {
    static Door of(Cluster.Member member, Path authority, boolean tls)
            throws IOException, GeneralSecurityException {
        if (!tls) {
            return new Door(member, authority, null);
        }
        KeyStore store = KeyStore.getInstance("PKCS12");
        store.load(null, null);
        try (InputStream in = Files.newInputStream(authority)) {
            store.setCertificateEntry(
                    "authority", CertificateFactory.getInstance("X.509").generateCertificate(in));
        }
        TrustManagerFactory trust = TrustManagerFactory.getInstance("PKIX");
        trust.init(store);
        SSLContext context = SSLContext.getInstance("TLS");
        context.init(null, trust.getTrustManagers(), null);
        return new Door(member, authority, context.getSocketFactory());
    }

    String url() {
        return (tls == null ? "hadron://" : "hadron+tls://") + Cluster.HOST + ":" + member.port();
    }

    HadronClient client() {
        var builder =
                HadronClient.builder(url())
                        .connectTimeout(Work.PATIENCE)
                        .requestTimeout(Work.PATIENCE);
        return (tls == null
                        ? builder
                        : builder.tls(TlsOptions.defaults().withAuthorities(authority)))
                .connect();
    }

    Socket connect(int port) throws IOException {
        Socket socket = new Socket(InetAddress.getLoopbackAddress(), port);
        socket.setTcpNoDelay(true);
        socket.setSoTimeout((int) Work.PATIENCE.toMillis());
        return secure(socket);
    }

    /** Returns the socket, or TLS on top of it. */
    Socket secure(Socket plain) throws IOException {
        return tls == null ? plain : tls.createSocket(plain, Cluster.HOST, plain.getPort(), true);
    }
}
