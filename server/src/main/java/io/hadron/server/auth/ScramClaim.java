package io.hadron.server.auth;

import com.google.protobuf.ByteString;
import io.hadron.core.cluster.AccessView;
import io.hadron.core.model.TokenInfo;
import io.hadron.proto.Scram;
import org.jspecify.annotations.Nullable;

/**
 * A caller's claim to hold a token that it does not show.
 *
 * @param name the name of the token
 * @param exchange the messages that the proof covers, with a nonce that this node has drawn
 */
public record ScramClaim(Scram algorithm, String name, String exchange, ByteString proof) {
    /** Returns the token if the proof is right. It may have expired. */
    @Nullable TokenInfo tokenIn(AccessView access) {
        TokenInfo token = access.token(name);
        return token != null
                        && token.verifier().isPresent()
                        && algorithm.accepts(
                                token.verifier().bytes(), exchange, proof.toByteArray())
                ? token
                : null;
    }

    /** Returns the node's signature, or null unless the proof is right. */
    public byte @Nullable [] signature(AccessView access) {
        TokenInfo token = tokenIn(access);
        return token == null ? null : algorithm.sign(token.verifier().bytes(), exchange);
    }

    @Override
    public String toString() {
        return "ScramClaim[hidden]";
    }
}
