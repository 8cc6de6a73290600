package io.hadron.server.node;

import io.hadron.core.model.NodeId;
import io.hadron.core.replication.ReplicaSet;
import io.hadron.core.replication.ReplicaState;
import io.hadron.core.replication.ReplicationEffect;
import io.hadron.core.replication.ReplicationInput;
import io.hadron.core.replication.ReplicationMachine;
import io.hadron.raft.controller.MetadataRehearsal;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Map;
import java.util.TreeMap;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Simulates changes of leaders in memory after the start of the node, so that all classes are
 * loaded before the first real change. Partitions accept no writes during a change, and a node that
 * has just started soon gets leaders. Three replicas of an artificial group take turns as leader;
 * the cluster controller's state is exercised, too.
 */
final class Rehearsal {
    private static final Logger LOG = LoggerFactory.getLogger(Rehearsal.class);
    private static final int ROUNDS = 8;
    private static final int RECORDS = 5;
    private static final int BATCH_BYTES = 100;
    private static final NodeId[] NODES = {new NodeId(1), new NodeId(2), new NodeId(3)};
    private static final ReplicaSet ALL = ReplicaSet.of(NODES);

    private record Move(NodeId node, ReplicationInput input) {}

    private final Map<NodeId, ReplicationMachine> machines = new TreeMap<>();
    private final Deque<Move> due = new ArrayDeque<>();
    private long establishedTerm;
    private int served;

    private Rehearsal() {
        for (NodeId node : NODES) {
            machines.put(node, new ReplicationMachine(node, ReplicaState.NEW));
        }
    }

    /** Begins in the background. */
    static void begin() {
        Thread.ofPlatform().name("rehearsal").daemon(true).start(Rehearsal::play);
    }

    private static void play() {
        long start = System.nanoTime();
        try {
            int terms = MetadataRehearsal.play(ROUNDS);
            int served = lead(ROUNDS);
            LOG.debug(
                    "rehearsed {} terms of the controller and {} of a group in {} ms",
                    terms,
                    served,
                    (System.nanoTime() - start) / 1_000_000);
        } catch (RuntimeException e) {
            LOG.warn(
                    "simulating changes of leaders failed: the first real changes will take longer",
                    e);
        }
    }

    /**
     * Returns the number of terms in which the leader served and all its records were committed.
     */
    static int lead(int rounds) {
        Rehearsal group = new Rehearsal();
        for (int term = 1; term <= rounds; term++) {
            group.lead(NODES[term % NODES.length], term);
        }
        return group.served;
    }

    private void lead(NodeId leader, long term) {
        for (NodeId node : NODES) {
            due.add(
                    new Move(
                            node,
                            new ReplicationInput.Designated(
                                    term, leader, ALL, establishedTerm, ALL, ReplicaSet.NONE)));
        }
        settle();
        ReplicationMachine machine = machine(leader);
        if (machine.isServing()) {
            due.add(new Move(leader, new ReplicationInput.Propose(RECORDS)));
            settle();
            boolean whole = machine.committedEnd() == machine.endOffset();
            served += whole ? 1 : 0;
        }
    }

    private ReplicationMachine machine(NodeId node) {
        ReplicationMachine machine = machines.get(node);
        if (machine == null) {
            throw new IllegalStateException("node " + node + " is not in the group");
        }
        return machine;
    }

    /** Runs until no message is left. */
    private void settle() {
        while (!due.isEmpty()) {
            while (!due.isEmpty()) {
                run(due.remove());
            }
            for (NodeId node : NODES) {
                run(new Move(node, new ReplicationInput.Replicate()));
            }
        }
    }

    private void run(Move step) {
        for (ReplicationEffect effect : machine(step.node()).step(step.input())) {
            perform(step.node(), effect);
        }
    }

    private void perform(NodeId node, ReplicationEffect effect) {
        switch (effect) {
            case ReplicationEffect.PersistFence fence ->
                    due.add(new Move(node, new ReplicationInput.FencePersisted(fence.term())));
            case ReplicationEffect.Send send ->
                    due.add(
                            new Move(
                                    send.to(),
                                    new ReplicationInput.Received(node, send.message())));
            case ReplicationEffect.ReadEntries read ->
                    due.add(
                            new Move(
                                    node,
                                    new ReplicationInput.EntriesRead(
                                            read.to(),
                                            read.term(),
                                            read.from(),
                                            read.limit(),
                                            BATCH_BYTES)));
            case ReplicationEffect.SendEntries send ->
                    due.add(
                            new Move(
                                    send.to(), new ReplicationInput.Received(node, send.header())));
            case ReplicationEffect.AppendTermStart start -> durable(node, start.offset() + 1);
            case ReplicationEffect.Append append ->
                    durable(node, append.baseOffset() + append.count());
            case ReplicationEffect.AppendEntries append -> durable(node, append.end());
            case ReplicationEffect.EstablishTerm report -> {
                establishedTerm = report.term();
                due.add(new Move(node, new ReplicationInput.EstablishedAccepted(report.term())));
            }
            case ReplicationEffect.ReadState _,
                    ReplicationEffect.SendState _,
                    ReplicationEffect.InstallState _,
                    ReplicationEffect.Truncate _,
                    ReplicationEffect.MarkTerm _,
                    ReplicationEffect.TrimTo _,
                    ReplicationEffect.RequestNewTerm _,
                    ReplicationEffect.StartServing _,
                    ReplicationEffect.CommitAdvanced _,
                    ReplicationEffect.AllAdvanced _,
                    ReplicationEffect.LearnerCaughtUp _,
                    ReplicationEffect.ReplicaDamaged _,
                    ReplicationEffect.StopServing _ -> {}
        }
    }

    private void durable(NodeId node, long end) {
        due.add(new Move(node, new ReplicationInput.Persisted(end)));
    }
}
