package io.hadron.cli.cluster;

import io.hadron.cli.session.CliCommand;
import io.hadron.cli.session.Confirmation;
import io.hadron.cli.session.ExitCode;
import io.hadron.cli.session.Session;
import io.hadron.operations.backup.inspect.NameList;
import io.hadron.operations.cluster.BehaviourChange;
import io.hadron.operations.cluster.ClusterOperations;
import io.hadron.operations.cluster.UpgradeResult;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

@Command(
        name = "upgrade",
        description = {
            "Raise the cluster's feature level to the highest that all nodes support.",
            "Run it when all nodes have the new version and none must return to the old one:"
                    + " older versions cannot join afterwards.",
            "It first lists the stored objects that will behave differently.",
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
        UpgradeResult result =
                ClusterOperations.upgrade(session, dryRun, plan -> confirm(session, plan));
        session.output().object(result, change -> text(change) + "\n");
        return ExitCode.OK;
    }

    private void confirm(Session session, UpgradeResult plan) {
        session.say(text(plan));
        Confirmation.require(
                session, yes, "Raise the feature level to " + plan.to() + " permanently?");
    }

    static String text(UpgradeResult change) {
        int from = change.from();
        int to = change.to();
        if (to == from) {
            return "the cluster is at feature level "
                    + from
                    + ", the highest that all its nodes support";
        }
        return "the feature level "
                + (change.dryRun() ? "would go" : "went")
                + " from "
                + from
                + " to "
                + to
                + ":\n  "
                + String.join("\n  ", change.brings())
                + list(change.changes())
                + "\nnodes of older versions cannot join afterwards, and no node can return to one";
    }

    private static String list(List<BehaviourChange> changes) {
        if (changes.isEmpty()) {
            return "";
        }
        StringBuilder text = new StringBuilder("\nthese objects behave differently from then on:");
        for (BehaviourChange each : changes) {
            text.append("\n  ")
                    .append(each.change())
                    .append("\n    ")
                    .append(NameList.of(each.objects()))
                    .append("\n    to keep the old behaviour: ")
                    .append(each.keep());
        }
        if (changes.stream().anyMatch(each -> each.objects().size() > NameList.MOST)) {
            text.append("\nwith -o json, the list has all objects");
        }
        return text
                + "\nthe old level stores no value that equals its default: if a document has one,"
                + " apply it again after the upgrade (with --branch, under a higher revision)";
    }
}
