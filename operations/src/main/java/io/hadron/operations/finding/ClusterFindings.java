package io.hadron.operations.finding;

import io.hadron.client.admin.ClusterStatus;
import io.hadron.client.admin.TransactionInfo;
import io.hadron.client.admin.TransactionList;
import io.hadron.client.internal.admin.NodeWarnings;
import io.hadron.core.text.Plural;
import io.hadron.operations.Figures;
import io.hadron.operations.finding.Finding.Kind;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/** The rules for nodes, replicas, certificates and transactions. */
final class ClusterFindings {
    private static final Duration OLD_TRANSACTION = Duration.ofSeconds(30);
    private static final String STATUS = "hadron cluster status";

    private ClusterFindings() {}

    static List<Finding> of(ClusterStatus status) {
        List<Finding> found = new ArrayList<>();
        for (ClusterStatus.Node node : status.nodes()) {
            String object = "Node/" + node.id();
            String describe = "hadron node describe " + node.id();
            if (!node.state().equals("up")) {
                found.add(
                        Kind.NODE_DOWN
                                .at(
                                        object,
                                        "Node " + node.id() + " at " + node.address() + " is down.")
                                .criticalIf(true)
                                .advise(HealingFindings.adviceWhileDown(node), describe));
            } else if (node.diskFull() || node.diskLow()) {
                found.add(
                        Kind.LOW_DISK
                                .at(
                                        object,
                                        "The disk of node "
                                                + node.id()
                                                + (node.diskFull()
                                                        ? " is full, and the node takes no records."
                                                        : " is nearly full."))
                                .criticalIf(node.diskFull())
                                .advise(
                                        "Shorten a retention, delete streams, or enlarge the disk.",
                                        describe));
            }
            found.addAll(HealingFindings.of(status, node));
            found.addAll(LossFindings.of(status, node));
            String failed = node.details().properties().getOrDefault("failedCompactions", "");
            if (failed.matches("[0-9]{1,9}")) {
                found.add(failedCompaction(node, Integer.parseInt(failed)));
            }
        }
        if (status.controllerLeader().isEmpty()) {
            found.add(
                    Kind.LOST_REPLICAS
                            .at(
                                    Finding.CLUSTER,
                                    "The cluster controller has no leader, so neither objects nor leaders can change.")
                            .criticalIf(true)
                            .advise(
                                    "Start or reconnect a majority of the nodes "
                                            + String.join(", ", status.controllerVoters())
                                            + ".",
                                    STATUS));
        }
        found.addAll(ListenerFindings.of(status.nodes()));
        addReplicas(found, status.groups());
        return found;
    }

    private static Finding failedCompaction(ClusterStatus.Node node, int partitions) {
        return Kind.FAILED_COMPACTION
                .at(
                        "Node/" + node.id(),
                        "Key compaction fails for "
                                + Plural.of(partitions, "partition")
                                + " on node "
                                + node.id()
                                + ", so replaced records and tombstones stay.")
                .advise(
                        "The node's log names the partitions and the cause, such as a full disk or a damaged batch.",
                        "")
                .withCount(partitions);
    }

    /** One lost node concerns nearly every stream, so all streams share a finding. */
    private static void addReplicas(List<Finding> found, ClusterStatus.Groups logs) {
        int stopped = Math.max(logs.unavailable(), logs.leaderless());
        if (stopped > 0) {
            found.add(replicas(logs, true, "No leader can write to ", stopped));
        } else if (logs.underReplicated() > 0) {
            found.add(
                    replicas(
                            logs,
                            false,
                            "Replicas are missing or behind in ",
                            logs.underReplicated()));
        }
    }

