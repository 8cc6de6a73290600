package io.hadron.kafka.parity;

import com.fasterxml.jackson.databind.JsonNode;
import org.apache.kafka.common.protocol.Errors;

/**
 * A field in which the two answers to a call differ.
 *
 * @param path such as {@code .topics[orders].partitions[0].errorCode}
 * @param besideKafka the object in Kafka's answer that holds the field
 */
record Mismatch(Call call, String path, JsonNode kafka, JsonNode hadron, JsonNode besideKafka) {
    /** Returns the request's name and the path without the names of elements. */
    String place() {
        return call.key().name + path.replaceAll("\\[.*?]", "");
    }

    boolean isAt(String pattern) {
        return place().matches(pattern);
    }

    boolean isError(Errors ofKafka, Errors ofHadron) {
        return path.endsWith(".errorCode")
                && kafka.asInt() == ofKafka.code()
                && hadron.asInt() == ofHadron.code();
    }

    /** Returns true if only one broker has carried out the call. */
    boolean partsTheStates() {
        return path.endsWith(".lowWatermark")
                || (path.endsWith(".errorCode")
                        && (kafka.asInt() == 0 || hadron.asInt() == 0)
                        && !asked("isRepeated").asBoolean()
                        && !asked("validateOnly").asBoolean());
    }

    /** Returns the name of the config whose default value differs, or else an empty text. */
    String config() {
        boolean isSet =
                besideKafka.path("configSource").asInt() == 1
                        || besideKafka.path("source").asInt() == 1;
        return !isSet && isAt(".*configs.*value")
                ? path.replaceAll(".*configs\\[(.*?)].*", "$1")
                : "";
    }

    JsonNode asked(String field) {
        return call.body().findPath(field);
    }

    @Override
    public String toString() {
        return call.key().name + path + ": Kafka " + show(kafka) + ", Hadron " + show(hadron);
    }

    private String show(JsonNode value) {
        if (value.isMissingNode()) {
            return "nothing";
        }
        return path.endsWith(".errorCode")
                ? Errors.forCode(value.shortValue()).name()
                : value.toString();
    }
}
