package io.hadron.cli.data;

import io.hadron.client.Event;
import io.hadron.operations.OperationFailure;
import io.hadron.operations.data.AnyLineEnds;
import io.hadron.operations.data.CsvHead;
import io.hadron.operations.data.CsvSource;
import io.hadron.operations.data.EventJson;
import io.hadron.operations.data.EventSource;
import io.hadron.operations.data.Events;
import io.hadron.operations.data.InputWords;
import io.hadron.operations.data.JsonValueSource;
import io.hadron.operations.data.JsonValueSplitter;
import io.hadron.operations.data.LineReader;
import io.hadron.operations.data.RecordFields;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.SequenceInputStream;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.format.DateTimeFormatter;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.IntSupplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The options that turn a line of the input into a record. */
final class LineForm {
    private static final int HEAD_BYTES = 64 << 10;

    @Option(
            names = {"-k", "--key"},
            paramLabel = "KEY",
            description = "Key of all records. Records with the same key keep their order.")
    private @Nullable String key;

    @Option(
            names = "--key-field",
            paramLabel = "NAME",
            description =
                    "Take the key from this JSON field or CSV column; a.b for a nested field.")
    private @Nullable String keyField;

    @Option(
            names = "--key-separator",
            paramLabel = "TEXT",
            description = "Lines are a key, this text, and a value; \\t for a tab.")
    private @Nullable String separator;

    @Option(
            names = "--time-field",
            paramLabel = "NAME",
            description =
                    "Take the time from this JSON field or CSV column. Without a zone it is UTC.")
    private @Nullable String timeField;

    @Option(
            names = "--id",
            paramLabel = "ID",
            description = "Id of a single record. An OutTable stream stores each id once.")
    private @Nullable String id;

    @Option(
            names = "--id-field",
            paramLabel = "NAME",
            description = "Take the id from this JSON field or CSV column.")
    private @Nullable String idField;

    @Option(
            names = "--after",
            paramLabel = "DURATION",
            description =
                    "Consumer groups get the records only after this delay, for instance 10m.")
    private @Nullable Duration after;

    @Option(
            names = "--csv",
            description =
                    "The input is CSV with a header line. Each row becomes a JSON object of texts.")
    private boolean csv;

    @Option(
            names = "--ndjson",
            description =
                    "Lines are objects {\"key\":..., \"value\":..., \"headers\":{...}}, as sub writes them.")
    private boolean ndjson;

    @Option(
            names = "--time-format",
            paramLabel = "PATTERN",
            description = "Form of --time-field, such as d/M/yyyy or 'M/d/yy h:mm a'.")
    private @Nullable String timeFormat;

    @Option(
            names = "--skip-lines",
            paramLabel = "N",
            description =
                    "With --csv: lines above the header. An evident title is left out without it.")
    private @Nullable Integer skipLines;

    @Option(
            names = "--columns",
            split = ",",
            paramLabel = "NAME",
            description = "With --csv: the names of the columns of a file without a header.")
    private List<String> columns = List.of();

    @Option(
            names = "--json",
            description = "The input is a JSON array. Each element becomes a record.")
    private boolean json;

    @Option(
            names = "--delete",
            description = "Publish a tombstone, which deletes --key from a compacted stream.")
    private boolean delete;

    private @Nullable DateTimeFormatter times;
    private boolean idUsed;

    /** Checks the options, for this number of values on the command line. */
    void check(int values) {
        if (id != null && (idField != null || values > 1)) {
            throw OperationFailure.usage(
                    "--id names one record", "for several records, use --id-field or --ndjson");
        }
        if (Stream.of(key, keyField, separator).filter(Objects::nonNull).count() > 1) {
            throw OperationFailure.usage(
                    "--key, --key-field and --key-separator exclude each other", "use one of them");
        }
        if ((csv && ndjson) || (separator != null && (csv || ndjson))) {
            throw OperationFailure.usage(
                    "--csv, --ndjson and --key-separator exclude each other", "use one of them");
        }
        if ((json && (csv || separator != null || values > 0))
                || (!columns.isEmpty() && !csv)
                || Set.copyOf(columns).size() < columns.size()) {
            throw OperationFailure.usage(
                    "--json reads a file of JSON, and --columns needs --csv and distinct names",
                    "change the options");
        }
        if ((skipLines != null && (skipLines < 0 || (skipLines > 0 && !csv)))
                || (timeFormat != null && timeField == null)) {
            throw OperationFailure.usage(
                    "--skip-lines needs --csv and a count, and --time-format needs --time-field",
                    "add the missing option");
        }
        try {
            times = RecordFields.timeFormat(timeFormat);
        } catch (IllegalArgumentException e) {
            throw OperationFailure.usage(
                    "--time-format: " + e.getMessage(), "for instance --time-format d/M/yyyy");
        }
        if ("".equals(separator)) {
            throw OperationFailure.usage(
                    "--key-separator is empty", "for instance --key-separator :");
        }
    }

