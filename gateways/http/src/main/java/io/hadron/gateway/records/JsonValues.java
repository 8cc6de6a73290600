package io.hadron.gateway.records;

import io.hadron.client.Event;
import io.hadron.operations.data.EventJson;
import io.hadron.operations.data.JsonValueSplitter;
import java.util.function.LongConsumer;

/** A body that is declared as NDJSON, but is a JSON array or has records of several lines. */
final class JsonValues implements Body {
    private final byte[] text;
    private final LongConsumer beforeRecord;

    /** The listener gets the size of each value before it is parsed. */
    JsonValues(byte[] text, LongConsumer beforeRecord) {
        this.text = text;
        this.beforeRecord = beforeRecord;
    }

    @Override
    public void forEach(Sink sink) {
        JsonValueSplitter splitter = new JsonValueSplitter();
        int number = 1;
        for (int at = 0; at < text.length; ) {
            int from = at;
            int to = at;
            do {
                to += splitter.take(text[at++]) ? 1 : 0;
            } while (splitter.isInValue() && at < text.length);
            if (to > from && !sink.take(number, parse(number++, from, to))) {
                return;
            }
        }
        if (!splitter.isComplete()) {
            throw Body.malformed(
                    place(number), new IllegalArgumentException("the body ends within the JSON"));
        }
    }

    private Event parse(int number, int from, int to) {
        beforeRecord.accept(to - from);
        try {
            return EventJson.parseBounded(text, from, to);
        } catch (IllegalArgumentException | ArithmeticException e) {
            throw Body.malformed(place(number), e);
        }
    }

    @Override
    public String place(int number) {
        return "value " + number;
    }
}
