package io.hadron.simulation.controller;

import io.hadron.core.cluster.MetadataCommand;
import io.hadron.core.cluster.MetadataCommand.GroupTerm;
import io.hadron.core.cluster.MetadataCommand.LearnerChange;
import io.hadron.core.cluster.MetadataCommand.LostNode;
import io.hadron.core.cluster.MetadataCommand.NewLeader;
import io.hadron.core.cluster.MetadataCommand.TermChange;
import io.hadron.core.cluster.MetadataEvent;
import io.hadron.core.cluster.MetadataOutcome;
import io.hadron.core.cluster.MetadataView;
import io.hadron.core.cluster.machine.MetadataMachine;
import io.hadron.core.cluster.quorum.GroupPair;
import io.hadron.core.cluster.state.MetadataState;
import io.hadron.core.cluster.state.Transition;
import io.hadron.core.model.ControlGroup;
import io.hadron.core.model.ControlGroupId;
import io.hadron.core.model.ControlGroupKind;
import io.hadron.core.model.Dedupe;
import io.hadron.core.model.FeatureLevel;
import io.hadron.core.model.NodeId;
import io.hadron.core.model.NodeInfo;
import io.hadron.core.model.OffsetKind;
import io.hadron.core.model.SchemaObject.StreamInfo;
import io.hadron.core.replication.ReplicaSet;
import io.hadron.simulation.controller.ControllerView.NodeSession;
import io.hadron.simulation.controller.GroupView.Members;
import io.hadron.simulation.sabotage.GroupIds;
import io.hadron.simulation.world.Trace;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * The state of the cluster controller: the real state machine, with the history of all its states.
 * {@link ControllerPort} adds the network.
 */
public final class SimController {

    private record Term(long group, long term) {}

    /** One decision: the resulting state, and the events for the nodes. */
    private record Decision(MetadataState state, List<MetadataEvent> events) {}

    private final Load load;
    private final @Nullable OffsetKind offsets;
    private final GroupIds ids;
    private final Duration dormantAfter;
    private final @Nullable TransactionSetup transactions;
    private final @Nullable TableSetup table;
    private final @Nullable PipelineSetup pipeline;
    private final @Nullable CompactedSetup compacted;
    private final @Nullable KafkaSetup kafka;
    private final @Nullable RunPlan plan;
    private final List<SimGroup> consumerGroups;
    private final List<Decision> decisions = new ArrayList<>();
    private final Map<Term, ControlGroup> terms = new HashMap<>();
    private final Set<Term> everEstablished = new HashSet<>();
    private Runnable watcher = () -> {};
    private ControllerView view;
    private MetadataState state;
    private int registered;

    /** Creates the initial nodes and groups; see {@link Founding}. */
    public SimController(
            int nodes,
            int replicas,
            Load load,
            Dedupe.IdKind idKind,
            @Nullable RunPlan plan,
            boolean dense) {
        // The model of workflows has the rules of their first level. The shop raises the level.
        int level =
                plan instanceof WorkflowPlan
                                && load != Load.DISASTERS
                                && load != Load.LOOPS
                                && !dense
                        ? FeatureLevel.WORKFLOWS
                        : FeatureLevel.NEWEST;
        this.load = load;
        this.offsets = dense ? OffsetKind.DENSE : null;
        var founding = new Founding(nodes, level, offsets);
        this.plan = plan;
        boolean rests =
                load == Load.DORMANT
                        || (plan instanceof TierPlan tier && tier.has(TierPlan.Feature.DORMANCY));
        this.dormantAfter = Duration.ofMillis(rests ? 250 : 0);
        switch (plan) {
            case null -> founding.addPlain(replicas, load == Load.BULK);
            case SchedulePlan _ -> founding.addScheduleStream(replicas);
            case TierPlan tier -> founding.addTiered(replicas, tier);
            case MirrorPlan mirror -> founding.addMirrors(replicas, mirror);
            case WorkflowPlan workflow -> founding.addWorkflowStreams(replicas, workflow);
        }
        this.transactions = load.hasMovers() ? founding.addTransactions(replicas) : null;
        this.table = load == Load.OUT_TABLE ? founding.addTable(replicas, idKind) : null;
        this.pipeline = load == Load.PIPELINES ? founding.addPipelineInput(replicas) : null;
        this.compacted = load.hasCompaction() ? founding.addCompacted(replicas) : null;
        this.kafka = load.hasKafka() ? founding.addKafka(replicas) : null;
        this.state = founding.state();
        this.ids = plan == null ? founding.ids() : GroupIds.NONE;
        this.consumerGroups = plan == null ? founding.consumerGroups(load == Load.BULK) : List.of();
        this.registered = nodes;
        this.view = changed(List.of());
    }

    public Load load() {
        return load;
    }

    /** The kind of offsets in the documents of all streams; null = spaced. */
    public @Nullable OffsetKind offsets() {
        return offsets;
    }

