package io.hadron.bench.nats;

import io.hadron.bench.load.TopicDriver;
import io.nats.client.Connection;
import io.nats.client.Message;
import io.nats.client.MessageHandler;
import io.nats.client.Nats;
import java.util.function.IntConsumer;

/** Measures the subjects of core NATS, with the default options of its client. Loaded by name. */
public final class NatsTopics implements TopicDriver {
    private final Connection sender;
    private final Connection listener;

    public NatsTopics(String url) {
        sender = NatsDriver.call(() -> Nats.connect(url));
        listener = NatsDriver.call(() -> Nats.connect(url));
    }

    @Override
    public void echo(String topic) {
        listen(topic, request -> listener.publish(request.getReplyTo(), request.getData()));
    }

    @Override
    public int request(String topic, byte[] value) {
        Message reply = NatsDriver.call(() -> sender.request(topic, value, TIMEOUT));
        if (reply == null) {
            throw new IllegalStateException("NATS did not answer a request");
        }
        return reply.getData().length;
    }

    @Override
    public void subscribe(String topic, IntConsumer sizes) {
        listen(topic, message -> sizes.accept(message.getData().length));
    }

    /** Subscribes, and waits until the server knows the subscription. */
    private void listen(String topic, MessageHandler handler) {
        listener.createDispatcher(handler).subscribe(topic);
        NatsDriver.call(() -> {
            listener.flush(TIMEOUT);
            return true;
        });
    }

    @Override
    public void publish(String topic, byte[] value) {
        sender.publish(topic, value);
    }

    @Override
    public void close() {
        try {
            sender.close();
            listener.close();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
