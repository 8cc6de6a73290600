package io.hadron.operations.topic;

import io.hadron.client.Event;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * The parts of a topic message beside its value.
 *
 * @param type type of a CloudEvent; null = a plain message
 */
public record Envelope(@Nullable String key, Map<String, String> headers, @Nullable String type) {
    public Event event(byte @Nullable [] value) {
        Event event =
                type == null
                        ? Event.record((byte[]) null, value)
                        : Event.ofType(type, Objects.requireNonNullElse(value, new byte[0]));
        for (Map.Entry<String, String> header : headers.entrySet()) {
            event = event.header(header.getKey(), header.getValue());
        }
        return key == null ? event : event.key(key);
    }
}
