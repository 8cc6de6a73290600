package io.hadron.cli.cluster;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.hadron.cli.output.Progress;
import io.hadron.cli.session.CliCommand;
import io.hadron.cli.session.ExitCode;
import io.hadron.cli.session.Reminder;
import io.hadron.cli.session.Session;
import io.hadron.operations.Json;
import io.hadron.operations.cluster.ClusterOperations;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** Commands on the whole cluster. */
@Command(
        name = "cluster",
        description = "Show and manage the cluster.",
        subcommands = {
            ClusterCommand.Status.class,
            ClusterCommand.Rebalance.class,
            ClusterCommand.Maintenance.class,
            UpgradeCommand.class,
            SecureCommand.class,
            RecoverCommand.class,
            AuditCommand.class
        })
public final class ClusterCommand {
    @Command(
            name = "status",
            description = "Show whether the cluster is ready, its leader, nodes and problems.")
    static final class Status extends CliCommand {
        @Override
        protected int run(Session session) {
            session.output().object(ClusterOperations.status(session), Status::text);
            return ExitCode.OK;
        }

        static String text(ObjectNode status) {
            JsonNode groups = status.path("groups");
            return "Cluster "
                    + status.path("clusterId").asText()
                    + " is "
                    + (status.path("ready").asBoolean() ? "ready" : "NOT READY")
                    + "\n  controller: leader "
                    + orNone(status.path("controllerLeader").asText())
                    + ", voters "
                    + orNone(texts(status.path("controllerVoters")))
                    + "\n  metadata version: "
                    + status.path("metadataVersion").asText()
                    + "\n  feature level: "
                    + level(status)
                    + kafka(status.path("nodes"))
                    + "\n  healing: "
                    + healing(status)
                    + "\n  control groups: "
                    + groups.path("total").asText()
                    + "; without leader "
                    + groups.path("leaderless").asText()
                    + ", under-replicated "
                    + groups.path("underReplicated").asText()
                    + ", unavailable "
                    + groups.path("unavailable").asText()
                    + (groups.path("dormant").asInt() == 0
                            ? ""
                            : "; dormant " + groups.path("dormant").asText())
                    + "\n\n"
                    + ClusterTables.NODES.render(rows(status.path("nodes")))
                    + troubles(rows(groups.path("troubles")));
        }

        private static String level(ObjectNode status) {
            int level = status.path("featureLevel").asInt();
            int possible = status.path("possibleFeatureLevel").asInt();
            return possible > level
                    ? level + "; all nodes support " + possible + ": hadron cluster upgrade"
                    : Integer.toString(level);
        }

        private static String healing(ObjectNode status) {
            String after = status.path("healAfter").asText();
            String until = status.path("maintenanceUntil").asText();
            return (after.equals("off") ? after : "after " + after)
                    + (until.isEmpty() ? "" : "; maintenance until " + until);
        }

        private static String kafka(JsonNode nodes) {
            List<String> addresses = new ArrayList<>();
            List<String> without = new ArrayList<>();
            for (JsonNode node : nodes) {
                String address = node.path("kafkaAddress").asText();
                if (address.isEmpty()) {
                    without.add(node.path("id").asText());
                } else {
                    addresses.add(address);
                }
            }
            String gap =
                    without.isEmpty()
                            ? ""
                            : "; no listener on node "
                                    + String.join(", ", without)
                                    + ": set kafka.enabled there";
            return addresses.isEmpty() ? "" : "\n  kafka: " + String.join(",", addresses) + gap;
        }

        private static String troubles(List<JsonNode> troubles) {
            return troubles.isEmpty() ? "" : "\n" + ClusterTables.TROUBLES.render(troubles);
        }

        private static String orNone(String text) {
            return text.isEmpty() ? "none" : text;
        }

        private static String texts(JsonNode array) {
            return String.join(", ", Json.texts(array));
        }

        private static List<JsonNode> rows(JsonNode array) {
            List<JsonNode> rows = new ArrayList<>();
            array.forEach(rows::add);
            return rows;
        }
    }

    @Command(
            name = "rebalance",
            description = {
                "Spread replicas and leaders evenly over nodes, racks and zones, and wait until"
                        + " that is done.",
                "The cluster also does this by itself, but only while it is quiet."
            })
    static final class Rebalance extends CliCommand {

        @Option(names = "--no-wait", description = "Start the moves and do not wait.")
        private boolean noWait;

        @Override
        protected int run(Session session) throws InterruptedException {
            Reminder reminder = new Reminder(session);
            ObjectNode result;
            try (Progress progress = session.progress("rebalancing", -1)) {
                result =
                        noWait
                                ? ClusterOperations.rebalance(session)
                                : ClusterOperations.rebalanceAndWait(
                                        session,
                                        sum -> {
                                            progress.at(sum, "changes");
                                            reminder.waitingWithoutBar(
                                                    "Rebalancing: " + sum + " changes so far");
                                        });
            }
            int changes = result.path("changes").asInt();
            session.output()
                    .object(
                            result,
                            _ -> changes == 0 ? "nothing to move\n" : changes + " changes\n");
            return ExitCode.OK;
        }
    }

    @Command(
            name = "maintenance",
            description = {
                "Announce maintenance, during which nodes may stay away.",
                "Until it ends, the cluster neither begins to heal nor removes a node."
            })
    static final class Maintenance extends CliCommand {
        @Option(
                names = "--for",
                paramLabel = "DURATION",
                description = "Length from now, such as 2h; at most 30d.")
        private @Nullable Duration duration;

        @Option(names = "--end", description = "End the maintenance now.")
        private boolean end;

        @Option(names = "--reason", paramLabel = "TEXT", description = "Reason for the audit.")
        private String reason = "";

        @Override
        protected int run(Session session) {
            session.output()
                    .object(
                            ClusterOperations.maintenance(session, duration, end, reason),
                            this::text);
            return ExitCode.OK;
        }

        private String text(ObjectNode result) {
            return end
                    ? "the maintenance has ended\n"
                    : "maintenance until " + result.path("maintenanceUntil").asText() + "\n";
        }
    }
}
