package io.hadron.raft.controller;

import io.hadron.core.cluster.MetadataCommand;
import io.hadron.core.cluster.MetadataCommand.ApplyChangeSet;
import io.hadron.core.cluster.MetadataCommand.GroupTerm;
import io.hadron.core.cluster.MetadataCommand.LostNode;
import io.hadron.core.cluster.MetadataCommand.NewLeader;
import io.hadron.core.cluster.MetadataCommand.NodeReachable;
import io.hadron.core.cluster.MetadataCommand.NodeStarted;
import io.hadron.core.cluster.MetadataCommand.NodesLost;
import io.hadron.core.cluster.MetadataCommand.ReportEstablished;
import io.hadron.core.cluster.MetadataCommand.StartTerms;
import io.hadron.core.cluster.MetadataCommand.TermChange;
import io.hadron.core.cluster.MetadataOutcome;
import io.hadron.core.cluster.document.ChangeSet;
import io.hadron.core.cluster.document.DesiredObject;
import io.hadron.core.cluster.document.Origin;
import io.hadron.core.cluster.machine.MetadataMachine;
import io.hadron.core.cluster.state.MetadataState;
import io.hadron.core.cluster.state.Transition;
import io.hadron.core.model.ControlGroup;
import io.hadron.core.model.GroupSpec;
import io.hadron.core.model.Labels;
import io.hadron.core.model.NodeId;
import io.hadron.core.model.NodeProfile;
import io.hadron.core.model.ObjectName;
import io.hadron.core.model.QualifiedName;
import io.hadron.core.model.StreamSpec;
import io.hadron.raft.codec.CommandCodec;
import io.hadron.raft.codec.EntryCodec;
import io.hadron.raft.codec.OutcomeCodec;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.UUID;

/**
 * Runs changes of leaders on an invented state, which is then thrown away. A new process thus loads
 * and warms up the code of the cluster controller before partitions wait for it.
 */
public final class MetadataRehearsal {
    private static final UUID CLUSTER = new UUID(1, 1);
    private static final List<NodeId> NODES = List.of(new NodeId(1), new NodeId(2), new NodeId(3));

    private MetadataState state = MetadataState.genesis();

    private MetadataRehearsal() {}

    /**
     * Runs the rehearsal.
     *
     * @param rounds in each round, every control group gets three leaders in turn
     * @return the number of established terms
     */
    public static int play(int rounds) {
        return new MetadataRehearsal().all(rounds);
    }

    private int all(int rounds) {
        for (NodeId node : NODES) {
            UUID store = new UUID(2, node.value());
            run(new NodeStarted(CLUSTER, node, NodeProfile.of("localhost:1"), store, 1, 1, 0));
        }
        DesiredObject stream =
                new DesiredObject(
                        QualifiedName.parse("default/rehearsal"),
                        Labels.NONE,
                        StreamSpec.standard().withPartitions(2).withReplicas(3),
                        Origin.NONE);
        DesiredObject readers =
                new DesiredObject(
                        QualifiedName.parse("default/readers"),
                        Labels.NONE,
                        GroupSpec.of(new ObjectName("rehearsal")),
                        Origin.NONE);
        ChangeSet both =
                ChangeSet.apply("rehearsal", List.of(stream, readers), ChangeSet.Options.NONE);
        run(ApplyChangeSet.of(both, 0));
        int established = establish();
        for (int round = 0; round < rounds; round++) {
            for (NodeId next : NODES) {
                run(
                        new StartTerms(
                                groups().stream().map(g -> TermChange.leader(g, next)).toList()));
                established += establish();
            }
            NodeId lost = NODES.getLast();
            run(
                    new NodesLost(
                            List.of(new LostNode(lost, 1)),
                            groups().stream()
                                    .map(g -> new NewLeader(g.id(), g.term(), NODES.getFirst()))
                                    .toList()));
            established += establish();
            run(new NodeReachable(lost, 1));
        }
        return established;
    }

    private List<ControlGroup> groups() {
        return List.copyOf(state.controlGroups());
    }

    private int establish() {
        int accepted = 0;
        for (NodeId leader : NODES) {
            List<GroupTerm> due =
                    groups().stream()
                            .filter(group -> group.leader().equals(leader))
                            .filter(group -> !group.isEstablished())
                            .map(group -> new GroupTerm(group.id(), group.term()))
                            .toList();
            if (!due.isEmpty()
                    && run(new ReportEstablished(leader, due))
                            instanceof MetadataOutcome.EstablishedReported reported) {
                accepted += reported.accepted().size();
            }
        }
        return accepted;
    }

    /**
     * Encodes and decodes the command, the changed entries and the outcome, as the log and the
     * store do.
     */
    private MetadataOutcome run(MetadataCommand command) {
        MetadataCommand read = CommandCodec.decode(ByteBuffer.wrap(CommandCodec.encode(command)));
        Transition transition = MetadataMachine.apply(state, state.version() + 1, read);
        state = transition.state();
        transition
                .changes()
                .forEach((key, entry) -> {
                    byte[] _ = EntryCodec.key(key);
                    var _ = entry.map(EntryCodec::encode);
                });
        return OutcomeCodec.decode(ByteBuffer.wrap(OutcomeCodec.encode(transition.outcome())));
    }
}
