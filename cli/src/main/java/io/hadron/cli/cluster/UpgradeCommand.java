package io.hadron.cli.cluster;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.hadron.cli.session.CliCommand;
import io.hadron.cli.session.Confirmation;
import io.hadron.cli.session.ExitCode;
import io.hadron.cli.session.Session;
import io.hadron.client.HadronException;
import io.hadron.client.admin.LevelChange;
import io.hadron.operations.Json;
import io.hadron.operations.OperationFailure;
import io.hadron.proto.ErrorCode;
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
        LevelChange change = ask(session, true);
        boolean raise = !dryRun && change.to() > change.from();
        if (raise) {
            session.say(text(change, "would go"));
            Confirmation.require(
                    session, yes, "Raise the feature level to " + change.to() + " permanently?");
            change = ask(session, false);
        }
        LevelChange done = change;
        ObjectNode result =
                Json.object().put("from", done.from()).put("to", done.to()).put("dryRun", dryRun);
        ClusterJson.texts(result.putArray("brings"), done.brings());
        session.output().object(result, row -> text(done, dryRun ? "would go" : "went") + "\n");
        return ExitCode.OK;
    }

    private static LevelChange ask(Session session, boolean dryRun) {
        try {
            return session.admin().upgrade(dryRun);
        } catch (HadronException.Defect e) {
            if (e.code() != ErrorCode.UNKNOWN_METHOD) {
                throw e;
            }
            throw OperationFailure.failed(
                    "the answering node is too old for feature levels",
                    "install the new version on all nodes first: hadron node list");
        }
    }

    static String text(LevelChange change, String goes) {
        if (change.to() == change.from()) {
            return "the cluster is at feature level "
                    + change.from()
                    + ", the highest that all its nodes support";
        }
        return "the feature level "
                + goes
                + " from "
                + change.from()
                + " to "
                + change.to()
                + ":\n  "
                + String.join("\n  ", change.brings())
                + "\nnodes of older versions cannot join afterwards, and no node can return to one";
    }
}
