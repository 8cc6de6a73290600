package io.hadron.cli.cluster;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.hadron.cli.session.CliCommand;
import io.hadron.cli.session.Confirmation;
import io.hadron.cli.session.ExitCode;
import io.hadron.cli.session.Session;
import io.hadron.client.admin.Recovery;
import io.hadron.operations.Json;
import io.hadron.operations.OperationFailure;
import java.util.ArrayList;
import java.util.LinkedHashSet;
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
        if (allLost != partitions.isEmpty()) {
            throw OperationFailure.usage(
                    allLost
                            ? "--all-lost and named partitions exclude each other"
                            : "no partition is named",
                    "name partitions, such as shop/orders/0, or use --all-lost");
        }
        Set<Partition> named = new LinkedHashSet<>();
        for (String partition : partitions) {
            named.add(Partition.parse(session, partition));
        }
        Nodes.find(session, leader);
        if (named.size() == 1) {
            return one(session, named.iterator().next());
        }
        Recoveries recoveries = new Recoveries(session, leader, named);
        if (!acceptLoss) {
            return recoveries.foretell();
        }
        if (recoveries.isEmpty()) {
            return recoveries.run(reason);
        }
        session.say(recoveries.text());
        Confirmation.require(
                session,
                yes,
                "Give up acknowledged records that only the other replicas of these "
                        + recoveries.size()
                        + " partitions have?");
        return new Recoveries(session, leader, named).within(recoveries).run(reason);
    }

    private int one(Session session, Partition partition) {
        if (acceptLoss) {
            Confirmation.require(
                    session,
                    yes,
                    "Give up acknowledged records that only the other replicas of "
                            + partition
                            + " have?");
        }
        Recovery recovery =
                session.admin()
                        .recover(partition.stream(), partition.index(), leader, acceptLoss, reason);
        ObjectNode result =
                Json.object()
                        .put("partition", partition.toString())
                        .put("leader", leader)
                        .put("term", recovery.term());
        ClusterJson.texts(result.putArray("lost"), recovery.lost());
        session.output()
                .object(
                        result,
                        row ->
                                partition
                                        + " is led by node "
                                        + leader
                                        + " in term "
                                        + recovery.term()
                                        + "\n"
                                        + String.join("\n", recovery.lost())
                                        + "\n");
        return ExitCode.OK;
    }

    /** A partition of a stream; the stream's name includes its namespace. */
    record Partition(String stream, int index) {
        static Partition parse(Session session, String text) {
            int slash = text.lastIndexOf('/');
            if (slash < 1 || !text.substring(slash + 1).matches("[0-9]{1,6}")) {
                throw OperationFailure.usage(
                        "\"" + text + "\" is not STREAM/PARTITION", "for instance shop/orders/0");
            }
            return new Partition(
                    session.stream(text.substring(0, slash)),
                    Integer.parseInt(text.substring(slash + 1)));
        }

        @Override
        public String toString() {
            return stream + "/" + index;
        }
    }
}
