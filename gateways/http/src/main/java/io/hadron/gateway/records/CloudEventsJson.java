package io.hadron.gateway.records;

import com.fasterxml.jackson.core.JsonToken;
import io.hadron.client.Event;
import io.hadron.operations.data.JsonInput;
import io.hadron.operations.data.JsonSlice;
import io.hadron.operations.data.Utf8;
import io.hadron.proto.batch.BatchLimits;
import java.io.IOException;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.function.LongConsumer;

/** The structured and the batched mode of CloudEvents. JSON data keeps its bytes. */
final class CloudEventsJson implements Body {
    private static final int LONGEST_ATTRIBUTE = 64 << 10;

    private final byte[] text;
    private final boolean batch;
    private final LongConsumer beforeRecord;

    /** The listener gets the size of each event before it is decoded. */
    CloudEventsJson(byte[] text, boolean batch, LongConsumer beforeRecord) {
        this.text = text;
        this.batch = batch;
        this.beforeRecord = beforeRecord;
    }

    @Override
    public void forEach(Sink sink) {
        int number = 1;
        try (JsonInput in = new JsonInput(text, 0, text.length)) {
            require(
                    Utf8.isValid(text, 0, text.length),
                    "the body is not UTF-8; other bytes go into data_base64");
            if (batch) {
                require(in.nextToken() == JsonToken.START_ARRAY, "a batch is a JSON array");
                for (; in.nextToken() != JsonToken.END_ARRAY; number++) {
                    if (!sink.take(number, event(fields(in)))) {
                        return;
                    }
                }
            } else {
                require(
                        in.nextToken() != JsonToken.START_ARRAY,
                        "an array needs the type application/cloudevents-batch+json");
                sink.take(number, event(fields(in)));
            }
            require(in.nextToken() == null, "there is text after the JSON");
        } catch (IOException | IllegalArgumentException e) {
            throw Body.malformed(place(number), e);
        }
    }

    private Map<String, JsonSlice> fields(JsonInput in) throws IOException {
        require(in.hasToken(JsonToken.START_OBJECT), "not a JSON object");
        Map<String, JsonSlice> fields = new LinkedHashMap<>();
        long bytes = 0;
        while (in.nextToken() != JsonToken.END_OBJECT) {
            String name = in.currentName();
            in.nextToken();
            JsonSlice value = in.slice();
            require(fields.put(name, value) == null, name + " appears twice");
            require(fields.size() <= BatchLimits.MOST_HEADERS, "it has too many attributes");
            bytes += name.length() + value.length();
            beforeRecord.accept(bytes);
        }
        fields.values().removeIf(JsonSlice::isNull);
        return fields;
    }

    private static Event event(Map<String, JsonSlice> fields) {
        JsonSlice data = fields.remove("data");
        JsonSlice base64 = fields.remove("data_base64");
        CloudEventAttributes attributes = new CloudEventAttributes();
        fields.forEach((name, value) -> {
            require(
                    !value.isContainer() && value.length() <= LONGEST_ATTRIBUTE,
                    name + " must be a number, a boolean, or a text of up to 64 KiB");
            attributes.add(name, value.text(name));
        });
        if (data == null) {
            require(base64 == null || base64.isText(), "data_base64 is no text");
            return attributes.event(base64 == null ? null : base64.base64("data_base64"));
        }
        require(base64 == null, "data and data_base64 exclude each other");
        attributes.assumeType("application/json");
        return attributes.event(attributes.hasJsonData() ? data.written() : data.bytes("data"));
    }

    private static void require(boolean holds, String problem) {
        if (!holds) {
            throw new IllegalArgumentException(problem);
        }
    }

    @Override
    public String place(int number) {
        return batch ? "event " + number : "the event";
    }
}
