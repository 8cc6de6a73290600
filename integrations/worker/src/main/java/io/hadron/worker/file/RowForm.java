package io.hadron.worker.file;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.hadron.client.Event;
import io.hadron.operations.Json;
import io.hadron.operations.data.CsvSource;
import io.hadron.operations.data.LineReader;
import io.hadron.operations.data.TextStream;
import io.hadron.plugin.Context;
import io.hadron.plugin.Settings;
import io.hadron.plugin.Unusable;
import io.hadron.worker.context.RecordSettings;
import java.io.InputStream;
import java.nio.charset.Charset;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.LoggerFactory;

/** The settings that turn the bytes of a file into records. Thread-safe. */
final class RowForm {
    private final Context context;
    private final RecordSettings records;
    private final boolean anyBytes;
    private final @Nullable Charset charset;
    private final List<String> columns;
    private final char separator;

    RowForm(Context context) {
        this.context = context;
        Settings config = context.config();
        records = new RecordSettings(config.all());
        String name = config.text("charset", "");
        anyBytes = name.equals("bytes");
        charset = anyBytes || name.isEmpty() ? null : charset(name);
        String names = config.text("columns", "");
        columns =
                names.isEmpty()
                        ? List.of()
                        : Stream.of(names.split(",", -1)).map(String::strip).toList();
        separator = config.text("separator", "\0").replace("\\t", "\t").charAt(0);
    }

    private static Charset charset(String name) {
        try {
            return Charset.forName(name);
        } catch (IllegalArgumentException e) {
            throw new Unusable(
                    "This worker does not know the character set "
                            + name
                            + ". Change config.charset.",
                    e);
        }
    }

    /** The text of a file, from its first byte. Reading fails for a binary file. */
    TextStream text(InputStream bytes) {
        return anyBytes ? new TextStream(bytes) : TextStream.onlyText(bytes, charset);
    }

    /**
     * @param header for CSV, the line from which the header is sought; else 0
     */
    Rows rows(String path, LineReader lines, long header, int largest) {
        return new Rows(this, path, lines, header, largest);
    }

    Row whole(String path, byte[] content) {
        return new Row(records, path, Row.WHOLE, Event.record(path.getBytes(UTF_8), content), null);
    }

    RecordSettings records() {
        return records;
    }

    CsvSource withLayout(CsvSource rows) {
        return rows.withLayout(columns, separator);
    }

    boolean takesAnyBytes() {
        return anyBytes;
    }

    boolean namesCharset() {
        return charset != null;
    }

    void warn(String path, String doubt) {
        context.count("doubtfulLines", 1);
        LoggerFactory.getLogger(RowForm.class)
                .warn("{}: {}: {}", context.name(), Json.quoted(path), doubt);
    }
}
