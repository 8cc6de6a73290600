package io.hadron.operations.cluster;

import io.hadron.client.HadronException;
import io.hadron.client.admin.ClusterStatus;
import io.hadron.client.admin.NodeGroup;
import io.hadron.client.admin.NodeRole;
import io.hadron.client.admin.Recovery;
import io.hadron.core.text.Plural;
import io.hadron.operations.Call;
import io.hadron.operations.FailureKind;
import io.hadron.operations.OperationFailure;
import io.hadron.operations.Report;
import io.hadron.operations.cluster.RecoveryRow.State;
import io.hadron.proto.TransactionIds;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.IntConsumer;
import java.util.stream.Stream;

/** Restores many partitions from the copies on one node. A failure does not stop the others. */
public final class Recoveries {

    private final Call call;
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
    public Recoveries(Call call, String leader, Set<Partition> named) {
        this.call = call;
        this.leader = leader;
        Nodes.find(call, leader);
        Map<Partition, List<String>> lost = new LinkedHashMap<>();
        for (NodeGroup group :
                call.admin().nodeGroups(leader, NodeRole.SURVIVOR, Integer.MAX_VALUE)) {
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
        for (ClusterStatus.Trouble trouble : call.admin().status().groups().troubles()) {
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
    public Recoveries within(Recoveries announced) {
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

    public boolean isEmpty() {
        return wanted.isEmpty();
    }

    public int size() {
        return wanted.size();
    }

    /** Describes the possible loss. */
    public String loss() {
        return "lost with each: records that node "
                + leader
                + " does not have, even if they were acknowledged; acks and positions of"
                + " consumer groups return to its state; stages of pipelines may run twice"
                + "; pipelines stay paused until hadron pipeline resume"
                + (wanted.keySet().stream()
                                .anyMatch(partition ->
                                        partition.stream().equals(TransactionIds.STREAM))
                        ? "; recent transactions may remain in part"
                        : "");
    }

    /** Returns the partitions, each with its expected result. */
    public List<RecoveryRow> foretold() {
        List<RecoveryRow> rows = new ArrayList<>();
        wanted.forEach((partition, problem) ->
                rows.add(
                        row(
                                partition,
                                problem.isEmpty() ? State.RECOVERABLE : State.REFUSED,
                                problem)));
        rows.addAll(left());
        return rows;
    }

    private List<RecoveryRow> left() {
        List<RecoveryRow> rows = new ArrayList<>();
        left.forEach((partition, problem) -> rows.add(row(partition, State.UNDECIDED, problem)));
        return rows;
    }

    private RecoveryRow row(Partition partition, State state, String problem) {
        return new RecoveryRow(partition.toString(), leader, state, null, problem, List.of());
    }

    /** Answers a caller who has not accepted the loss. Changes nothing. */
    public Report<List<RecoveryRow>> foretell() {
        List<RecoveryRow> rows = foretold();
        if (wanted.isEmpty()) {
            return nothing(rows);
        }
        return Report.of(rows)
                .withFailure(
                        new OperationFailure(
                                FailureKind.CONFLICT,
                                "nothing was done; " + loss(),
                                "Start the other nodes again, or give up their records with --accept-loss."));
    }

    private Report<List<RecoveryRow>> nothing(List<RecoveryRow> rows) {
        return Report.of(rows, List.of("no partition needs a recovery from node " + leader))
                .withShortfallIf(!left.isEmpty(), FailureKind.FAILED);
    }

    /**
     * Restores the partitions one after the other, and returns the result of each.
     *
     * @param progress receives the number of finished partitions
     */
    public Report<List<RecoveryRow>> run(String reason, IntConsumer progress) {
        List<RecoveryRow> rows = new ArrayList<>();
        int recovered = 0;
        for (Map.Entry<Partition, String> each : wanted.entrySet()) {
            RecoveryRow row =
                    each.getValue().isEmpty()
                            ? recover(each.getKey(), reason)
                            : row(each.getKey(), State.FAILED, each.getValue());
            recovered += row.state() == State.RECOVERED ? 1 : 0;
            rows.add(row);
            progress.accept(rows.size());
        }
        rows.addAll(left());
        if (wanted.isEmpty()) {
            return nothing(rows);
        }
        return Report.of(rows, notes(rows, recovered))
                .withShortfallIf(recovered < rows.size(), FailureKind.FAILED);
    }

    /** Names each kind of loss once. The rows have them by partition. */
    private static List<String> notes(List<RecoveryRow> rows, int recovered) {
        Stream<String> losses =
                rows.stream()
                        .flatMap(row ->
                                row.lost().stream()
                                        .map(loss -> loss.replace(row.partition() + ": ", "")))
                        .map(loss -> "warning: " + loss)
                        .distinct();
        return Stream.concat(
                        losses,
                        Stream.of(
                                recovered
                                        + " of "
                                        + Plural.of(rows.size(), "partition")
                                        + " "
                                        + (recovered == 1 ? "is" : "are")
                                        + " recovered"))
                .toList();
    }

    private RecoveryRow recover(Partition partition, String reason) {
        try {
            Recovery recovery =
                    call.admin()
                            .recover(partition.stream(), partition.index(), leader, true, reason);
            return new RecoveryRow(
                    partition.toString(),
                    leader,
                    State.RECOVERED,
                    recovery.term(),
                    "",
                    recovery.lost());
        } catch (HadronException e) {
            return row(partition, State.FAILED, String.valueOf(e.getMessage()));
        }
    }
}
