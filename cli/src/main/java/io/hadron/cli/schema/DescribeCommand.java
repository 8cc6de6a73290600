package io.hadron.cli.schema;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.hadron.cli.connector.ConnectorText;
import io.hadron.cli.group.GroupText;
import io.hadron.cli.job.JobText;
import io.hadron.cli.output.Column;
import io.hadron.cli.output.Table;
import io.hadron.cli.pipeline.PipelineText;
import io.hadron.cli.session.CliCommand;
import io.hadron.cli.session.ExitCode;
import io.hadron.cli.session.Session;
import io.hadron.client.admin.ObjectRef;
import io.hadron.operations.Figures;
import io.hadron.operations.Json;
import io.hadron.operations.OperationFailure;
import io.hadron.operations.connector.AccountStatus;
import io.hadron.operations.connector.ConnectorRow;
import io.hadron.operations.group.GroupDetails;
import io.hadron.operations.job.JobRow;
import io.hadron.operations.pipeline.PipelineStatus;
import io.hadron.operations.schema.ObjectOperations;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

@Command(name = "describe", description = "Show an object and its state.")
public final class DescribeCommand extends CliCommand {
    private static final List<Column> PARTITIONS =
            List.of(
                    Column.number("PARTITION", "partition"),
                    Column.text("LEADER", "leader"),
                    Column.number("TERM", "term"),
                    Column.flag("SERVING", "serving"),
                    Column.number("FIRST", "lowMark"),
                    Column.number("END", "committedEnd"),
                    Column.bytes("SIZE", "sizeBytes"));

    @Parameters(paramLabel = "KIND/NS/NAME", arity = "1..2", description = "The object.")
    private List<String> words = new ArrayList<>();

    @Override
    protected int run(Session session) {
        List<ObjectRef> refs = session.names().list(words);
        if (refs.size() != 1) {
            throw OperationFailure.usage(
                    "describe takes one object", "hadron describe Stream/shop/orders");
        }
        StringBuilder status = new StringBuilder();
        ObjectNode object =
                ObjectOperations.describe(
                        session, refs.getFirst(), typed -> status.append(statusText(typed)));
        session.output().object(object, node -> text(node) + status);
        return ExitCode.OK;
    }

    private static String text(ObjectNode node) {
        StringBuilder out = new StringBuilder();
        String namespace = node.path("namespace").asText();
        out.append(node.path("kind").asText())
                .append(' ')
                .append(namespace.isEmpty() ? "" : namespace + "/")
                .append(node.path("name").asText())
                .append("   id ")
                .append(node.path("id").asText())
                .append(", revision ")
                .append(node.path("revision").asText());
        if (!node.path("branch").asText().isEmpty()) {
            out.append(", managed by ")
                    .append(node.path("branch").asText())
                    .append(" at ")
                    .append(node.path("branchRevision").asText());
        }
        out.append('\n');
        fields(out, node.path("labels"), "label ");
        fields(out, node.path("spec"), "");
        JsonNode status = node.path("status");
        if (node.path("kind").asText().equals("Group")) {
            return out.toString();

        } else if (node.path("kind").asText().equals("Schedule")) {
            out.append('\n').append(ScheduleText.of(status));
        } else if (status.has("diskUsedBytes")) {
            out.append('\n').append(diskUse(node)).append('\n');
        } else if (status.path("partitions").isArray()) {
            List<JsonNode> rows = new ArrayList<>();
            status.path("partitions").forEach(rows::add);
            out.append(horizon(node)).append('\n').append(partitions(rows));
        }
        status.path("owned")
                .forEach(part -> out.append("  owns ").append(part.asText()).append('\n'));
        return out.toString();
    }

    private static String statusText(Object status) {
        return switch (status) {
            case GroupDetails group -> "\n" + GroupText.of(group);
            case PipelineStatus pipeline -> "\n" + PipelineText.of(pipeline);
            case ConnectorRow connector -> "\n" + ConnectorText.of(connector);
            case JobRow job -> "\n" + JobText.of(job);
            case AccountStatus account -> "\n" + ConnectorText.account(account);
            default -> "";
        };
    }

    static String diskUse(JsonNode namespace) {
        return "uses "
                + Figures.size(namespace.at("/status/diskUsedBytes").asLong())
                + " of its disk quota of "
                + namespace.at("/spec/quota/disk").asText();
    }

    private static String partitions(List<JsonNode> rows) {
        List<Column> columns = new ArrayList<>(PARTITIONS);
        if (rows.stream().anyMatch(row -> row.has("compactedTo"))) {
            columns.add(Column.number("COMPACTED TO", "compactedTo"));
            columns.add(Column.number("TOMBSTONES REMOVED TO", "tombstonesRemovedTo"));
        }
        if (rows.stream().anyMatch(row -> row.path("dormant").asBoolean())) {
            columns.add(Column.flag("DORMANT", "dormant"));
        }
        return new Table(columns.toArray(Column[]::new)).render(rows);
    }

    /** Returns the line that tells how far back an OutTable stream knows its ids. */
    private static String horizon(JsonNode stream) {
        JsonNode ids = stream.path("status").path("ids");
        if (ids.isMissingNode()) {
            return "";
        }
        boolean integers =
                stream.path("spec").path("dedupe").path("ids").asText().equals("integer");
        long floor = ids.path("floor").asLong();
        String forgotten =
                integers
                        ? "ids below " + floor
                        : "unknown ids of records before " + Instant.ofEpochMilli(floor);
        return "  remembered: "
                + Figures.count(ids.path("entries").asLong())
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
