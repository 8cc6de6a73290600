package io.hadron.raft.transport;

import io.hadron.core.model.SecurityMode;
import io.hadron.raft.ControllerTls;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.Executors;
import org.apache.ratis.grpc.GrpcTlsConfig;
import org.apache.ratis.grpc.GrpcUtil;
import org.apache.ratis.thirdparty.io.netty.handler.ssl.OpenSsl;
import org.apache.ratis.thirdparty.io.netty.handler.ssl.SslContext;
import org.apache.ratis.thirdparty.io.netty.handler.ssl.SslProvider;
import org.jspecify.annotations.Nullable;

/** TLS 1.3 for Ratis, which has its own copies of Netty and BoringSSL. */
final class RatisTls {

    /** Handshakes run here, since the port's only thread also carries the heartbeats. */
    static final Executor HANDSHAKES =
            Executors.newSingleThreadExecutor(
                    Thread.ofPlatform().name("crc-handshake").daemon().factory());

    private final ControllerTls tls;
    private @Nullable CompletableFuture<SslContext> server;

    RatisTls(ControllerTls tls) {
        this.tls = tls;
    }

    SecurityMode mode() {
        return tls.mode();
    }

    /** Blocks until the keys are made. */
    GrpcTlsConfig settings() {
        ControllerTls.Keys keys = tls.keys().get();
        return GrpcTlsConfig.newBuilder()
                .setKeyManager(keys.own())
                .setTrustManager(keys.others())
                .setMutualTls(true)
                .setProtocols("TLSv1.3")
                .setSslProvider(OpenSsl.isAvailable() ? SslProvider.OPENSSL : SslProvider.JDK)
                .build();
    }

    /** The context for accepted connections. Does not block. */
    synchronized CompletableFuture<SslContext> server() {
        if (server == null) {
            server =
                    CompletableFuture.supplyAsync(
                            () -> GrpcUtil.buildSslContextForServer(settings()), HANDSHAKES);
        }
        return server;
    }
}
