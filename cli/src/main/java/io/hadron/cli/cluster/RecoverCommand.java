package io.hadron.cli.cluster;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.hadron.cli.output.Column;
import io.hadron.cli.output.Progress;
import io.hadron.cli.output.Table;
import io.hadron.cli.session.CliCommand;
import io.hadron.cli.session.Confirmation;
import io.hadron.cli.session.ExitCode;
import io.hadron.cli.session.Reminder;
import io.hadron.cli.session.Session;
import io.hadron.operations.Json;
import io.hadron.operations.Report;
import io.hadron.operations.cluster.ClusterOperations;
import io.hadron.operations.cluster.Partition;
import io.hadron.operations.cluster.Recoveries;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(
        name = "recover",
        description = {
            "Restore partitions from the copies on one node, after the majority of their"
                    + " replicas is permanently lost.",
            "Acknowledged records that are missing in these copies are lost. Do not use it while"
                    + " a majority can still come back.",
            "Without --accept-loss, it only shows what would be restored and lost."
        })
final class RecoverCommand extends CliCommand {
    private static final Table TABLE =
            new Table(
                    Column.text("PARTITION", "partition"),
                    Column.text("STATE", "state"),
                    Column.text("TERM", "term"),
                    Column.text("PROBLEM", "problem"));

    @Parameters(
            arity = "0..*",
            paramLabel = "STREAM/PARTITION",
            description = "The partitions, such as shop/orders/0.")
    private List<String> partitions = new ArrayList<>();

    @Option(
            names = "--all-lost",
            description =
                    "All partitions without a majority of which this node has the best remaining"
                            + " copy.")
    private boolean allLost;

    @Option(
            names = "--leader",
            required = true,
            paramLabel = "ID",
            description = "The node whose copies are kept.")
    private String leader = "";

    @Option(names = "--accept-loss", description = "Accept the loss. The audit log records it.")
    private boolean acceptLoss;

    @Option(names = "--reason", paramLabel = "TEXT", description = "Reason for the audit log.")
    private String reason = "";

    @Option(
            names = {"-y", "--yes"},
            description = "Do not ask for confirmation.")
    private boolean yes;

    @Override
    protected int run(Session session) throws InterruptedException {
        Set<Partition> named = Partition.parse(partitions, allLost, session::stream);
        if (named.size() == 1) {
            return one(session, named.iterator().next());
        }
        Recoveries recoveries = new Recoveries(session, leader, named);
        if (!acceptLoss) {
            Report<List<ObjectNode>> report = recoveries.foretell();
            session.output().rows(report.json(), TABLE);
            session.output().flush();
            return session.finish(report);
        }
        if (recoveries.isEmpty()) {
            return recover(session, recoveries);
        }
        session.say(TABLE.render(recoveries.foretold()) + recoveries.loss());
        Confirmation.require(
                session,
                yes,
                "Give up acknowledged records that only the other replicas of these "
                        + recoveries.size()
                        + " partitions have?");
        return recover(session, new Recoveries(session, leader, named).within(recoveries));
    }

    private int recover(Session session, Recoveries recoveries) {
        Reminder reminder = new Reminder(session);
        Report<List<ObjectNode>> report;
        try (Progress progress = session.progress("recovering", recoveries.size())) {
            report =
                    recoveries.run(
                            reason,
                            done -> {
                                progress.at(done, "partitions");
                                reminder.waitingWithoutBar(
                                        "Recovering: " + done + " partitions done");
                            });
        }
        return session.print(report, TABLE);
    }

    private int one(Session session, Partition partition) {
        String question =
                "Give up acknowledged records that only the other replicas of "
                        + partition
                        + " have?";
        ObjectNode result =
                ClusterOperations.recover(
                        session,
                        partition,
                        leader,
                        acceptLoss,
                        reason,
                        () -> Confirmation.require(session, yes, question));
        session.output().object(result, RecoverCommand::text);
        return ExitCode.OK;
    }

    private static String text(ObjectNode result) {
        return result.path("partition").asText()
                + " is led by node "
                + result.path("leader").asText()
                + " in term "
                + result.path("term").asLong()
                + "\n"
                + String.join("\n", Json.texts(result.path("lost")))
                + "\n";
    }
}
