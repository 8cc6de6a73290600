package io.hadron.server.nodekey;

import io.netty.handler.ssl.ClientAuth;
import io.netty.handler.ssl.SslContext;
import io.netty.handler.ssl.SslContextBuilder;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.List;
import javax.net.ssl.KeyManager;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManager;
import javax.net.ssl.X509ExtendedKeyManager;
import javax.net.ssl.X509ExtendedTrustManager;

/**
 * TLS 1.3 with the node key. Both sides must present a pinned key, so a finished handshake proves
 * that the other side is a node of the cluster. Any thread.
 */
public final class NodeTls {

    public static final String PROTOCOL = "TLSv1.3";

    private static final int RANDOM_SECRET_BYTES = 32;

    private final OwnKey own;
    private final PinnedKeys pinned;
    private final SslContext server;
    private final SslContext client;

    private NodeTls(List<KeyPair> keys) throws GeneralSecurityException, IOException {
        own = new OwnKey(keys.getFirst().getPrivate(), DerivedKeys.selfSigned(keys.getFirst()));
        pinned = new PinnedKeys(keys.stream().map(KeyPair::getPublic).toList());
        server =
                SslContextBuilder.forServer(own)
                        .trustManager(pinned)
                        .clientAuth(ClientAuth.REQUIRE)
                        .protocols(PROTOCOL)
                        .build();
        client =
                SslContextBuilder.forClient()
                        .keyManager(own)
                        .trustManager(pinned)
                        .endpointIdentificationAlgorithm(null)
                        .protocols(PROTOCOL)
                        .build();
    }

    static NodeTls of(List<String> secrets) {
        try {
            List<KeyPair> keys = new ArrayList<>();
            for (String secret : secrets) {
                keys.add(DerivedKeys.keyPair(secret.getBytes(StandardCharsets.UTF_8)));
            }
            if (keys.isEmpty()) {
                byte[] random = new byte[RANDOM_SECRET_BYTES];
                new SecureRandom().nextBytes(random);
                keys.add(DerivedKeys.keyPair(random));
            }
            return new NodeTls(keys);
        } catch (GeneralSecurityException | IOException e) {
            throw new IllegalStateException("the node key cannot be made: " + e, e);
        }
    }

    /** The context for accepted connections: BoringSSL where it loads, else the JDK. */
    public SslContext server() {
        return server;
    }

    /** The context for dialed connections. */
    public SslContext client() {
        return client;
    }

    public X509ExtendedKeyManager keyManager() {
        return own;
    }

    public X509ExtendedTrustManager trustManager() {
        return pinned;
    }

    /** A context of the JDK for blocking sockets. It has no sessions to resume. */
    public SSLContext forSockets() {
        try {
            SSLContext context = SSLContext.getInstance(PROTOCOL);
            context.init(new KeyManager[] {own}, new TrustManager[] {pinned}, null);
            return context;
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("every JDK has " + PROTOCOL, e);
        }
    }
}
