package io.hadron.cli.data;

import io.hadron.cli.output.RowPrinter;
import io.hadron.cli.session.Session;
import io.hadron.client.Message;
import io.hadron.operations.OperationFailure;
import io.hadron.operations.data.RecordContents;
import io.hadron.operations.data.RecordJson;
import io.hadron.operations.data.RecordRow;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The options that choose how records are printed. */
public final class RecordForm {
    @Option(names = "--json-values", description = "Embed JSON values instead of quoting them.")
    private boolean jsonValues;

    @Option(names = "--values", description = "Print only the values, one per line.")
    private boolean values;

    @Option(
            names = "--format",
            paramLabel = "TEXT",
            description =
                    "Print this for each record, such as '%%k\\t%%v\\n': %%k key, %%v value, %%t stream, %%p partition, %%o offset, %%d or %%D time, %%a attempt, %%h{NAME} header.")
    private @Nullable String format;

    private @Nullable RecordTemplate template;

    /** Checks the options, and returns the rows for {@link #write}. */
    public RowPrinter<RecordRow> printer(Session session) {
        if (values || format != null) {
            if ((values && format != null) || jsonValues || session.options().format() != null) {
                throw OperationFailure.usage(
                        "--values and --format exclude each other, --json-values and -o",
                        "use one of them");
            }
            // A group would ack messages of which nothing was printed.
            if (format != null && !format.contains("%")) {
                throw OperationFailure.usage(
                        "--format " + format + " prints nothing of a record",
                        "for instance --format '%k\\t%v\\n'; for JSON or YAML use -o");
            }
            template = new RecordTemplate(format == null ? "%v\n" : format);
        }
        return session.output().printer(RecordForm::line);
    }

    public void write(RowPrinter<RecordRow> rows, Message message) {
        if (template == null) {
            rows.write(new RecordJson(jsonValues).row(message));
        } else {
            rows.writeBytes(template.fill(message));
        }
    }

    /** Returns one line for people: position, key and value. */
    private static String line(RecordRow row) {
        String key = row.contents().keyText();
        return row.stream()
                + "/"
                + row.partition()
                + "/"
                + row.offset()
                + (row.attempt() > 1 ? " attempt " + row.attempt() : "")
                + "  "
                + (key == null ? "" : key + "  ")
                + shownValue(row.contents());
    }

    private static String shownValue(RecordContents contents) {
        // With --json-values, the text null has a valueText.
        if (contents.value().isNull() && contents.valueText() == null && !contents.key().isNull()) {
            return contents.headers().has("hadron-dl-truncated") ? "(left out)" : "(tombstone)";
        }
        return contents.shownValue();
    }
}
