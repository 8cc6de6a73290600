package io.hadron.client.internal.net;

import io.hadron.client.NodeAddress;
import io.netty.buffer.ByteBufAllocator;
import io.netty.handler.ssl.SslContext;
import io.netty.handler.ssl.SslContextBuilder;
import io.netty.handler.ssl.SslHandler;
import java.security.cert.X509Certificate;
import java.util.List;
import java.util.concurrent.Executor;
import javax.net.ssl.KeyManager;
import javax.net.ssl.SNIHostName;
import javax.net.ssl.SSLException;
import javax.net.ssl.SSLParameters;
import javax.net.ssl.TrustManager;

/** TLS between nodes. The trust manager knows their keys, so host names do not matter. */
public final class PinnedTls implements TlsSource {
    private final Executor worker = ClientTls.newWorker();
    private final String serverName;
    private final SslContext context;

    /**
     * @param serverName makes a node present the pinned key
     */
    public PinnedTls(String serverName, KeyManager own, TrustManager pinned) {
        this.serverName = serverName;
        try {
            context =
                    SslContextBuilder.forClient()
                            .sslProvider(ClientTls.PROVIDER)
                            .protocols("TLSv1.3")
                            .endpointIdentificationAlgorithm(null)
                            .keyManager(own)
                            .trustManager(pinned)
                            .build();
        } catch (SSLException e) {
            throw new IllegalStateException("cannot set up TLS between nodes", e);
        }
    }

    @Override
    public Executor worker() {
        return worker;
    }

    @Override
    public List<X509Certificate> chain() {
        return List.of();
    }

    @Override
    public SslContext current() {
        return context;
    }

    @Override
    public SslHandler newHandler(SslContext current, ByteBufAllocator buffers, NodeAddress peer) {
        SslHandler handler = current.newHandler(buffers, worker);
        SSLParameters parameters = handler.engine().getSSLParameters();
        parameters.setServerNames(List.of(new SNIHostName(serverName)));
        handler.engine().setSSLParameters(parameters);
        return handler;
    }
}
