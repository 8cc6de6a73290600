package io.hadron.worker.file;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.hadron.client.Event;
import io.hadron.operations.OperationFailure;
import io.hadron.operations.data.CsvSource;
import io.hadron.operations.data.EventSource;
import io.hadron.operations.data.InputWords;
import io.hadron.operations.data.LineReader;
import io.hadron.operations.data.Utf8;
import io.hadron.plugin.Fatal;
import java.io.IOException;
import org.jspecify.annotations.Nullable;

/** The lines or rows of one open file. A bad row does not end the file. Not thread-safe. */
final class Rows {
    /** The commit copies a record, and a full heap would end the worker. */
    static final int LARGEST_IN_HEAP =
            Math.clamp(Runtime.getRuntime().maxMemory() / 4, 1, Integer.MAX_VALUE);

    private final RowForm form;
    private final String path;
    private final byte[] key;
    private final LineReader lines;
    private final @Nullable CsvSource csv;
    private final int largest;
    private boolean warned;

    Rows(RowForm form, String path, LineReader lines, long header, int largest) {
        this.form = form;
        this.path = path;
        this.lines = lines;
        this.largest = largest;
        key = path.getBytes(UTF_8);
        csv =
                header == 0
                        ? null
                        : form.withLayout(
                                new CsvSource(
                                        lines,
                                        largest,
                                        row -> Event.record(key, row),
                                        Math.toIntExact(header - 1),
                                        doubt -> form.warn(path, doubt)));
    }

    static String nameOfLimit(int largest) {
        return largest == LARGEST_IN_HEAP
                ? "the worker's HADRON_HEAP to five times its size"
                : "the output's maxRecordSize (up to 100MiB)";
    }

    /**
     * Returns null at the end.
     *
     * @throws Fatal if the rest of the file cannot be read. The cause may be a failure of its store
     */
    @Nullable Row next() {
        try {
            return csv == null ? nextLine() : nextRow(csv);
        } catch (IOException e) {
            throw unreadable(e);
        }
    }

    /** Passes over input that an earlier turn has stored. Returns false at the end. */
    boolean skip() {
        // The first row of CSV also reads the header.
        if (csv != null && lines.line() == 0) {
            return next() != null;
        }
        try {
            try {
                return lines.next() != null;
            } catch (LineReader.TooLongException e) {
                lines.passLine();
                return true;
            }
        } catch (IOException e) {
            throw unreadable(e);
        }
    }

    private @Nullable Row nextLine() throws IOException {
        byte[] line;
        try {
            do {
                line = lines.next();
            } while (line != null
                    && form.records().readsValues()
                    && EventSource.isBlank(line, 0, line.length));
        } catch (LineReader.TooLongException e) {
            checkLineEnds(lines.line() + 1, e.head());
            return tooLong(lines.line() + 1, e);
        }
        if (line == null) {
            return null;
        }
        checkLineEnds(lines.line(), line);
        return row(lines.line(), Event.record(key, line), faultOf(line));
    }

    private void checkLineEnds(long number, byte[] line) {
        if (number == 1 && !form.takesAnyBytes()) {
            LineReader.doubt(line)
                    .ifPresent(doubt -> {
                        throw new Fatal(path + ": line 1: " + doubt);
                    });
        }
    }

    /** Without a character set, a line keeps its bytes. */
    private @Nullable String faultOf(byte[] line) {
        if (warned || form.takesAnyBytes() || Utf8.isValid(line, 0, line.length)) {
            return null;
        }
        if (form.namesCharset()) {
            return InputWords.DOCUMENT.notUtf8();
        }
        warned = true;
        form.warn(
                path,
                "Line "
                        + lines.line()
                        + " is stored as it is, but is "
                        + InputWords.DOCUMENT.notUtf8()
                        + ".");
        return null;
    }

    private @Nullable Row nextRow(CsvSource rows) throws IOException {
        try {
            Event record = rows.next();
            return record == null ? null : row(rows.position(), record, null);
        } catch (OperationFailure e) {
            if (rows.isPastHeader() && e.getCause() instanceof LineReader.TooLongException cause) {
                return tooLong(rows.position(), cause);
            }
            if (rows.isPastHeader() && e.getCause() instanceof CsvSource.Malformed cause) {
                return row(rows.position(), Event.record(key, rows.passRow()), cause.getMessage());
            }
            throw fatal(String.valueOf(e.getMessage()), e);
        }
    }

    private Row tooLong(long line, LineReader.TooLongException cause) throws IOException {
        lines.passLine();
        return row(
                line,
                Event.record(key, cause.head()).header("hadron-dl-truncated", "true"),
                path
                        + ": "
                        + cause.getMessage()
                        + "; split the line, or raise "
                        + nameOfLimit(largest)
                        + ". A dead letter would hold only its start");
    }

    private Row row(long line, Event record, @Nullable String fault) {
        return new Row(form.records(), path, line, record, fault);
    }

    private Fatal unreadable(IOException cause) {
        return fatal(
                "line " + (lines.line() + 1) + " cannot be read: " + cause.getMessage(), cause);
    }

    /** The status would print a cause, which repeats the text. */
    private Fatal fatal(String text, Exception cause) {
        Fatal bad = new Fatal(path + ": " + text);
        bad.addSuppressed(cause);
        return bad;
    }
}
