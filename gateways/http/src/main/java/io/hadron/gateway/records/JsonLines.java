package io.hadron.gateway.records;

import io.hadron.client.Event;
import io.hadron.operations.FailureKind;
import io.hadron.operations.OperationFailure;
import io.hadron.operations.data.AnyLineEnds;
import io.hadron.operations.data.EventJson;
import io.hadron.operations.data.EventSource;
import java.util.function.LongConsumer;

/** NDJSON: one record in each line that is not blank. */
final class JsonLines implements Body {
    private final byte[] text;
    private final LongConsumer beforeRecord;
    private final char lineEnd;

    /** The listener gets the size of each line before it is parsed. */
    JsonLines(byte[] text, LongConsumer beforeRecord) {
        this.text = text;
        this.lineEnd = AnyLineEnds.areNeeded(text) ? '\r' : '\n';
        this.beforeRecord = beforeRecord;
    }

    @Override
    public void forEach(Sink sink) {
        int from = 0;
        for (int number = 1; from < text.length; number++) {
            int end = endOfLine(from);
            int to = end > from && text[end - 1] == '\r' ? end - 1 : end;
            // Files that were joined have a byte-order mark each.
            from += BodyText.hasMark(text, from) ? 3 : 0;
            if (!EventSource.isBlank(text, from, to)
                    && !sink.take(number, parse(number, from, to))) {
                return;
            }
            from = end + 1;
        }
    }

    private int endOfLine(int from) {
        int end = from;
        while (end < text.length && text[end] != lineEnd) {
            end++;
        }
        return end;
    }

    private Event parse(int number, int from, int to) {
        beforeRecord.accept(to - from);
        try {
            return EventJson.parseBounded(text, from, to);
        } catch (EventJson.TrailingText e) {
            throw new OperationFailure(
                    FailureKind.USAGE,
                    place(number) + ": " + e.getMessage(),
                    "Nothing was published. End each record with a line feed; curl -d removes them, so use its option data-binary.",
                    e);
        } catch (IllegalArgumentException | ArithmeticException e) {
            throw Body.malformed(place(number), e);
        }
    }

    @Override
    public String place(int number) {
        return "line " + number;
    }
}
