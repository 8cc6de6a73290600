package io.hadron.client.internal.net;

import static org.assertj.core.api.Assertions.assertThat;

import io.hadron.proto.wire.Hello;
import java.security.KeyStore;
import java.util.concurrent.CompletableFuture;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.TrustManagerFactory;
import org.junit.jupiter.api.Test;

class RelayTest {
    @Test
    void anOlderNodeCannotTakeAnAnonymousCallerForANode() throws Exception {
        KeyStore empty = KeyStore.getInstance("PKCS12");
        empty.load(null, null);
        KeyManagerFactory keys = KeyManagerFactory.getInstance("SunX509");
        keys.init(empty, new char[0]);
        TrustManagerFactory trust = TrustManagerFactory.getInstance("PKIX");
        trust.init(empty);
        PinnedTls tls =
                new PinnedTls("node", keys.getKeyManagers()[0], trust.getTrustManagers()[0]);
        NodeRoutes routes = new NodeRoutes(node -> new CompletableFuture<>());
        Hello bare = Hello.getDefaultInstance();

        assertThat(new Relay(routes, tls, "voucher", null).nameIn(bare).getToken()).isNotEmpty();
        assertThat(new Relay(routes, tls, "", null).nameIn(bare)).isEqualTo(bare);
    }
}
