package io.hadron.client.internal.net;

import com.google.protobuf.ByteString;
import io.hadron.proto.AccessTokens;
import io.hadron.proto.wire.Hello;
import java.time.InstantSource;
import org.jspecify.annotations.Nullable;

/**
 * The connections of a client that runs inside a node, on behalf of a caller.
 *
 * @param tls null = plain connections
 * @param voucher the node's word for the caller's address; empty for the node's own client
 * @param clock gives events their time; null = the machine's clock
 */
public record Relay(
        NodeRoutes routes, @Nullable PinnedTls tls, String voucher, @Nullable InstantSource clock) {
    Hello nameIn(Hello hello) {
        Hello.Builder relayed = hello.toBuilder().setVoucher(voucher);
        if (tls != null && !voucher.isEmpty() && hello.getToken().isEmpty()) {
            // An older node ignores the voucher, and takes the node key without a token for a node.
            relayed.setToken(ByteString.copyFromUtf8(AccessTokens.ABSENT));
        }
        return relayed.build();
    }

    @Override
    public String toString() {
        return "Relay[hidden]";
    }
}
