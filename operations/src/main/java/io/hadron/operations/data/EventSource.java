package io.hadron.operations.data;

import io.hadron.client.Event;
import io.hadron.operations.FailureKind;
import io.hadron.operations.OperationFailure;
import io.hadron.proto.ErrorCode;
import java.io.IOException;
import java.util.Iterator;
import java.util.List;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Supplies the records to publish. Not thread-safe. */
public interface EventSource {
    /** Longest line, in bytes: the largest record that a stream can allow, plus room for JSON. */
    int MAX_LINE = 160 << 20;

    /**
     * Returns the next record; null = the end.
     *
     * @throws OperationFailure if the input is not a record or cannot be read
     */
    @Nullable Event next();

    /** Returns the number of the last record's line or value, from 1. */
    long position();

    /** Returns the unit that positions count: {@code line} or {@code value}. */
    String unit();

    /** Returns the name of a record for messages. */
    default String record(long position) {
        return "record " + position;
    }

    /**
     * Returns whether the next record can be read without waiting. If not, the records read so far
     * must be sent now.
     */
    boolean hasBuffered() throws IOException;

    /** Returns the bytes read so far. */
    long consumed();

    static EventSource of(List<byte[]> values, Function<byte[], Event> toEvent) {
        Iterator<byte[]> rest = values.iterator();
        return new EventSource() {
            private int number;

            @Override
            public @Nullable Event next() {
                number++;
                return rest.hasNext() ? convert("value " + number, toEvent, rest.next()) : null;
            }

            @Override
            public long position() {
                return number;
            }

            @Override
            public String unit() {
                return "value";
            }

            @Override
            public boolean hasBuffered() {
                return rest.hasNext();
            }

            @Override
            public long consumed() {
                return 0;
            }
        };
    }

    /**
     * Creates a source that reads one record per line.
     *
     * @param skipBlank whether to skip blank lines
     */
    static EventSource of(LineReader lines, boolean skipBlank, Function<byte[], Event> toEvent) {
        return new EventSource() {
            private long position;

            @Override
            public @Nullable Event next() {
                byte[] line = read(lines);
                while (line != null && skipBlank && isBlank(line, 0, line.length)) {
                    line = read(lines);
                }
                position = lines.line() + (line == null ? 1 : 0);
                return line == null ? null : convert("line " + position, toEvent, line);
            }

            @Override
            public long position() {
                return position;
            }

            @Override
            public String unit() {
                return "line";
            }

            @Override
            public String record(long at) {
                return skipBlank ? "the record of line " + at : "record " + at;
            }

            @Override
            public boolean hasBuffered() throws IOException {
                return skipBlank ? lines.hasBufferedText() : lines.hasBuffered();
            }

            @Override
            public long consumed() {
                return lines.consumed();
            }

            private byte @Nullable [] read(LineReader from) {
                try {
                    return from.next();
                } catch (LineReader.TooLongException e) {
                    position = from.line() + 1;
                    throw new OperationFailure(
                            FailureKind.FAILED,
                            e.getMessage() + " [" + ErrorCode.RECORD_TOO_LARGE + "]",
                            "write one record per line, or read a JSON array with --json. For larger records, raise the stream's maxRecordSize",
                            e);
                } catch (IOException e) {
                    position = from.line() + 1;
                    throw new OperationFailure(
                            FailureKind.FAILED,
                            "line " + position + " cannot be read: " + e.getMessage(),
                            "",
                            e);
                }
            }
        };
    }

    /**
     * Returns whether the line contains no record. This includes the brackets of a JSON array with
     * one element per line.
     */
    static boolean isBlank(byte[] input, int from, int to) {
        if (to - from == 1 && (input[from] == '[' || input[from] == ']')) {
            return true;
        }
        if (to - from == 2 && input[from] == '[' && input[from + 1] == ']') {
            return true;
        }
        for (int at = from; at < to; at++) {
            byte one = input[at];
            if (one != ' ' && one != '\t' && one != '\r') {
                return false;
            }
        }
        return true;
    }

    private static Event convert(String where, Function<byte[], Event> toEvent, byte[] bytes) {
        try {
            return toEvent.apply(bytes);
        } catch (IllegalArgumentException e) {
            throw new OperationFailure(
                    FailureKind.FAILED,
                    where + ": " + e.getMessage(),
                    "correct it and publish again",
                    e);
        }
    }
}
