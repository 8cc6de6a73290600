package io.hadron.cli.schema;

import io.hadron.cli.output.Format;
import io.hadron.cli.output.Output;
import io.hadron.cli.session.CliCommand;
import io.hadron.cli.session.ExitCode;
import io.hadron.cli.session.Session;
import io.hadron.cli.table.Column;
import io.hadron.cli.table.Table;
import io.hadron.client.admin.ObjectInfo;
import io.hadron.core.fields.GroupFields;
import io.hadron.core.fields.IssuerFields;
import io.hadron.core.fields.LinkFields;
import io.hadron.core.fields.NamespaceFields;
import io.hadron.core.fields.PipelineFields;
import io.hadron.core.fields.RoleFields;
import io.hadron.core.fields.StageFields;
import io.hadron.core.fields.StreamFields;
import io.hadron.core.model.OffsetKind;
import io.hadron.core.text.Plural;
import io.hadron.ddl.SpecView;
import io.hadron.ddl.WorkFields;
import io.hadron.operations.ObjectNames;
import io.hadron.operations.schema.NamespaceStatus;
import io.hadron.operations.schema.ObjectOperations;
import io.hadron.operations.schema.ObjectRow;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

@Command(
        name = "get",
        description = {
            "List objects, or show single ones.",
            "hadron get; hadron get streams; hadron get Stream/shop/orders",
            "Roles, issuers and links are listed only by kind: hadron get roles",
            "-o yaml prints documents for apply."
        })
public final class GetCommand extends CliCommand {
    private static final Table<ObjectRow> TABLE =
            new Table<>(
                    Column.text("KIND", row -> row.object().kind()),
                    Column.text("NAMESPACE", row -> row.object().namespace()),
                    Column.text("NAME", row -> row.object().name()),
                    new Column<>("SPEC", GetCommand::brief, false),
                    Column.text("BRANCH", row -> row.object().branch()));

    @Parameters(
            paramLabel = "KIND [NAME...] | KIND/NS/NAME...",
            arity = "0..*",
            description = "Objects to show (default: all).")
    private List<String> words = new ArrayList<>();

    static GetCommand ofKind(String kind) {
        GetCommand command = new GetCommand();
        command.words.add(kind);
        return command;
    }

    @Override
    protected int run(Session session) {
        boolean isList =
                words.isEmpty() || (words.size() == 1 && ObjectNames.isKind(words.getFirst()));
        if (!isList && words.size() == 1 && !words.getFirst().contains("/")) {
            ObjectNames.kind(words.getFirst());
        }
        List<ObjectInfo> objects =
                isList ? list(session) : ObjectOperations.get(session, session.names().list(words));
        Output output = session.output();
        if (output.format() == Format.YAML) {
            output.print(ObjectOperations.documents(objects));
            return ExitCode.OK;
        }
        List<ObjectRow> rows = objects.stream().map(ObjectRow::of).toList();
        if (!isList && rows.size() == 1 && output.format() == Format.JSON) {
            output.object(rows.getFirst(), Objects::toString);
        } else {
            output.rows(rows, TABLE);
        }
        return ExitCode.OK;
    }

    private List<ObjectInfo> list(Session session) {
        String kind = words.isEmpty() ? "" : ObjectNames.kind(words.getFirst());
        return ObjectOperations.list(session, kind, session.listedNamespace());
    }

