package io.hadron.bench.output;

import java.io.PrintStream;
import java.util.Locale;
import picocli.CommandLine.Option;

/** The option that chooses between text and JSON. With JSON, the text goes to standard error. */
public final class FormOption {
    @Option(
            names = {"-o", "--output"},
            defaultValue = "table",
            description = "table or json (${DEFAULT-VALUE}).")
    private Form form = Form.TABLE;

    public boolean isJson() {
        return form == Form.JSON;
    }

    /** Returns the stream for text that people read. */
    public PrintStream text() {
        return isJson() ? System.err : System.out;
    }

    @SuppressWarnings("AnnotateFormatMethod") // the annotation is not on the class path
    public void printf(String format, Object... values) {
        text().printf(Locale.ROOT, format, values);
    }

    /** Prints the result, if JSON was asked for. */
    public void json(Object result) {
        if (isJson()) {
            System.out.println(Json.line(result));
        }
    }
}
