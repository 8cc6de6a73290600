package io.hadron.bench.load;

/**
 * The client of one kind of broker. Callers must close the senders and receivers that they open.
 */
public interface LoadDriver extends AutoCloseable {
    /** Creates the stream if it does not exist. */
    void createStream();

    /** Creates a stream whose partitions each keep about this many bytes. */
    default void createBoundedStream(int retainedBytes) {
        throw new UnsupportedOperationException("retention is not measured with this broker");
    }

    Sender sender();

    /**
     * Returns a sender that gives each record its {@link Payload#key}, whose hash picks the
     * partition.
     */
    default Sender keyedSender() {
        throw new UnsupportedOperationException("keys are not measured with this broker");
    }

    /** Joins a consumer group that starts at the first record. */
    Receiver groupReceiver(String group);

    /** Joins a group like {@link #groupReceiver}, but awaits no ack, as a handler does not. */
    default Receiver handlerReceiver(String group) {
        return groupReceiver(group);
    }

    /** Reads all records from the first one on, without a consumer group. */
    Receiver reader();

    /**
     * Returns how many records the group has not acknowledged, according to the broker; -1 = the
     * broker does not report it.
     */
    long unconfirmed(String group);

    /** Deletes a consumer group, unless the broker does so by itself. */
    void dropGroup(String group);

    @Override
    void close();

    /** Connects one of several clients. */
    default Transactor transactor(int index, int clients) {
        throw new UnsupportedOperationException("this broker has no transactions");
    }

    default IdleConnections.Script idleClient() {
        throw new UnsupportedOperationException(
                "idle connections are not measured with this broker");
    }
}