    /** Applies a command directly, without the network. */
    public MetadataOutcome apply(MetadataCommand command) {
        Transition transition = MetadataMachine.apply(state, state.version() + 1, command);
        state = transition.state();
        Trace.print(state.version(), "controller", () -> command + " -> " + transition.outcome());
        if (!transition.changes().isEmpty()) {
            view = changed(transition.events());
            watcher.run();
        }
        if (transition.outcome() instanceof MetadataOutcome.EstablishedReported report
                && command instanceof MetadataCommand.ReportEstablished asked) {
            for (GroupTerm term : asked.groups()) {
                if (report.accepted().contains(term.group())) {
                    everEstablished.add(new Term(term.group().value(), term.term()));
                }
            }
        }
        return transition.outcome();
    }

    /** Sets an action that follows each change of the state. */
    public void watch(Runnable action) {
        watcher = action;
    }

    private ControllerView changed(List<MetadataEvent> events) {
        decisions.add(new Decision(state, events));
        var groups = new TreeMap<Long, GroupView>();
        for (ControlGroup group : state.controlGroups()) {
            groups.put(group.id().value(), view(group));
            terms.put(new Term(group.id().value(), group.term()), group);
        }
        var sessions = new TreeMap<NodeId, NodeSession>();
        state.nodes()
                .forEach(node ->
                        sessions.put(
                                node.id(), new NodeSession(node.session(), node.incarnation())));
        return new ControllerView(groups, sessions);
    }

    private static GroupView view(ControlGroup group) {
        return new GroupView(
                group.term(),
                group.leader(),
                new Members(new ReplicaSet(group.replicas()), new ReplicaSet(group.learners())),
                group.caughtUp(),
                group.establishedTerm(),
                new ReplicaSet(group.establishedReplicas()),
                group.leaving());
    }

    private ControlGroup now(long group) {
        return Objects.requireNonNull(state.controlGroup(new ControlGroupId(group)));
    }

    public GroupView group(long group) {
        return latest().group(group);
    }

    /** Whether the control group has left the metadata with its stream. */
    public boolean isDeleted(long group) {
        return !view.groups().containsKey(group);
    }

    public ControllerView latest() {
        return view;
    }

    /** The index of the latest decision. */
    public int index() {
        return decisions.size() - 1;
    }

    /** The state after a decision. */
    public MetadataView state(int index) {
        return decisions.get(index).state;
    }

    /** The events of a decision. */
    public List<MetadataEvent> events(int index) {
        return decisions.get(index).events;
    }

    /**
     * The last state of a control group in a term, or null if the term never existed.
     *
     * @param term Long.MAX_VALUE = the current term
     */
    public @Nullable ControlGroup inTerm(long group, long term) {
        return term == Long.MAX_VALUE ? now(group) : terms.get(new Term(group, term));
    }

    /** The idle time after which a partition becomes dormant; zero = never. */
    public Duration dormantAfter() {
        return dormantAfter;
    }

    /** The ids of the control groups. */
    public GroupIds ids() {
        return ids;
    }

    public List<Long> groups() {
        if (plan != null) {
            return List.copyOf(view.groups().keySet());
        }
        List<Long> all = new ArrayList<>(List.of(ids.stream(), ids.letters(), ids.consumers()));
        if (transactions != null) {
            all.addAll(
                    List.of(
                            transactions.ledger(),
                            transactions.ledgerConsumers(),
                            transactions.controller()));
        }
        if (compacted != null) {
            all.addAll(
                    List.of(compacted.partition(), compacted.consumers(), compacted.controller()));
        }
        if (kafka != null) {
            all.addAll(compacted == null ? kafka.groups() : kafka.partitions());
        }
        if (table != null) {
            all.addAll(List.of(table.partition(), table.consumers()));
        }
        if (pipeline != null) {
            all.addAll(List.of(pipeline.input(), pipeline.consumers(), pipeline.controller()));
        }
        return all;
    }

    /** Null in a run with the plain load. */
    public @Nullable RunPlan plan() {
        return plan;
    }

    /** Whether the control group is a partition of a compacted stream. */
    public boolean isCompacted(long group) {
        ControlGroup found = now(group);
        return found.kind() == ControlGroupKind.SPC
                && Objects.requireNonNull(state.stream(found.stream()))
                        .spec()
                        .retention()
                        .compact();
    }

    /** Returns each partition with its consumer controller, if it has one. */
    public List<List<Long>> pairs() {
        return state.controlGroups().stream()
                .map(group -> Objects.requireNonNull(GroupPair.of(state, group.id())))
                .map(pair -> pair.groups().stream().map(group -> group.id().value()).toList())
                .distinct()
                .toList();
    }

    /** Null in a run without a pipeline. */
    public @Nullable PipelineSetup pipeline() {
        return pipeline;
    }

    /** Null in a run without an OutTable stream. */
    public @Nullable TableSetup table() {
        return table;
    }