    private static Finding replicas(
            ClusterStatus.Groups logs, boolean stopped, String trouble, int count) {
        List<String> streams =
                logs.troubles().stream()
                        .filter(one -> !stopped || !one.state().equals("under-replicated"))
                        .map(ClusterStatus.Trouble::group)
                        .map(log -> log.substring(log.indexOf(' ') + 1, log.lastIndexOf('/')))
                        .distinct()
                        .sorted(Comparator.comparing(name -> name.startsWith("_")))
                        .limit(3)
                        .toList();
        String examples =
                streams.isEmpty() ? "" : ", such as those of " + String.join(", ", streams);
        return Kind.LOST_REPLICAS
                .at(
                        streams.size() == 1 ? "Stream/" + streams.getFirst() : Finding.CLUSTER,
                        trouble
                                + Figures.count(count)
                                + " of "
                                + Plural.of(logs.total(), "log")
                                + examples
                                + ".")
                .criticalIf(stopped)
                .advise(
                        "Start the missing nodes; their replicas then catch up. If all nodes run, their logs name the cause.",
                        STATUS)
                .withCount(count);
    }

    static List<Finding> ofWarnings(List<NodeWarnings> nodes) {
        List<Finding> found = new ArrayList<>(IssuerFindings.of(nodes));
        for (NodeWarnings node : nodes) {
            String object = "Node/" + node.node();
            if (!node.silence().isEmpty()) {
                found.add(
                        Finding.unchecked(
                                object, "The certificates of node " + node.node(), node.silence()));
            }
            for (NodeWarnings.Warning warning : node.warnings()) {
                switch (warning.cause()) {
                    case CERTIFICATE ->
                            found.add(
                                    Kind.EXPIRING_CERTIFICATE
                                            .at(
                                                    object,
                                                    "Node " + node.node() + ", " + warning.text())
                                            .advise("Replace the node's certificate files.", ""));
                    case WRONG_CLOCK -> found.add(risk(Kind.WRONG_CLOCK, object, warning));
                    case FEW_NODES -> found.add(risk(Kind.FEW_NODES, Finding.CLUSTER, warning));
                    case ONE_REPLICA -> found.add(risk(Kind.ONE_REPLICA, Finding.CLUSTER, warning));
                    case WEAK_SYNC -> found.add(risk(Kind.WEAK_SYNC, object, warning));
                    case ADMIN_TOKEN_FILE ->
                            found.add(risk(Kind.ADMIN_TOKEN_FILE, object, warning));
                    case OTHER,
                            AUDIT_UNWRITTEN,
                            ISSUER_WITHOUT_KEYS,
                            ISSUER_WITH_OLD_KEYS,
                            OPEN_ISSUER -> {}
                }
            }
        }
        // Every node reports the risks of the whole cluster.
        return found.stream().distinct().toList();
    }

    private static Finding risk(Kind kind, String object, NodeWarnings.Warning warning) {
        return kind.at(object, warning.text()).advise(warning.advice(), "");
    }

    static List<Finding> of(TransactionList list) {
        List<Finding> found = new ArrayList<>();
        if (!list.unanswered().isEmpty()) {
            found.add(
                    Finding.unchecked(
                            Finding.CLUSTER, "Some transactions", list.unanswered().getFirst()));
        }
        for (TransactionInfo one : list.transactions()) {
            if (one.age().compareTo(OLD_TRANSACTION) >= 0) {
                Finding old =
                        Kind.OLD_TRANSACTION.at(
                                "Transaction/" + one.id(),
                                "Transaction "
                                        + one.id()
                                        + " has been unfinished for "
                                        + Figures.age(one.age().toMillis())
                                        + ", and readers wait for it.");
                found.add(
                        one.state() == TransactionInfo.Phase.OPEN
                                ? old.advise(abortAdvice(one), "hadron tx abort " + one.id())
                                : old.advise("It ends when its partitions have leaders.", STATUS));
            }
        }
        return found;
    }

    private static String abortAdvice(TransactionInfo open) {
        return open.client().startsWith("kafka:")
                ? "Abort it only if its producer is gone for good. Flink commits at its next checkpoint or after a restore, and would lose these records."
                : "Abort it if its client hangs.";
    }
}
