package io.hadron.operations;

import io.hadron.client.Event;
import io.hadron.client.Message;
import io.hadron.testkit.LocalHadron;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;

/**
 * A caller of a broker in this process. It has the stream {@code orders}, and the group {@code
 * billing} with dead letters on {@code dead}.
 */
public record LocalCall(LocalHadron client, List<String> said) implements Call, AutoCloseable {
    public static final String ORDERS = "default/orders";
    public static final String BILLING = "default/billing";
    public static final ObjectNames NAMES = new ObjectNames(() -> "default", null);

    private static final String DOCUMENTS =
            """
            kind: Stream
            metadata: {name: orders}
            ---
            kind: Stream
            metadata: {name: dead}
            ---
            kind: Group
            metadata: {name: billing}
            spec: {stream: orders, deadLetter: dead, start: first}
            """;

    public static LocalCall start() {
        return new LocalCall(LocalHadron.start().applyYaml(DOCUMENTS), new ArrayList<>());
    }

    public static Event record(String value) {
        return Event.record((byte[]) null, value.getBytes(StandardCharsets.UTF_8));
    }

    public static List<String> valuesOf(List<Message> messages) {
        return messages.stream()
                .map(message -> new String(message.value(), StandardCharsets.UTF_8))
                .toList();
    }

    /** Publishes an order, and returns its offset. */
    public long order(String value) {
        return client.publish(ORDERS, record(value)).offset();
    }

    @Override
    public Duration timeout() {
        return Duration.ofMinutes(1);
    }

    @Override
    public ZoneId zone() {
        return ZoneOffset.ofHours(9);
    }

    @Override
    public void say(String text) {
        said.add(text);
    }

    @Override
    public void close() {
        client.close();
    }
}
