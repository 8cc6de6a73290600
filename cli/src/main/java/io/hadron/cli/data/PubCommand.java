package io.hadron.cli.data;

import io.hadron.cli.session.CliCommand;
import io.hadron.cli.session.ExitCode;
import io.hadron.cli.session.Session;
import io.hadron.client.Acks;
import io.hadron.client.Event;
import io.hadron.client.HadronClient;
import io.hadron.client.Publisher;
import io.hadron.client.PublisherOptions;
import io.hadron.client.admin.StreamMetadata;
import io.hadron.operations.OperationFailure;
import io.hadron.operations.data.Duplicates;
import io.hadron.operations.data.EventSource;
import io.hadron.operations.data.Events;
import io.hadron.operations.data.MissingStream;
import io.hadron.proto.batch.Compression;
import io.hadron.proto.batch.RecordHeader;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(
        name = "pub",
        description = {
            "Publish records: one per argument, or one per line of a file or standard input.",
            "Prints a receipt for each, in the order of the input: stream, partition, offset,"
                    + " duplicate."
        })
public final class PubCommand extends CliCommand {
    @Parameters(index = "0", paramLabel = "STREAM", description = "[NAMESPACE/]NAME")
    private String stream = "";

    @Parameters(index = "1..*", paramLabel = "VALUE", description = "Values, one record each.")
    private List<String> values = new ArrayList<>();

    @Mixin private LineForm form = new LineForm();

    @Option(
            names = {"-H", "--header"},
            paramLabel = "NAME=VALUE",
            description = "Header of all records; may be repeated.")
    private List<String> headers = new ArrayList<>();

    @Option(
            names = {"-F", "--file"},
            paramLabel = "FILE",
            description = "File with one record per line; - = standard input.")
    private @Nullable String file;

    @Option(
            names = "--type",
            paramLabel = "TYPE",
            description = "Publish CloudEvents of this type, which triggers of pipelines match.")
    private @Nullable String type;

    @Option(names = "--create", description = "Create the stream if it does not exist.")
    private boolean create;

    @Option(
            names = "--acks",
            paramLabel = "write|majority|all",
            defaultValue = "majority",
            description = "When a record counts as acknowledged (default: majority).")
    private Acks acks = Acks.MAJORITY;

    @Option(
            names = "--compression",
            paramLabel = "none|gzip|snappy|lz4|zstd",
            defaultValue = "none",
            description = "Compression of batches (default: none).")
    private Compression compression = Compression.NONE;

    @Option(
            names = {"-q", "--quiet"},
            description = "Print a summary instead of receipts.")
    private boolean quiet;

    @Option(
            names = "--atomic",
            description =
                    "Publish all records in one transaction: all appear, or none."
                            + " --timeout limits it (default: 60s).")
    private boolean atomic;

    private final Duplicates duplicates = new Duplicates();

    @Override
    protected int run(Session session) throws Exception {
        if (file != null && !values.isEmpty()) {
            throw OperationFailure.usage("values and --file exclude each other", "use one of them");
        }
        if ("".equals(type)) {
            throw OperationFailure.usage("--type is empty", "for instance --type order.created");
        }
        form.check(values.size());
        List<String> given = form.deletes(file != null || !values.isEmpty()) ? List.of("") : values;
        if (form.isCsv() && !values.isEmpty()) {
            throw OperationFailure.usage(
                    "--csv reads a file or standard input",
                    "name the file with --file " + values.getFirst());
        }
        if (atomic && acks != Acks.MAJORITY) {
            throw OperationFailure.usage(
                    "a transaction is confirmed by a majority", "with --atomic, leave out --acks");
        }
        List<RecordHeader> all = headers.stream().map(Events::header).toList();
        String name = session.stream(stream);
        Input input = given.isEmpty() ? Input.open(session, file) : null;
        try (input) {
            // A missing node is reported before any input is read.
            HadronClient _ = session.client();
            if (create) {
                MissingStream.create(session, name);
            }

            EventSource source =
                    input == null
                            ? EventSource.of(utf8(given), value -> event(value, all))
                            : form.source(
                                    input.text(),
                                    () -> longestLine(session, name),
                                    line -> event(line, all),
                                    session::say);
            PubRun run = new PubRun(session, name, quiet, duplicates);
            if (atomic) {
                run.publishAtomically(source, compression);
            } else {
                try (Publisher publisher = session.client().publisher(name, options(session))) {
                    run.publish(publisher, source, input == null ? -1 : input.total());
                }
            }
            duplicates.report(session, name, form.setsIds());
            return ExitCode.OK;
        }
    }

    private static List<byte[]> utf8(List<String> values) {
        return values.stream().map(value -> value.getBytes(StandardCharsets.UTF_8)).toList();
    }

    /** Returns the longest valid line. JSON needs up to six characters for a byte. */
    private static int longestLine(Session session, String name) {
        long largest = 0;
        for (StreamMetadata metadata : session.admin().metadata(List.of(name))) {
            largest = metadata.maxRecordBytes();
        }
        return largest == 0
                ? EventSource.MAX_LINE
                : (int) Math.min(EventSource.MAX_LINE, 8 * largest + (64 << 10));
    }

    private PublisherOptions options(Session session) {
        Duration given = session.options().timeout();
        PublisherOptions options =
                PublisherOptions.defaults().withAcks(acks).withCompression(compression);
        return given == null ? options : options.withDeliveryTimeout(given);
    }

    private Event event(byte[] line, List<RecordHeader> more) {
        Event event = form.event(line);
        for (RecordHeader header : more) {
            event = event.header(header.key(), header.value());
        }
        duplicates.sent(event);
        return type == null ? event : Events.cloudEvent(event, type);
    }
}
