package io.hadron.client.internal.net;

import io.hadron.client.NodeAddress;
import io.netty.buffer.ByteBufAllocator;
import io.netty.handler.ssl.SslContext;
import io.netty.handler.ssl.SslHandler;
import java.security.cert.X509Certificate;
import java.util.List;
import java.util.concurrent.Executor;

/** The TLS of a client's connections. Any thread. */
interface TlsSource {
    /** Runs the slow steps of handshakes. */
    Executor worker();

    /** The client's own certificates, for messages; empty = none. */
    List<X509Certificate> chain();

    /** Returns the context for a new connection. On the worker. */
    SslContext current();

    default SslHandler newHandler(SslContext context, ByteBufAllocator buffers, NodeAddress peer) {
        return context.newHandler(buffers, peer.host(), peer.port(), worker());
    }
}
