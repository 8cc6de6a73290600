package io.hadron.server.kafka;

import io.hadron.server.config.ServerConfig;
import io.hadron.server.network.ClientSocket;
import io.netty.channel.ChannelHandler;

/** Speaks Kafka's protocol. The server does not depend on the module that implements it. */
public interface KafkaGateway extends AutoCloseable {
    /** Returns the handler of a new connection. Called on the connection's event loop. */
    ChannelHandler accept(ClientSocket socket);

    /** Answers the requests under way, for a short while, and closes all connections. */
    @Override
    void close();

    /** Found by {@link java.util.ServiceLoader}, and only with {@code kafka.enabled}. */
    interface Factory {
        /** Checks the settings that need Kafka's library, and throws a {@code ConfigException}. */
        void check(ServerConfig config);

        KafkaGateway start(KafkaHost host);
    }
}
