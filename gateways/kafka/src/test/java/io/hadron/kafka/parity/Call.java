package io.hadron.kafka.parity;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.core.json.JsonReadFeature;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.hadron.kafka.fixture.RawClient;
import io.hadron.kafka.fixture.TestCluster;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;
import org.apache.kafka.common.message.FetchResponseData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.protocol.types.BoundField;
import org.apache.kafka.common.protocol.types.Schema;
import org.apache.kafka.common.protocol.types.Type;

/**
 * A request, in the JSON form of Kafka's library. Only the fields of the chosen version are sent,
 * so the body may have those of all versions, and facts for {@link Difference}.
 */
record Call(ApiKeys key, short version, ObjectNode body) {
    private static final JsonMapper JSON =
            JsonMapper.builder()
                    .enable(
                            JsonReadFeature.ALLOW_SINGLE_QUOTES,
                            JsonReadFeature.ALLOW_UNQUOTED_FIELD_NAMES)
                    .build();

    static Call of(ApiKeys key, int version, String fields, Object... values) {
        return new Call(key, (short) version, object(fields, values));
    }

    /** Parses the fields of an object. Each {@code ?} stands for the next value. */
    static ObjectNode object(String fields, Object... values) {
        String[] parts = fields.split("\\?", -1);
        assertThat(values).as(fields).hasSize(parts.length - 1);
        return TestCluster.unchecked(() -> {
            StringBuilder text = new StringBuilder("{").append(parts[0]);
            for (int i = 0; i < values.length; i++) {
                text.append(JSON.writeValueAsString(values[i])).append(parts[i + 1]);
            }
            return (ObjectNode) JSON.readTree(text + "}");
        });
    }

    Call copy() {
        return new Call(key, version, body.deepCopy());
    }

    JsonNode sendTo(RawClient client) {
        ObjectNode encoded = body.deepCopy();
        for (JsonNode partition : encoded.findParents("batch")) {
            Batch batch = JSON.convertValue(partition.get("batch"), Batch.class);
            ((ObjectNode) partition).put("records", batch.bytes());
        }
        keepOnly(key.messageType.requestSchemas()[version], encoded);
        return TestCluster.unchecked(() -> {
            Object request =
                    converter(key.messageType.newRequest())
                            .getMethod("read", JsonNode.class, short.class)
                            .invoke(null, encoded, version);
            ApiMessage answer = client.call((ApiMessage) request, version);
            if (answer instanceof FetchResponseData fetched) {
                return Delivery.of(this, fetched);
            }
            return (JsonNode)
                    converter(answer)
                            .getMethod("write", answer.getClass(), short.class)
                            .invoke(null, answer, version);
        });
    }

    private static void keepOnly(Type type, JsonNode value) {
        type.arrayElementType()
                .ifPresent(element -> value.forEach(each -> keepOnly(element, each)));
        if (type instanceof Schema schema && value instanceof ObjectNode object) {
            object.properties()
                    .removeIf(property -> {
                        BoundField field =
                                schema.get(
                                        property.getKey()
                                                .replaceAll("(?=[A-Z])", "_")
                                                .toLowerCase(Locale.ROOT));
                        if (field != null) {
                            keepOnly(field.def.type, property.getValue());
                        }
                        return field == null;
                    });
        }
    }

    private static Class<?> converter(ApiMessage message) throws ClassNotFoundException {
        return Class.forName(message.getClass().getName() + "JsonConverter");
    }

    /** Returns all errors in an answer. */
    static List<Errors> errors(JsonNode answer) {
        return Stream.of("errorCode", "partitionErrorCode")
                .flatMap(field -> answer.findValues(field).stream())
                .map(code -> Errors.forCode(code.shortValue()))
                .filter(error -> error != Errors.NONE)
                .toList();
    }

    static boolean succeeded(JsonNode answer) {
        return errors(answer).isEmpty();
    }

    @Override
    public String toString() {
        return key.name
                + " v"
                + version
                + " "
                + body.toString().replace("\"", "").replaceAll("x{20,}", "xxx...");
    }
}
