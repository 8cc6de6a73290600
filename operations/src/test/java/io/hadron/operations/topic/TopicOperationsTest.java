package io.hadron.operations.topic;

import static io.hadron.operations.LocalCall.record;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.hadron.client.Subscription;
import io.hadron.operations.Json;
import io.hadron.operations.LocalCall;
import java.util.Map;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(120)
class TopicOperationsTest {
    @AutoClose private final LocalCall call = LocalCall.start();

    @Test
    void aReplyHasNoPlaceInAStream() {
        try (Subscription _ =
                call.client()
                        .topics()
                        .respond("price", request -> record(request.header("item")))) {
            Envelope envelope = new Envelope(null, Map.of("item", "tea"), null);
            JsonNode reply =
                    Json.tree(TopicOperations.request(call, "price", envelope, new byte[0]));
            assertThat(reply.path("value").asText()).isEqualTo("tea");
            assertThat(reply.has("offset")).isFalse();
        }
    }
}
