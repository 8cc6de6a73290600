package io.hadron.cli.cluster;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.hadron.cli.cluster.RecoverCommand.Partition;
import io.hadron.cli.output.Column;
import io.hadron.cli.output.Progress;
import io.hadron.cli.output.Table;
import io.hadron.cli.session.ExitCode;
import io.hadron.cli.session.Reminder;
import io.hadron.cli.session.Session;
import io.hadron.client.HadronException;
import io.hadron.client.admin.ClusterStatus;
import io.hadron.client.admin.NodeGroup;
import io.hadron.client.admin.NodeRole;
import io.hadron.client.admin.Recovery;
import io.hadron.operations.FailureKind;
import io.hadron.operations.Json;
import io.hadron.operations.OperationFailure;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Restores many partitions from the copies on one node. A failure does not stop the others. */
final class Recoveries {
    static final Table TABLE =
            new Table(
                    Column.text("PARTITION", "partition"),
                    Column.text("STATE", "state"),
                    Column.text("TERM", "term"),
                    Column.text("PROBLEM", "problem"));

    private final Session session;
    private final String leader;

    /**
     * The partitions to restore, each with the reason why it cannot be restored; empty = it can.
     */
    private final Map<Partition, String> wanted = new LinkedHashMap<>();

    /**
     * Partitions without a majority that the user did not name and that need a decision, with the
     * reason.
     */
    private final Map<Partition, String> left = new LinkedHashMap<>();

    /**
     * Finds the partitions to restore.
     *
     * @param named partitions named by the user; empty = all that have lost their majority
     */
    Recoveries(Session session, String leader, Set<Partition> named) {
        this.session = session;
        this.leader = leader;
        Map<Partition, List<String>> lost = new LinkedHashMap<>();
        for (NodeGroup group :
                session.admin().nodeGroups(leader, NodeRole.SURVIVOR, Integer.MAX_VALUE)) {
            lost.put(new Partition(group.stream(), group.partition()), group.others());
        }
        for (Partition partition : named) {
            wanted.put(
                    partition,
                    lost.containsKey(partition)
                            ? ""
                            : "it has a majority, or node "
                                    + leader
                                    + " may lack some of its records: recover this partition alone");
        }
        if (named.isEmpty()) {
            lost.forEach((partition, others) -> {
                if (others.isEmpty()) {
                    wanted.put(partition, "");
                } else {
                    left.put(partition, choice(partition, others));
                }
            });
            addUnavailable(lost.keySet());
        }
    }

    /**
     * Adds the node's other partitions without a majority, so that the user does not think that all
     * is well.
     */
    private void addUnavailable(Set<Partition> known) {
        for (ClusterStatus.Trouble trouble : session.admin().status().groups().troubles()) {
            String name = trouble.group().substring(trouble.group().indexOf(' ') + 1);
            int slash = name.lastIndexOf('/');
            Partition partition =
                    new Partition(
                            name.substring(0, slash), Integer.parseInt(name.substring(slash + 1)));
            if (trouble.state().equals("unavailable")
                    && trouble.replicas().contains(leader)
                    && !known.contains(partition)) {
                left.putIfAbsent(
                        partition,
                        "node "
                                + leader
                                + " may lack some of its records: wait for the other nodes, or"
                                + " recover the partition by its name");
            }
        }
    }

    /**
     * Keeps only the partitions of the list that the user has seen: more may have been lost since.
     */
    Recoveries within(Recoveries announced) {
        wanted.keySet().retainAll(announced.wanted.keySet());
        return this;
    }

    private static String choice(Partition partition, List<String> others) {
        return "node "
                + String.join(", ", others)
                + " has a copy too: name "
                + partition
                + " without --accept-loss to compare the copies, then with it";
    }

    boolean isEmpty() {
        return wanted.isEmpty();
    }

    int size() {
        return wanted.size();
    }

    /** Returns a table of the partitions, with the possible loss. */
    String text() {
        return TABLE.render(foretold()) + loss();
    }

    private String loss() {
        return "lost with each: records that node "
                + leader
                + " does not have, even if they were acknowledged; acks and positions of"
                + " consumer groups return to its state; stages of pipelines may run twice"
                + (wanted.keySet().stream()
                                .anyMatch(partition -> partition.stream().startsWith("_hadron/"))
                        ? "; recent transactions may remain in part"
                        : "");
    }

    private List<ObjectNode> foretold() {
        List<ObjectNode> rows = new ArrayList<>();
        wanted.forEach((partition, problem) ->
                rows.add(row(partition, problem.isEmpty() ? "recoverable" : "refused", problem)));
        rows.addAll(left());
        return rows;
    }

    private List<ObjectNode> left() {
        List<ObjectNode> rows = new ArrayList<>();
        left.forEach((partition, problem) -> rows.add(row(partition, "undecided", problem)));
        return rows;
    }

    private ObjectNode row(Partition partition, String state, String problem) {
        ObjectNode row =
                Json.object()
                        .put("partition", partition.toString())
                        .put("leader", leader)
                        .put("state", state)
                        .putNull("term")
                        .put("problem", problem);
        row.putArray("lost");
        return row;
    }

    /** Shows what would be restored, without changing anything. */
    int foretell() {
        List<ObjectNode> rows = foretold();
        session.output().rows(rows, TABLE);
        session.output().flush();
        if (wanted.isEmpty()) {
            return nothing();
        }
        throw new OperationFailure(
                FailureKind.CONFLICT,
                "nothing was done; " + loss(),
                "Start the other nodes again, or give up their records with --accept-loss.");
    }

    private int nothing() {
        session.say("no partition needs a recovery from node " + leader);
        return left.isEmpty() ? ExitCode.OK : ExitCode.FAILED;
    }

    /** Restores the partitions one after the other, and prints the result of each. */
    int run(String reason) {
        List<ObjectNode> rows = new ArrayList<>();
        int recovered = 0;
        Reminder reminder = new Reminder(session);
        try (Progress progress =
                new Progress(
                        session.env().err(),
                        session.env().terminals().err(),
                        "recovering",
                        wanted.size())) {
            for (Map.Entry<Partition, String> each : wanted.entrySet()) {
                ObjectNode row =
                        each.getValue().isEmpty()
                                ? recover(each.getKey(), reason)
                                : row(each.getKey(), "failed", each.getValue());
                recovered += row.path("state").asText().equals("recovered") ? 1 : 0;
                rows.add(row);
                progress.at(rows.size(), "partitions");
                reminder.waitingWithoutBar("Recovering: " + rows.size() + " partitions done");
            }
        }
        rows.addAll(left());
        session.output().rows(rows, TABLE);
        if (wanted.isEmpty()) {
            return nothing();
        }
        session.say(recovered + " of " + rows.size() + " partitions are recovered");
        return recovered == rows.size() ? ExitCode.OK : ExitCode.FAILED;
    }

    private ObjectNode recover(Partition partition, String reason) {
        try {
            Recovery recovery =
                    session.admin()
                            .recover(partition.stream(), partition.index(), leader, true, reason);
            ObjectNode row = row(partition, "recovered", "").put("term", recovery.term());
            ClusterJson.texts(row.putArray("lost"), recovery.lost());
            return row;
        } catch (HadronException e) {
            return row(partition, "failed", String.valueOf(e.getMessage()));
        }
    }
}
