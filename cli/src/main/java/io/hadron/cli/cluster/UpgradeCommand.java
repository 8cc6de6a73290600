package io.hadron.cli.cluster;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.hadron.cli.session.CliCommand;
import io.hadron.cli.session.Confirmation;
import io.hadron.cli.session.ExitCode;
import io.hadron.cli.session.Session;
import io.hadron.operations.Json;
import io.hadron.operations.cluster.ClusterOperations;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

@Command(
        name = "upgrade",
        description = {
            "Raise the cluster's feature level to the highest that all nodes support.",
            "Run it when all nodes have the new version and none must return to the old one:"
                    + " older versions cannot join afterwards.",
            "Repeating the command changes nothing."
        })
final class UpgradeCommand extends CliCommand {
    @Option(names = "--dry-run", description = "Only show what would be done.")
    private boolean dryRun;

    @Option(
            names = {"-y", "--yes"},
            description = "Do not ask for confirmation.")
    private boolean yes;

    @Override
    protected int run(Session session) {
        ObjectNode result =
                ClusterOperations.upgrade(session, dryRun, plan -> confirm(session, plan));
        session.output().object(result, change -> text(change) + "\n");
        return ExitCode.OK;
    }

    private void confirm(Session session, ObjectNode plan) {
        session.say(text(plan));
        Confirmation.require(
                session,
                yes,
                "Raise the feature level to " + plan.path("to").asInt() + " permanently?");
    }

    static String text(JsonNode change) {
        int from = change.path("from").asInt();
        int to = change.path("to").asInt();
        if (to == from) {
            return "the cluster is at feature level "
                    + from
                    + ", the highest that all its nodes support";
        }
        return "the feature level "
                + (change.path("dryRun").asBoolean() ? "would go" : "went")
                + " from "
                + from
                + " to "
                + to
                + ":\n  "
                + String.join("\n  ", Json.texts(change.path("brings")))
                + "\nnodes of older versions cannot join afterwards, and no node can return to one";
    }
}
