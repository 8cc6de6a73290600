package io.hadron.operations.data;

import io.hadron.client.Event;
import io.hadron.operations.OperationFailure;
import io.hadron.proto.batch.RecordHeader;
import io.hadron.proto.batch.ReservedHeaders;
import java.nio.charset.StandardCharsets;

/** Builds records from the arguments of a caller. */
public final class Events {
    public static final String NOT_UTF8 =
            "not UTF-8 text; other bytes go as Base64, with valueEncoding: base64";

    private Events() {}

    /** A record that has a type keeps it. The publisher adds the other attributes. */
    public static Event cloudEvent(Event record, String type) {
        Event event = record.asCloudEvent();
        return event.type() != null
                ? event
                : record.header(ReservedHeaders.TYPE, type).asCloudEvent();
    }

    public static RecordHeader header(String text) {
        int equals = text.indexOf('=');
        if (equals < 1) {
            throw OperationFailure.usage(
                    "--header " + text + " is not NAME=VALUE",
                    "for instance --header type=test; the name ends at the first =");
        }
        return new RecordHeader(
                text.substring(0, equals),
                text.substring(equals + 1).getBytes(StandardCharsets.UTF_8));
    }
}
