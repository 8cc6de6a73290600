package io.hadron.cli.cluster;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.hadron.cli.session.CliCommand;
import io.hadron.cli.session.ExitCode;
import io.hadron.cli.session.Session;
import io.hadron.operations.cluster.NodeOperations;
import java.util.LinkedHashMap;
import java.util.Map;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(
        name = "describe",
        description = {
            "Show one node, and the control groups (replicated logs) that it leads, that only it"
                    + " holds, and that have a problem there.",
            "A table lists the first 20 of each kind; JSON and YAML list all."
        })
final class DescribeNodeCommand extends CliCommand {
    static final int SHOWN = 20;

    /** The node's fields that count control groups, with the title of each. */
    private static final Map<String, String> TITLES = titles();

    @Parameters(paramLabel = "ID", description = "The node.")
    private String id = "";

    @Option(names = "--all", description = "List all control groups in a table, too.")
    private boolean all;

    private static Map<String, String> titles() {
        Map<String, String> titles = new LinkedHashMap<>();
        titles.put("onlyCopies", "only copies");
        titles.put("stopped", "stopped replicas");
        titles.put("learners", "replicas that are catching up");
        titles.put("leaders", "leader of");
        return titles;
    }

    @Override
    protected int run(Session session) {
        int limit = all || !session.output().isTable() ? Integer.MAX_VALUE : SHOWN;
        session.output()
                .object(NodeOperations.describe(session, id, limit), DescribeNodeCommand::text);
        return ExitCode.OK;
    }

    static String text(ObjectNode node) {
        StringBuilder out = new StringBuilder();
        node.properties().stream()
                .filter(field -> !field.getKey().equals("groups"))
                .forEach(field ->
                        out.append(field.getKey())
                                .append(": ")
                                .append(
                                        field.getValue().isValueNode()
                                                ? field.getValue().asText()
                                                : field.getValue().toString())
                                .append('\n'));
        TITLES.forEach((field, title) -> {
            JsonNode names = node.path("groups").path(field);
            if (!names.isEmpty()) {
                out.append('\n').append(title).append(":\n");
                names.forEach(name -> out.append("  ").append(name.asText()).append('\n'));
                int more = node.path(field).asInt() - names.size();
                if (more > 0) {
                    out.append("  and ").append(more).append(" more: --all lists them\n");
                }
            }
        });
        return out.toString();
    }
}