    /** Returns whether the only record is a tombstone, and refuses options that give it a value. */
    boolean deletes(boolean hasValues) {
        if (delete && (key == null || hasValues || csv || ndjson || readsFields())) {
            throw OperationFailure.usage(
                    "--delete needs --key, and takes no value or file",
                    "for several keys, use --ndjson with lines such as {\"key\":\"a\",\"value\":null}");
        }
        return delete;
    }

    boolean setsIds() {
        return id != null || idField != null;
    }

    /**
     * Returns the records of a text, in the form that the options name, or that it evidently has.
     */
    EventSource source(
            InputStream text,
            IntSupplier longestLine,
            Function<byte[], Event> toEvent,
            Consumer<String> say)
            throws IOException {
        if (csv) {
            LineReader lines = new LineReader(new AnyLineEnds(text), longestLine);
            int title =
                    skipLines != null
                            ? skipLines
                            : columns.isEmpty() ? CsvHead.titleLines(lines, say) : 0;
            return new CsvSource(lines, longestLine.getAsInt(), toEvent, title, say)
                    .withColumns(columns);
        }
        // One read only: a person who types expects an answer after each line.
        byte[] head = new byte[HEAD_BYTES];
        head = Arrays.copyOf(head, Math.max(0, text.read(head)));
        InputStream all =
                head.length == 0
                        ? InputStream.nullInputStream()
                        : new SequenceInputStream(new ByteArrayInputStream(head), text);
        if (json || (separator == null && JsonValueSplitter.isNeeded(head, skipsBlank()))) {
            return new JsonValueSource(all, longestLine.getAsInt(), toEvent);
        }
        LineReader lines =
                new LineReader(
                        AnyLineEnds.areNeeded(head) ? new AnyLineEnds(all) : all, longestLine);
        return EventSource.of(
                lines,
                skipsBlank(),
                line -> {
                    if (lines.line() == 1) {
                        doubt(line).ifPresent(say);
                    }
                    return toEvent.apply(line);
                });
    }

    /**
     * Returns a warning if the first line shows that the file is probably split in the wrong
     * places.
     */
    private static Optional<String> doubt(byte[] line) {
        String start = new String(line, 0, Math.min(line.length, 16), StandardCharsets.ISO_8859_1);
        return start.matches("(?s)\\s*\\[\\s*\\{.*")
                ? Optional.of(
                        "Line 1 is a JSON array, and becomes one record; --json makes one of each element.")
                : LineReader.doubt(line);
    }

    boolean isCsv() {
        return csv;
    }

    /** Whether lines have a structure, so that a blank line is no record. */
    private boolean skipsBlank() {
        return ndjson || separator != null || readsFields();
    }

    private boolean readsFields() {
        return keyField != null || timeField != null || idField != null;
    }

    Event event(byte[] line) {
        Event event = delete ? Event.tombstone(Objects.requireNonNull(key)) : parse(line);
        if (key != null) {
            event = event.key(key);
        }
        if (id != null) {
            if (idUsed) {
                throw new IllegalArgumentException(
                        "--id names one record; for several, use --id-field or --ndjson");
            }
            idUsed = true;
            event = event.id(id);
        }
        if (after != null) {
            event = event.deliverAfter(after);
        }
        return readsFields()
                ? new RecordFields(keyField, idField, timeField, times, csv, InputWords.COMMAND)
                        .apply(event, ndjson ? Events.NOT_UTF8 : InputWords.COMMAND.notUtf8())
                : event;
    }

    private Event parse(byte[] line) {
        if (ndjson) {
            return EventJson.parse(line);
        }
        if (separator != null) {
            return RecordFields.split(line, separator);
        }
        return Event.record((byte[]) null, readsFields() ? RecordFields.element(line) : line);
    }
}
