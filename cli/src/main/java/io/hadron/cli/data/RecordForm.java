package io.hadron.cli.data;

import io.hadron.cli.output.RowPrinter;
import io.hadron.cli.session.Session;
import io.hadron.client.Message;
import io.hadron.operations.OperationFailure;
import io.hadron.operations.data.RecordContents;
import io.hadron.operations.data.RecordJson;
import io.hadron.operations.data.RecordPreview;
import io.hadron.operations.data.RecordRow;
import io.hadron.operations.decode.RecordDecoder;
import io.hadron.operations.decode.SchemaNote;
import io.hadron.operations.decode.SchemaNotes;
import java.util.function.UnaryOperator;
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
    private UnaryOperator<Message> view = UnaryOperator.identity();

    boolean isForPeople(Session session) {
        return !values && format == null && session.output().isTable();
    }

    /** Decodes the records from now on. A template has no place for a cause, so that is said. */
    void decode(Session session, RecordDecoder decoder) {
        view =
                stored -> {
                    Message message = decoder.decode(stored);
                    if (template != null) {
                        String causes =
                                causes(
                                        values ? null : SchemaNotes.ofKey(message),
                                        SchemaNotes.ofValue(message));
                        if (!causes.isEmpty()) {
                            session.say(
                                    message.stream()
                                            + "/"
                                            + message.partition()
                                            + "/"
                                            + message.offset()
                                            + causes);
                        }
                    }
                    return message;
                };
    }

    /** Names the flag once, at the first record that it would change. */
    void suggestDecoding(Session session, RecordDecoder decoder) {
        view =
                stored -> {
                    if (decoder.appliesTo(stored)) {
                        session.say("Records name a schema. Add --decode to get them as JSON.");
                        view = UnaryOperator.identity();
                    }
                    return stored;
                };
    }

    /** Checks the options, and returns the rows for {@link #write}. */
    public RowPrinter<RecordPreview> printer(Session session) {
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

    public void write(RowPrinter<RecordPreview> rows, Message stored) {
        Message message = view.apply(stored);
        if (template == null) {
            boolean embeds = jsonValues || SchemaNote.isDecoded(SchemaNotes.ofValue(message));
            rows.write(new RecordJson(embeds).whole(message));
        } else {
            rows.writeBytes(template.fill(message));
        }
    }

    /** Returns one line for people: position, key and value. */
    private static String line(RecordPreview whole) {
        RecordRow row = whole.record();
        String key = row.contents().keyText();
        return row.stream()
                + "/"
                + row.partition()
                + "/"
                + row.offset()
                + (row.attempt() > 1 ? " attempt " + row.attempt() : "")
                + (row.addressee() == null ? "" : " only for " + row.addressee())
                + "  "
                + (key == null ? "" : key + "  ")
                + shownValue(row.contents())
                + causes(whole.keySchema(), whole.valueSchema());
    }

    private static String causes(@Nullable SchemaNote key, @Nullable SchemaNote value) {
        return cause("key", key) + cause("value", value);
    }

    private static String cause(String part, @Nullable SchemaNote schema) {
        return schema == null || schema.error() == null
                ? ""
                : "  (" + part + " not decoded: " + schema.error() + ")";
    }

    private static String shownValue(RecordContents contents) {
        // With --json-values, the text null has a valueText.
        if (contents.value().isNull() && contents.valueText() == null && !contents.key().isNull()) {
            return contents.headers().has("hadron-dl-truncated") ? "(left out)" : "(tombstone)";
        }
        return contents.shownValue();
    }
}
