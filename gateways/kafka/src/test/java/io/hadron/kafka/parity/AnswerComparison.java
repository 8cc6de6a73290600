package io.hadron.kafka.parity;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import org.apache.kafka.common.protocol.Errors;

/**
 * Compares two answers in all fields, except those in which two Kafkas would differ too: ids,
 * clocks, sizes on disk, the order of lists, and the words of messages.
 */
final class AnswerComparison {
    private static final List<String> NAMES =
            List.of(
                    "name",
                    "topic",
                    "topicName",
                    "resourceName",
                    "groupId",
                    "transactionalId",
                    "key",
                    "apiKey",
                    "partitionIndex",
                    "partition",
                    "partitionId",
                    "index");

    /** Of these, only the presence is compared. */
    private static final Set<String> MEASURES =
            Set.of(
                    "logAppendTimeMs",
                    "transactionStartTimeMs",
                    "lastTimestamp",
                    "partitionSize",
                    "totalBytes",
                    "usableBytes",
                    "finalizedFeaturesEpoch");

    private final Call call;
    private final Identities identities;
    private final List<Mismatch> found = new ArrayList<>();

    private AnswerComparison(Call call, Identities identities) {
        this.call = call;
        this.identities = identities;
    }

    static List<Mismatch> of(Call call, Identities identities, JsonNode kafka, JsonNode hadron) {
        AnswerComparison comparison = new AnswerComparison(call, identities);
        comparison.compare("", kafka, hadron, kafka);
        return comparison.found;
    }

    private void compare(String path, JsonNode kafka, JsonNode hadron, JsonNode beside) {
        if (kafka.isArray() && hadron.isArray()) {
            compare(path, byName(kafka), byName(hadron), beside);
        } else if (kafka.isObject() && hadron.isObject()) {
            fields(kafka, hadron).forEach(field -> compareField(path, field, kafka, hadron));
        } else if (!kafka.toString().equals(hadron.toString())) {
            found.add(new Mismatch(call, path, kafka, hadron, beside));
        }
    }

    /** Beside an error, the other fields have no meaning. */
    private static Set<String> fields(JsonNode kafka, JsonNode hadron) {
        int error = kafka.path("errorCode").asInt();
        if (error != hadron.path("errorCode").asInt()
                || (error != 0 && error != Errors.MEMBER_ID_REQUIRED.code())) {
            return Set.of("errorCode");
        }
        Set<String> fields = new TreeSet<>();
        kafka.fieldNames().forEachRemaining(fields::add);
        hadron.fieldNames().forEachRemaining(fields::add);
        return fields;
    }

    private void compareField(String parent, String field, JsonNode kafka, JsonNode hadron) {
        String path = parent + (field.startsWith("[") ? "" : ".") + field;
        JsonNode expected = kafka.path(field);
        JsonNode actual = hadron.path(field);
        if (field.equals("topicId") && call.body().path("validateOnly").asBoolean()) {
            // The id of a topic that is never created names nothing.
            return;
        }
        if (Identities.covers(field, kafka, hadron)) {
            if (!identities.pair(field, kafka, hadron)) {
                found.add(new Mismatch(call, path, expected, actual, kafka));
            }
        } else if (!MEASURES.contains(field) || expected.asLong(-1) < 0 || actual.asLong(-1) < 0) {
            compare(path, expected, actual, kafka);
        }
    }

    private static ObjectNode byName(JsonNode list) {
        ObjectNode named = Call.object("");
        for (JsonNode element : list) {
            String name =
                    NAMES.stream()
                            .filter(element::has)
                            .findFirst()
                            .map(element::get)
                            .orElse(element)
                            .asText();
            while (named.has("[" + name + "]")) {
                name += "+";
            }
            named.set("[" + name + "]", element);
        }
        return named;
    }
}
