package io.hadron.worker.file;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.node.TextNode;
import io.hadron.client.Event;
import io.hadron.operations.Json;
import io.hadron.operations.OperationFailure;
import io.hadron.operations.data.AnyLineEnds;
import io.hadron.operations.data.CsvSource;
import io.hadron.operations.data.EventSource;
import io.hadron.operations.data.LineReader;
import io.hadron.operations.data.TextStream;
import io.hadron.plugin.Context;
import io.hadron.plugin.Fatal;
import io.hadron.plugin.FileStore;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.slf4j.LoggerFactory;

/** An open file that yields its lines or rows as records. Not thread-safe. */
final class FileCursor implements AutoCloseable {
    /** The first bytes of zip (also Excel), bzip2, xz, 7z, LZ4, Parquet and Avro files. */
    private static final Pattern CONTAINER =
            Pattern.compile(
                    "PK\\x03\\x04|BZh\\d1AY&SY|\\xfd7zXZ|7z\\xbc\\xaf|\\x04\"M\\x18|PAR1\\x15|Obj\\x01");

    /** The commit copies a record, and a full heap would end the worker. */
    static final int LARGEST_IN_HEAP =
            Math.clamp(Runtime.getRuntime().maxMemory() / 4, 1, Integer.MAX_VALUE);

    private final String path;
    private final Context context;
    private final StoredBytes bytes;
    private final InputStream text;
    private final LineReader lines;
    private final EventSource records;
    private final boolean csv;
    private final long header;
    private final long firstByte;
    private final int largest;

    /** Opens the file at the position if that allows a seek, and else at its start. */
    FileCursor(Context context, FileStore store, FileStore.File file, Position from, int largest) {
        this.path = file.path();
        this.context = context;
        this.largest = largest;
        header = from.header();
        csv = header > 0;
        firstByte = from.canSeek() && !csv ? from.offset() : 0;
        bytes = new StoredBytes(store, file, firstByte);
        text = firstByte > 0 ? bytes : new TextStream(bytes);
        lines = new LineReader(csv ? new AnyLineEnds(text) : text, largest);
        lines.startAfter(firstByte > 0 ? from.line() : 0);
        byte[] key = path.getBytes(UTF_8);
        records =
                csv
                        ? new CsvSource(
                                lines,
                                largest,
                                row -> Event.record(key, row),
                                Math.toIntExact(header - 1),
                                this::warn)
                        : EventSource.of(lines, false, line -> Event.record(key, checked(line)));
    }

    private byte[] checked(byte[] line) {
        if (lines.line() == 1) {
            String head = new String(line, 0, Math.min(line.length, 16), ISO_8859_1);
            if (CONTAINER.matcher(head).lookingAt()) {
                throw new IllegalArgumentException(
                        "an archive or binary format, not text; unpack it, or use format: whole");
            }
            if (head.startsWith("\u00ff\u00fe") || head.startsWith("\u00fe\u00ff")) {
                throw new IllegalArgumentException(
                        "it begins like UTF-16, but is cut off or has no line end; save it as UTF-8");
            }
            LineReader.doubt(line)
                    .ifPresent(doubt -> {
                        throw new IllegalArgumentException(doubt);
                    });
        }
        return line;
    }

    private void warn(String doubt) {
        context.count("doubtfulLines", 1);
        LoggerFactory.getLogger(FileCursor.class)
                .warn(
                        "{}: {}: {}",
                        context.name(),
                        Json.compact(TextNode.valueOf(path)),
                        inDocumentWords(doubt));
    }

    private static String inDocumentWords(String text) {
        return text.replace("--skip-lines N", "config.skipLines");
    }

    /** True if this cursor is the cheapest way to the position. */
    boolean serves(Position wanted, int largestRecord) {
        return largest == largestRecord
                && header == wanted.header()
                && (wanted.canSeek() ? line() == wanted.line() : line() <= wanted.line());
    }

    /**
     * Returns the next record; null at the end.
     *
     * @throws IOException if the store fails
     * @throws Fatal if the content is bad
     */
    @Nullable Event next() throws IOException {
        try {
            return records.next();
        } catch (OperationFailure e) {
            bytes.throwFailure();
            String advice =
                    e.getCause() instanceof LineReader.TooLongException
                            ? "; split the line, or raise " + nameOfLimit(largest)
                            : "";
            // The status would print a cause, which repeats the text with the flags of pub.
            Fatal bad =
                    new Fatal(
                            path + ": " + inDocumentWords(String.valueOf(e.getMessage())) + advice);
            bad.addSuppressed(e);
            throw bad;
        }
    }

    static String nameOfLimit(int largest) {
        return largest == LARGEST_IN_HEAP
                ? "the worker's HADRON_HEAP to five times its size"
                : "the output's maxRecordSize (up to 100MiB)";
    }

    /** Passes over input that an earlier turn has stored. */
    void skip() throws IOException {
        // The first row of CSV also reads the header.
        boolean ended = (csv && line() == 0) ? next() == null : lines.next() == null;
        if (ended) {
            throw new Fatal(
                    path + " ends before its checkpoint, although its size and time are unchanged");
        }
    }

    /** True if a new cursor would have to pass over much input to get here. */
    boolean isCostly() {
        return !position().canSeek() && lines.consumed() > 1 << 20;
    }

    /** Closes the file or connection. The next read opens it at the same byte. */
    void releaseFile() {
        bytes.close();
    }

    long line() {
        return lines.line();
    }

    Position position() {
        long before = text instanceof TextStream start ? start.removed() : firstByte;
        return new Position(line(), csv || before < 0 ? -1 : before + lines.consumed(), header);
    }

    @Override
    public void close() {
        try {
            text.close();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
