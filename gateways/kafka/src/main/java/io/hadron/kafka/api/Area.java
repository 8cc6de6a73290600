package io.hadron.kafka.api;

/** A family of requests, such as those of consumer groups. A node has one of each. */
public interface Area extends AutoCloseable {
    void register(Routes routes);

    /**
     * Called once before the first request, when the node serves and the cluster has Kafka's
     * feature level. Partitions may have leaders by then. May block.
     */
    default void start() {}

    /**
     * Called after all connections have closed, while the shards still run; also without a start.
     */
    @Override
    default void close() {}
}
