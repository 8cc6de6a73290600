package io.hadron.bench.load;

import java.time.Duration;
import java.util.function.IntConsumer;

/** The topics of one broker. A driver has two connections: one sends, and the other listens. */
public interface TopicDriver extends AutoCloseable {
    Duration TIMEOUT = Duration.ofSeconds(10);

    /** Answers each request of the topic with its own bytes, until the driver is closed. */
    void echo(String topic);

    /** Sends a request, and returns the size of the reply. */
    int request(String topic, byte[] value);

    /** Passes on the size of each message, one at a time, until the driver is closed. */
    void subscribe(String topic, IntConsumer sizes);

    /** Sends a message in the background. */
    void publish(String topic, byte[] value);

    @Override
    void close();
}
