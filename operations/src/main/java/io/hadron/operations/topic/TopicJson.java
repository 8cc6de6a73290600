package io.hadron.operations.topic;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.hadron.client.TopicMessage;
import io.hadron.operations.Json;
import io.hadron.operations.data.RecordJson;
import java.util.List;

/** Topic messages as JSON with stable field names. */
public final class TopicJson {

    private TopicJson() {}

    public static ObjectNode of(TopicMessage message, boolean jsonValues) {
        return of(message, new RecordJson(jsonValues));
    }

    public static ObjectNode of(TopicMessage message, RecordJson records) {
        ObjectNode node = Json.object().put("topic", message.topic());
        node.setAll(
                records.of(message)
                        .remove(List.of("stream", "partition", "offset", "term", "attempt")));
        return node.put("dropped", message.dropped());
    }
}
