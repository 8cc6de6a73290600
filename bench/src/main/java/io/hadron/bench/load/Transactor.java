package io.hadron.bench.load;

import java.util.function.Supplier;

/** One client with its own connections, which does one unit of work at a time. */
public interface Transactor extends AutoCloseable {
    /** Publishes this many messages for {@link #move}, and starts consuming. */
    void prepareMoves(long messages, Supplier<byte[]> values);

    /** Consumes one message and publishes its value, in one transaction. */
    void move();

    /** Publishes records to one partition in one transaction. */
    void commit(int records, Supplier<byte[]> values);

    /** Publishes records to one partition without a transaction, and waits for their acks. */
    void publish(int records, Supplier<byte[]> values);

    @Override
    void close();
}