    /** The compacted stream, or null if the run has none. */
    public @Nullable CompactedSetup compacted() {
        return compacted;
    }

    /** Null in a run without Kafka's transactions. */
    public @Nullable KafkaSetup kafka() {
        return kafka;
    }

    /** Null in a run without transactions. */
    public @Nullable TransactionSetup transactions() {
        return transactions;
    }

    /** The consumer groups of the stream. */
    public List<SimGroup> consumerGroups() {
        return consumerGroups;
    }

    /** The current state. */
    public MetadataView state() {
        return state;
    }

    /** Whether the controller considers the node reachable. */
    public boolean isUp(NodeId node) {
        NodeInfo info = state.node(node);
        return info != null && info.isUp();
    }

    /** Whether the term was ever established. */
    public boolean wasEstablished(long group, long term) {
        return everEstablished.contains(new Term(group, term));
    }

    /** Starts a new term with this leader, if {@code expected} is still the current term. */
    public void startTerm(long group, long expected, NodeId leader) {
        ControlGroup now = now(group);
        if (now.term() == expected) {
            apply(new MetadataCommand.StartTerms(List.of(TermChange.leader(now, leader))));
        }
    }

    /**
     * Changes the replica set by starting a new term. Caught-up learners in the new set become full
     * members.
     */
    public void changeSet(long group, ReplicaSet replicas, NodeId leader) {
        ControlGroup now = now(group);
        var learners =
                now.learners().stream()
                        .filter(n -> !now.caughtUp().contains(n) || !replicas.contains(n))
                        .toList();
        apply(
                new MetadataCommand.StartTerms(
                        List.of(TermChange.after(now, leader, replicas.members(), learners))));
    }

    /**
     * Adds a node as a learner, which then receives the log. Like the balancer, this waits until
     * the node has deleted a former copy.
     */
    public void addLearner(long group, NodeId node) {
        ControlGroup now = now(group);
        GroupPair pair = Objects.requireNonNull(GroupPair.of(state(), now.id()));
        if (!now.isHeldBy(node)
                && pair.groups().stream().noneMatch(g -> g.leaving().contains(node))) {
            var learners = new TreeSet<>(now.learners());
            learners.add(node);
            setLearners(now, learners);
        }
    }

    /** Removes a learner that was never a member. */
    public void removeLearner(long group, NodeId node) {
        ControlGroup now = now(group);
        var learners = new TreeSet<>(now.learners());
        if (!now.replicas().contains(node)
                && !now.establishedReplicas().contains(node)
                && learners.remove(node)) {
            setLearners(now, learners);
        }
    }

    private void setLearners(ControlGroup now, Set<NodeId> learners) {
        apply(
                new MetadataCommand.SetLearners(
                        List.of(new LearnerChange(now.id(), now.term(), List.copyOf(learners)))));
    }

    /** Registers a new node twice, as if it had missed the first answer. */
    public NodeId register() {
        var next = new NodeId(++registered);
        var first = apply(Founding.registration(next));
        var second = apply(Founding.registration(next));
        if (!first.equals(new MetadataOutcome.NodeRegistered(next, false))
                || !second.equals(new MetadataOutcome.NodeRegistered(next, true))) {
            throw new IllegalStateException("node " + next + " became " + first + ", " + second);
        }
        return next;
    }

    /** Number of nodes ever registered. */
    public int registered() {
        return registered;
    }

    /** Number of nodes needed to place all requested replicas. */
    public int mostReplicas() {
        return state.streams().stream().mapToInt(s -> s.spec().replicas()).max().orElse(1);
    }

    /**
     * Registers a new process. Its incarnation is higher if the node has lost acknowledged data.
     */
    public void started(
            NodeId node, long session, long incarnation, boolean onlyUnsynced, boolean unsure) {
        apply(Founding.started(node, session, incarnation, onlyUnsynced, unsure));
    }

    /** Changes the number of replicas of the partition's stream, as an operator would. */
    public void replicas(long group, int count) {
        StreamInfo stream = Objects.requireNonNull(state.stream(now(group).stream()));
        apply(Founding.replicas(stream, count, state.version()));
    }

    /**
     * Declares a node lost.
     *
     * @param next the group's new leader, or null for none
     */
    public void lost(NodeId node, long group, @Nullable NodeId next) {
        ControlGroup now = now(group);
        List<NewLeader> choices =
                next == null ? List.of() : List.of(new NewLeader(now.id(), now.term(), next));
        apply(new MetadataCommand.NodesLost(List.of(new LostNode(node, session(node))), choices));
    }

    private long session(NodeId node) {
        return Objects.requireNonNull(latest().sessions().get(node)).session();
    }

    /**
     * Forces a new term from this node's copy alone. Only an operator who accepts the loss of data
     * may do this.
     */
    public MetadataOutcome force(long group, NodeId leader) {
        ControlGroup now = now(group);
        return apply(
                new MetadataCommand.ForceRecovery(now.id(), now.term(), leader, "forced", 1_000));
    }
}
