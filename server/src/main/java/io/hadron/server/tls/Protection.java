package io.hadron.server.tls;

import io.netty.channel.Channel;
import io.netty.util.AttributeKey;
import java.util.Objects;

/**
 * The protection of an accepted connection. It is fixed before the protocol sees the first byte.
 */
public enum Protection {
    PLAIN,
    /** Encrypted. A client certificate makes no difference: it grants nothing. */
    TLS,
    /** Encrypted, and the other side has proved that it holds the node key. */
    NODE;

    static final AttributeKey<Protection> KEY = AttributeKey.valueOf("hadron.protection");

    public static Protection of(Channel channel) {
        return Objects.requireNonNullElse(channel.attr(KEY).get(), PLAIN);
    }
}
