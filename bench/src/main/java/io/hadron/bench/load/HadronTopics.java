package io.hadron.bench.load;

import io.hadron.client.Event;
import io.hadron.client.HadronClient;
import io.hadron.client.Message;
import io.hadron.client.Topics;
import java.util.Objects;
import java.util.function.IntConsumer;

/** Measures Hadron's topics, with two clients. */
public final class HadronTopics implements TopicDriver {
    private final HadronClient sender;
    private final HadronClient listener;
    private final Topics topics;

    public HadronTopics(String url, AccessOptions access) {
        sender = access.connect(url);
        listener = access.connect(url);
        topics = sender.topics();
    }

    @Override
    public void echo(String topic) {
        var _ = listener.topics().respond(topic, request -> Event.record(null, request.value()));
    }

    @Override
    public int request(String topic, byte[] value) {
        return size(topics.request(topic, Event.record(null, value), TIMEOUT));
    }

    @Override
    public void subscribe(String topic, IntConsumer sizes) {
        var _ = listener.topics().subscribe(topic, message -> sizes.accept(size(message)));
    }

    @Override
    public void publish(String topic, byte[] value) {
        topics.publish(topic, Event.record(null, value));
    }

    /** Copies the value, as the client of NATS does. */
    private static int size(Message message) {
        return Objects.requireNonNull(message.value()).length;
    }

    @Override
    public void close() {
        sender.close();
        listener.close();
    }
}
