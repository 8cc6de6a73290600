package io.hadron.cli.data;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.hadron.cli.output.RowStream;
import io.hadron.cli.session.Session;
import io.hadron.client.Message;
import io.hadron.operations.Json;
import io.hadron.operations.OperationFailure;
import io.hadron.operations.data.RecordJson;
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
    public RowStream open(Session session) {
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
        return session.output().stream(RecordForm::line);
    }

    public void write(RowStream rows, Message message) {
        if (template == null) {
            rows.write(new RecordJson(jsonValues).of(message));
        } else {
            rows.write(template.fill(message));
        }
    }

    /** Returns one line for people: position, key and value. */
    private static String line(ObjectNode node) {
        String attempt = node.path("attempt").asInt() > 1 ? " attempt " + node.path("attempt") : "";

        return node.path("stream").asText()
                + "/"
                + node.path("partition").asText()
                + "/"
                + node.path("offset").asText()
                + attempt
                + "  "
                + (node.path("key").isNull() ? "" : node.path("key").asText() + "  ")
                + shownValue(node);
    }

    private static String shownValue(ObjectNode node) {
        JsonNode shown = node.path("value");
        // With --json-values, the text null has the field valueText.
        if (shown.isNull() && !node.has("valueText") && !node.path("key").isNull()) {
            return node.path("headers").has("hadron-dl-truncated") ? "(left out)" : "(tombstone)";
        }
        return shown.isContainerNode() || shown.isPojo() ? Json.compact(shown) : shown.asText();
    }
}