    /** Returns a short form of the specification, for tables. */
    private static String brief(ObjectRow row) {
        SpecView spec = row.object().specView();
        return switch (row.object().kind()) {
            case "Stream" ->
                    counted(spec.text(StreamFields.PARTITIONS), "partition")
                            + ", "
                            + counted(spec.text(StreamFields.REPLICAS), "replica")
                            + retention(spec)
                            + (spec.is(StreamFields.OFFSETS, OffsetKind.DENSE)
                                    ? ", dense offsets"
                                    : "")
                            + (spec.is(StreamFields.BROKER_TIMESTAMPS, true)
                                    ? ", broker timestamps"
                                    : "")
                            + mirror(spec);
            case "Schedule" -> ScheduleText.brief(spec);
            case "Link" -> spec.text(LinkFields.URL);
            case "Group" ->
                    "on "
                            + spec.text(GroupFields.STREAM)
                            + ", ordering "
                            + (spec.has(GroupFields.ORDERING)
                                    ? spec.text(GroupFields.ORDERING)
                                    : "none")
                            + (spec.has(GroupFields.MIRROR) ? ", follows the source" : "")
                            + (spec.has(GroupFields.DEAD_LETTER)
                                    ? ", dead letters to " + spec.text(GroupFields.DEAD_LETTER)
                                    : "");
            case "Pipeline" ->
                    "on "
                            + spec.text(PipelineFields.INPUT)
                            + ", stages "
                            + spec.items(PipelineFields.STAGES).stream()
                                    .map(stage -> stage.text(StageFields.NAME))
                                    .collect(Collectors.joining(", "));
            case "Namespace" ->
                    quota(
                            spec,
                            row.status() instanceof NamespaceStatus use ? use.diskUsedBytes() : 0);
            case "Connector", "Job", "Account", "Plugin" -> work(spec);
            case "Role" -> role(spec, row.object().id() == 0);
            case "Issuer" ->
                    spec.text(IssuerFields.ISSUER)
                            + ", audience "
                            + spec.text(IssuerFields.AUDIENCE);
            default -> "";
        };
    }

    private static String mirror(SpecView spec) {
        if (spec.has(StreamFields.MIRROR_LINK)) {
            return ", mirrors "
                    + spec.text(
                            spec.has(StreamFields.MIRROR_TOPIC)
                                    ? StreamFields.MIRROR_TOPIC
                                    : StreamFields.MIRROR_STREAM)
                    + " of "
                    + spec.text(StreamFields.MIRROR_LINK);
        }
        return spec.has(StreamFields.MIRROR_RESTORE) ? ", being restored" : "";
    }

    private static String work(SpecView spec) {
        return Stream.of(
                        WorkFields.STAGE,
                        WorkFields.RUN,
                        WorkFields.SOURCE,
                        WorkFields.SINK,
                        WorkFields.INPUT,
                        WorkFields.OUTPUT,
                        WorkFields.ENDPOINT,
                        WorkFields.REGION,
                        WorkFields.RATE,
                        WorkFields.SHA256)
                .filter(spec::has)
                .map(field ->
                        field.path().getLast()
                                + " "
                                + spec.text(field)
                                        .replaceFirst("([0-9a-f]{12})[0-9a-f]{52}$", "$1"))
                .collect(Collectors.joining(", "));
    }

    /** A view of a document gives its numbers as text, which is empty for a missing field. */
    private static String counted(String number, String noun) {
        return number.matches("\\d{1,18}")
                ? Plural.of(Long.parseLong(number), noun)
                : number + " " + noun + "s";
    }

    private static String role(SpecView spec, boolean builtIn) {
        int rules = spec.items(RoleFields.ALLOW).size();
        String allow = builtIn ? "built in" : Plural.of(rules, "rule");
        return allow
                + ", cluster "
                + spec.text(RoleFields.CLUSTER)
                + (spec.has(RoleFields.QUOTA) ? ", with a quota" : "");
    }

    private static String retention(SpecView spec) {
        String total =
                either(
                        spec.text(StreamFields.RETENTION_TIME),
                        spec.text(StreamFields.RETENTION_SIZE));
        String local =
                either(spec.text(StreamFields.LOCAL_TIME), spec.text(StreamFields.LOCAL_SIZE));
        return ", kept "
                + (total.isEmpty() ? "forever" : total)
                + (local.isEmpty() ? "" : ", tiered after " + local);
    }

    private static String either(String time, String size) {
        return time + (time.isEmpty() || size.isEmpty() ? "" : " or ") + size;
    }

    private static String quota(SpecView spec, long usedBytes) {
        List<String> parts = new ArrayList<>();
        if (spec.has(NamespaceFields.QUOTA_PARTITIONS)) {
            parts.add(
                    "at most " + counted(spec.text(NamespaceFields.QUOTA_PARTITIONS), "partition"));
        }
        if (spec.has(NamespaceFields.QUOTA_DISK)) {
            parts.add(DescribeCommand.diskUse(spec, usedBytes));
        }
        return String.join(", ", parts);
    }
}
