package io.hadron.worker.context;

import io.hadron.client.Event;
import io.hadron.operations.data.Events;
import io.hadron.operations.data.InputWords;
import io.hadron.operations.data.RecordFields;
import io.hadron.proto.batch.RecordHeader;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** The settings of a source for key, id, time and type. They work as the options of {@code pub}. */
public final class RecordSettings {
    private final @Nullable String key;
    private final @Nullable String separator;
    private final @Nullable String type;
    private final RecordFields fields;

    public RecordSettings(Map<String, String> config) {
        key = config.get("key");
        separator = config.get("keySeparator");
        type = config.get("type");
        fields =
                new RecordFields(
                        config.get("keyField"),
                        config.get("idField"),
                        config.get("timeField"),
                        RecordFields.timeFormat(config.get("timeFormat")),
                        "csv".equals(config.get("format")),
                        InputWords.DOCUMENT);
    }

    public boolean setsKey() {
        return key != null || separator != null || fields.keyField() != null;
    }

    /** True if values have a structure, so that a blank line is no record. */
    public boolean readsValues() {
        return separator != null || !fields.isEmpty();
    }

    /** Throws {@link IllegalArgumentException} if the value does not fit the settings. */
    public Event apply(Event record) {
        Event event = key == null ? record : record.key(key);
        byte[] value = record.value();
        // A tombstone has no fields, and keeps its key.
        if (value != null && readsValues()) {
            event = fromValue(event, value);
        }
        return type == null ? event : Events.cloudEvent(event, type);
    }

    private Event fromValue(Event record, byte[] value) {
        Event event =
                separator == null
                        ? Event.record(record.key(), RecordFields.element(value))
                        : RecordFields.split(value, separator);
        for (RecordHeader header : record.headers()) {
            event = event.header(header.key(), header.value());
        }
        if (record.timestamp() != Event.NOW) {
            event = event.timestamp(record.timestamp());
        }
        return fields.isEmpty() ? event : fields.apply(event, InputWords.DOCUMENT.notUtf8());
    }
}
