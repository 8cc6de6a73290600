package io.hadron.kafka.parity;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import org.apache.kafka.common.Uuid;

/**
 * Pairs the values that each broker chooses for itself. Sequences use Kafka's values, and Hadron
 * gets its own in their place. Once two values are paired, they must always appear together.
 */
final class Identities {
    private static final Map<String, String> KINDS =
            Map.of(
                    "topicId",
                    "topic",
                    "clusterId",
                    "cluster",
                    "port",
                    "port",
                    "producerId",
                    "producer",
                    "v3AndBelowProducerId",
                    "producer",
                    "memberId",
                    "member",
                    "leader",
                    "member",
                    "logDir",
                    "folder",
                    "path",
                    "folder");
    private static final Set<String> NONE = Set.of("", "-1", "null", Uuid.ZERO_UUID.toString());

    private final Map<String, JsonNode> ofHadron = new HashMap<>();
    private final Map<String, JsonNode> ofKafka = new HashMap<>();

    /** Returns true if a field has an identity in both answers. */
    static boolean covers(String field, JsonNode kafka, JsonNode hadron) {
        return kind(field, kafka) != null
                && !NONE.contains(kafka.path(field).asText())
                && !NONE.contains(hadron.path(field).asText());
    }

    /** Returns false if one of the field's two values has another partner. */
    boolean pair(String field, JsonNode kafka, JsonNode hadron) {
        String kind = kind(field, kafka);
        JsonNode expected = kafka.get(field);
        JsonNode actual = hadron.get(field);
        return ofHadron.computeIfAbsent(kind + expected, _ -> actual)
                        .asText()
                        .equals(actual.asText())
                && ofKafka.computeIfAbsent(kind + actual, _ -> expected)
                        .asText()
                        .equals(expected.asText());
    }

    Call forHadron(Call call) {
        Call copy = call.copy();
        translate(copy.body());
        return copy;
    }

    private void translate(JsonNode node) {
        node.forEach(this::translate);
        if (node instanceof ObjectNode object) {
            Map<String, JsonNode> own = new HashMap<>();
            object.forEachEntry((field, value) ->
                    own.put(field, ofHadron.getOrDefault(kind(field, object) + value, value)));
            object.setAll(own);
        }
    }

    private static String kind(String field, JsonNode parent) {
        return field.endsWith("roducerEpoch") && !parent.has("lastSequence")
                ? "epoch of " + parent.path(field.replace("Epoch", "Id")) + ": "
                : KINDS.get(field);
    }
}
