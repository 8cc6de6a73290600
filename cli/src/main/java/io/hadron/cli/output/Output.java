package io.hadron.cli.output;

import io.hadron.cli.table.Table;
import io.hadron.operations.Json;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Writes results to standard output, which contains data only. Not thread-safe. */
public final class Output {
    private final OutputStream out;
    private final @Nullable Format asked;
    private final boolean terminal;
    private final boolean color;

    /**
     * Creates an output.
     *
     * @param asked format that the user chose; null = none
     */
    public Output(OutputStream out, @Nullable Format asked, boolean terminal, boolean color) {
        this.out = out;
        this.asked = asked;
        this.terminal = terminal;
        this.color = color;
    }

    /** Returns the format that the user chose. Default: a table on a terminal, JSON otherwise. */
    public Format format() {
        return formatOr(terminal ? Format.TABLE : Format.JSON);
    }

    /** Returns the format that the user chose, or the given default. */
    public Format formatOr(Format otherwise) {
        return asked == null ? otherwise : asked;
    }

    /** Returns whether the output is text for people. */
    public boolean isTable() {
        return format() == Format.TABLE;
    }

    /** Prints a list of results. */
    public <T> void rows(List<? extends T> rows, Table<T> table) {
        if (format() == Format.NDJSON) {
            rows.forEach(row -> line(Json.compact(row)));
        } else {
            object(rows, table::render);
        }
    }

    /**
     * Prints one result.
     *
     * @param text returns the text for people
     */
    public <T> void object(T result, Function<? super T, String> text) {
        switch (format()) {
            case TABLE -> print(text.apply(result));
            case JSON -> line(Json.pretty(result));
            case YAML -> print(Yaml.of(Json.tree(result)));
            case NDJSON -> line(Json.compact(result));
        }
    }

    /**
     * Prints results one by one as they arrive. Default: text on a terminal, otherwise one JSON
     * object per line.
     */
    public <T> RowPrinter<T> printer(Function<? super T, String> text) {
        return new RowPrinter<>(this, formatOr(terminal ? Format.TABLE : Format.NDJSON), text);
    }

    public void line(String text) {
        print(text);
        print("\n");
    }

    public void print(String text) {
        print(text.getBytes(StandardCharsets.UTF_8));
    }

    void print(byte[] bytes) {
        try {
            out.write(bytes);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Prints one object without a line end, and without building its whole text in memory. */
    void json(Object result) {
        try {
            Json.write(result, out);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Writes all buffered output. Returns when it has left this process. */
    public void flush() {
        try {
            out.flush();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    public String green(String text) {
        return colored("32", text);
    }

    public String yellow(String text) {
        return colored("33", text);
    }

    public String red(String text) {
        return colored("31", text);
    }

    public String bold(String text) {
        return colored("1", text);
    }

    private String colored(String code, String text) {
        return color ? "\u001b[" + code + "m" + text + "\u001b[0m" : text;
    }
}
