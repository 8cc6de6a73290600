package io.hadron.cli.output;

import io.hadron.cli.table.Table;
import io.hadron.operations.Json;
import java.util.List;
import java.util.function.Function;

/**
 * Writes results as they arrive. Must be closed, since a JSON array would lack its end otherwise.
 * Not thread-safe.
 */
public final class RowPrinter<T> implements AutoCloseable {
    private final Output output;
    private final Format format;
    private final Function<? super T, String> text;
    private long written;
    private boolean separated;

    RowPrinter(Output output, Format format, Function<? super T, String> text) {
        this.output = output;
        this.format = format;
        this.text = text;
    }

    /** Writes one result, which may stay in the buffer. */
    public void write(T row) {
        separate();
        separated = false;
        switch (format) {
            case TABLE -> output.line(Table.oneLine(text.apply(row)));
            case JSON -> output.json(row);
            case YAML -> output.print("---\n" + Yaml.of(Json.tree(row)));
            case NDJSON -> {
                output.json(row);
                output.print("\n");
            }
        }
        written++;
    }

    /** Writes one row that is formatted already. */
    public void writeBytes(List<byte[]> parts) {
        parts.forEach(output::print);
        written++;
    }

    /** Writes the text between the last result and the next one, which must follow. */
    public void separate() {
        if (format == Format.JSON && !separated) {
            output.print(written == 0 ? "[\n" : ",\n");
            separated = true;
        }
    }

    public long written() {
        return written;
    }

    public void flush() {
        output.flush();
    }

    @Override
    public void close() {
        if (format == Format.JSON) {
            output.line(written == 0 ? "[]" : "\n]");
        }
        output.flush();
    }
}
