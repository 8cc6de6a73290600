package io.hadron.cli.schema;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.hadron.cli.connector.ConnectorText;
import io.hadron.cli.group.GroupText;
import io.hadron.cli.job.JobText;
import io.hadron.cli.pipeline.PipelineText;
import io.hadron.cli.session.CliCommand;
import io.hadron.cli.session.ExitCode;
import io.hadron.cli.session.Session;
import io.hadron.cli.table.Column;
import io.hadron.cli.table.Table;
import io.hadron.client.admin.ObjectRef;
import io.hadron.core.fields.NamespaceFields;
import io.hadron.core.fields.StreamFields;
import io.hadron.core.model.Dedupe;
import io.hadron.ddl.SpecView;
import io.hadron.operations.Figures;
import io.hadron.operations.Json;
import io.hadron.operations.OperationFailure;
import io.hadron.operations.finding.HoldFindings;
import io.hadron.operations.schema.NamespaceStatus;
import io.hadron.operations.schema.ObjectDetails;
import io.hadron.operations.schema.ObjectOperations;
import io.hadron.operations.schema.ObjectStatus;
import io.hadron.operations.schema.StoredObject;
import io.hadron.operations.schema.StreamStatus;
import io.hadron.operations.schema.StreamStatus.Partition;
import io.hadron.operations.schema.ZonedScheduleStatus;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

@Command(name = "describe", description = "Show an object and its state.")
public final class DescribeCommand extends CliCommand {
    private static final List<Column<Partition>> PARTITIONS =
            List.of(
                    Column.number("PARTITION", Partition::partition),
                    Column.text("LEADER", Partition::leader),
                    Column.number("TERM", Partition::term),
                    Column.flag("SERVING", Partition::serving),
                    Column.number("FIRST", Partition::lowMark),
                    Column.number("END", Partition::committedEnd),
                    Column.bytes("SIZE", Partition::sizeBytes));

    @Parameters(paramLabel = "KIND/NS/NAME", arity = "1..2", description = "The object.")
    private List<String> words = new ArrayList<>();

    @Override
    protected int run(Session session) {
        List<ObjectRef> refs = session.names().list(words);
        if (refs.size() != 1) {
            throw OperationFailure.usage(
                    "describe takes one object", "hadron describe Stream/shop/orders");
        }
        ObjectDetails details = ObjectOperations.describe(session, refs.getFirst());
        HoldFindings.say(session, refs.getFirst());
        session.output().object(details, DescribeCommand::text);
        return ExitCode.OK;
    }

    private static String text(ObjectDetails details) {
        StoredObject object = details.object();
        StringBuilder out = new StringBuilder();
        String namespace = object.namespace();
        out.append(object.kind())
                .append(' ')
                .append(namespace.isEmpty() ? "" : namespace + "/")
                .append(object.name())
                .append("   id ")
                .append(object.id())
                .append(", revision ")
                .append(object.revision());
        if (!object.branch().isEmpty()) {
            out.append(", managed by ")
                    .append(object.branch())
                    .append(" at ")
                    .append(object.branchRevision());
        }
        out.append('\n');
        fields(out, Json.tree(object.labels()), "label ");
        fields(out, Json.tree(object.spec()), "");
        return out + status(details.status(), object.specView());
    }

    private static String status(ObjectStatus status, SpecView spec) {
        return switch (status) {
            case NamespaceStatus use -> "\n" + diskUse(spec, use.diskUsedBytes()) + "\n";
            case StreamStatus(var partitions, var ids) ->
                    horizon(ids, spec)
                            + "\n"
                            + partitions(partitions)
                            + (spec.has(StreamFields.LOCAL)
                                    ? "\nFIRST and SIZE include the tier; hadron tier status shows its share.\n"
                                    : "");
            case ZonedScheduleStatus schedule -> "\n" + ScheduleText.of(schedule);
            case ObjectStatus.OfGroup(var group) -> "\n" + GroupText.of(group);
            case ObjectStatus.OfPipeline(var pipeline) -> "\n" + PipelineText.of(pipeline);
            case ObjectStatus.OfConnector(var connector, var owned) ->
                    owns(owned) + "\n" + ConnectorText.of(connector);
            case ObjectStatus.OfJob(var job, var owned) -> owns(owned) + "\n" + JobText.of(job);
            case ObjectStatus.OfAccount(var account, var owned) ->
                    owns(owned) + "\n" + ConnectorText.account(account);
            case ObjectStatus.OfPlugin(var owned) -> owns(owned);
            case ObjectStatus.Empty _ -> "";
        };
    }

    private static String owns(List<String> objects) {
        return objects.stream().map(name -> "  owns " + name + "\n").collect(Collectors.joining());
    }

    static String diskUse(SpecView namespace, long usedBytes) {
        return "uses "
                + Figures.size(usedBytes)
                + " of its disk quota of "
                + namespace.text(NamespaceFields.QUOTA_DISK);
    }

    private static String partitions(List<Partition> rows) {
        List<Column<Partition>> columns = new ArrayList<>(PARTITIONS);
        if (rows.stream().anyMatch(row -> row.compactedTo() != null)) {
            columns.add(
                    Column.number(
                            "COMPACTED TO",
                            row -> Objects.requireNonNullElse(row.compactedTo(), 0L)));
            columns.add(
                    Column.number(
                            "TOMBSTONES REMOVED TO",
                            row -> Objects.requireNonNullElse(row.tombstonesRemovedTo(), 0L)));
        }
        if (rows.stream().anyMatch(Partition::dormant)) {
            columns.add(Column.flag("DORMANT", Partition::dormant));
        }
        return new Table<>(columns).render(rows);
    }

    /** Returns the line that tells how far back an OutTable stream knows its ids. */
    private static String horizon(StreamStatus.@Nullable Ids ids, SpecView spec) {
        if (ids == null) {
            return "";
        }
        boolean integers = spec.is(StreamFields.IDS, Dedupe.IdKind.INTEGER);
        long floor = ids.floor();
        String forgotten =
                integers
                        ? "ids below " + floor
                        : "unknown ids of records before " + Instant.ofEpochMilli(floor);
        return "  remembered: "
                + Figures.count(ids.entries())
                + (integers ? " runs of ids; " : " ids; ")
                + (floor == 0 ? "none forgotten yet" : forgotten + " are too old")
                + "\n";
    }

    private static void fields(StringBuilder out, JsonNode fields, String prefix) {
        fields.properties()
                .forEach(field -> {
                    if (field.getValue().isObject()) {
                        fields(out, field.getValue(), prefix + field.getKey() + ".");
                    } else if (field.getValue().path(0).isObject()) {
                        items(out, field.getValue(), prefix + field.getKey());
                    } else {
                        out.append("  ")
                                .append(prefix)
                                .append(field.getKey())
                                .append(": ")
                                .append(
                                        field.getValue().isArray()
                                                ? Json.compact(field.getValue())
                                                : field.getValue()
                                                        .asText()
                                                        .lines()
                                                        .collect(Collectors.joining("\n    ")))
                                .append('\n');
                    }
                });
    }

    /** Names the items of a list by their field {@code name}, or else by their position. */
    private static void items(StringBuilder out, JsonNode items, String prefix) {
        for (int i = 0; i < items.size(); i++) {
            ObjectNode item = items.get(i).deepCopy();
            JsonNode name = item.remove("name");
            fields(out, item, prefix + (name == null ? "[" + i + "]" : "." + name.asText()) + ".");
        }
    }
}
