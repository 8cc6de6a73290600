package io.hadron.cli.cluster;

import io.hadron.cli.session.CliCommand;
import io.hadron.cli.session.ExitCode;
import io.hadron.cli.session.Session;
import io.hadron.operations.Json;
import io.hadron.operations.cluster.DescribedNode;
import io.hadron.operations.cluster.NodeOperations;
import io.hadron.operations.cluster.NodeRow;
import java.util.List;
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

    @Parameters(paramLabel = "ID", description = "The node.")
    private String id = "";

    @Option(names = "--all", description = "List all control groups in a table, too.")
    private boolean all;

    @Override
    protected int run(Session session) {
        int limit = all || !session.output().isTable() ? Integer.MAX_VALUE : SHOWN;
        session.output()
                .object(NodeOperations.describe(session, id, limit), DescribeNodeCommand::text);
        return ExitCode.OK;
    }

    static String text(DescribedNode described) {
        StringBuilder out = new StringBuilder();
        Json.tree(described.details())
                .forEachEntry((name, value) ->
                        out.append(name)
                                .append(": ")
                                .append(value.isValueNode() ? value.asText() : value.toString())
                                .append('\n'));
        NodeRow node = described.details().node();
        DescribedNode.Groups groups = described.groups();
        if (groups != null) {
            section(out, "only copies", groups.onlyCopies(), node.onlyCopies());
            section(out, "stopped replicas", groups.stopped(), node.stopped());
            section(out, "replicas that are catching up", groups.learners(), node.learners());
            section(out, "leader of", groups.leaders(), node.leaders());
        }
        return out.toString();
    }

    private static void section(StringBuilder out, String title, List<String> names, int total) {
        if (names.isEmpty()) {
            return;
        }
        out.append('\n').append(title).append(":\n");
        names.forEach(name -> out.append("  ").append(name).append('\n'));
        if (total > names.size()) {
            out.append("  and ").append(total - names.size()).append(" more: --all lists them\n");
        }
    }
}
