package io.hadron.operations.topic;

import io.hadron.client.Subscription;
import io.hadron.client.TopicHandler;
import io.hadron.client.Topics;
import io.hadron.operations.Call;
import io.hadron.operations.data.RecordJson;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Sends and receives the messages of topics. */
public final class TopicOperations {

    private TopicOperations() {}

    /** Publishes messages, and waits until they are sent. */
    public static void publish(Call call, String topic, Envelope envelope, List<byte[]> values) {
        Topics topics = call.client().topics();
        values.forEach(value -> topics.publish(topic, envelope.event(value)));
        topics.flush();
    }

    /** Sends a request, and returns its reply. */
    public static TopicRow request(Call call, String topic, Envelope envelope, byte[] value) {
        return TopicRow.of(
                call.client().topics().request(topic, envelope.event(value)),
                new RecordJson(false));
    }

    /**
     * Passes messages to a handler; {@link TopicRow} converts them.
     *
     * @param queue name of the subscribers that share the messages; null = this one gets all
     */
    public static Subscription subscribe(
            Call call, String pattern, @Nullable String queue, TopicHandler handler) {
        Topics topics = call.client().topics();
        return queue == null
                ? topics.subscribe(pattern, handler)
                : topics.subscribe(pattern, queue, handler);
    }
}
