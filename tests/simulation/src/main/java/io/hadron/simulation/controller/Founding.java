package io.hadron.simulation.controller;

import io.hadron.core.cluster.MetadataCommand;
import io.hadron.core.cluster.MetadataOutcome;
import io.hadron.core.cluster.document.ChangeSet;
import io.hadron.core.cluster.document.DesiredObject;
import io.hadron.core.cluster.document.Origin;
import io.hadron.core.cluster.machine.MetadataMachine;
import io.hadron.core.cluster.planner.TransactionStream;
import io.hadron.core.cluster.state.MetadataState;
import io.hadron.core.cluster.state.Transition;
import io.hadron.core.model.Backoff;
import io.hadron.core.model.ControlGroupKind;
import io.hadron.core.model.Dedupe;
import io.hadron.core.model.FeatureLevel;
import io.hadron.core.model.GroupChoices;
import io.hadron.core.model.GroupSpec;
import io.hadron.core.model.GroupSpec.DeliveryPolicy;
import io.hadron.core.model.Labels;
import io.hadron.core.model.NamespaceSpec;
import io.hadron.core.model.NodeId;
import io.hadron.core.model.NodeProfile;
import io.hadron.core.model.NodeVersions;
import io.hadron.core.model.ObjectId;
import io.hadron.core.model.ObjectName;
import io.hadron.core.model.OffsetKind;
import io.hadron.core.model.OpenTransactions;
import io.hadron.core.model.Ordering;
import io.hadron.core.model.QualifiedName;
import io.hadron.core.model.Retention;
import io.hadron.core.model.SchemaObject.StreamInfo;
import io.hadron.core.model.StartPosition;
import io.hadron.core.model.StreamSpec;
import io.hadron.core.model.StreamType;
import io.hadron.core.model.Timestamps;
import io.hadron.simulation.sabotage.GroupIds;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/** Creates the initial state of a simulated cluster: its nodes, and the objects of its load. */
final class Founding {

    /** The session of each node before the run begins. */
    static final long FIRST_SESSION = 1;

    private static final UUID CLUSTER = new UUID(1, 1);
    private static final String NAMESPACE = "simulated";

    /** Delivers many messages at a time, and gives a message up after three attempts. */
    private static final DeliveryPolicy POOL =
            new DeliveryPolicy(
                    20,
                    3,
                    new Backoff(Duration.ofMillis(100), Duration.ofMillis(800)),
                    Duration.ofMillis(2_000),
                    40);

    /** Delivers more messages at a time than are reserved without an entry. */
    private static final DeliveryPolicy BULK =
            new DeliveryPolicy(
                    SimGroup.BULK_MESSAGES,
                    3,
                    POOL.backoff(),
                    POOL.ackTimeout(),
                    2 * SimGroup.BULK_MESSAGES);

    /** Delivers one message at a time. */
    private static final DeliveryPolicy SEQUENCE =
            new DeliveryPolicy(
                    1,
                    1_000_000,
                    new Backoff(Duration.ofMillis(50), Duration.ofMillis(100)),
                    Duration.ofMillis(1_500),
                    1_000);

    private final @Nullable OffsetKind offsets;
    private MetadataState state = MetadataState.genesis();

    Founding(int nodes, int level, @Nullable OffsetKind offsets) {
        this.offsets = offsets;
        apply(new MetadataCommand.RaiseLevel(null, level, 0));
        for (int number = 1; number <= nodes; number++) {
            var node = new NodeId(number);
            if (number > 1) {
                apply(registration(node));
            }
            apply(started(node, FIRST_SESSION, 1, false, false));
        }
    }

    /** Adds the objects of a run with a mirror or backups. */
    void addMirrors(int replicas, MirrorPlan plan) {
        apply(new MirrorObjects(plan, replicas, offsets).first());
        if (plan.hasController()) {
            addController(replicas);
        }
    }

    void addWorkflowStreams(int replicas, WorkflowPlan plan) {
        List<DesiredObject> wishes =
                List.of(
                        new DesiredObject(
                                NAMESPACE, Labels.NONE, NamespaceSpec.UNLIMITED, Origin.NONE),
                        stream(WorkflowPlan.INPUT, replicas),
                        stream(WorkflowPlan.RESULTS, replicas));
        apply(
                MetadataCommand.ApplyChangeSet.of(
                        ChangeSet.apply("", wishes, ChangeSet.Options.NONE), 0));
        if (plan.transactions()) {
            addController(replicas);
        }
    }

    void addTiered(int replicas, TierPlan plan) {
        apply(
                TierPlan.change(
                        new DesiredObject(
                                NAMESPACE, Labels.NONE, NamespaceSpec.UNLIMITED, Origin.NONE)));
        apply(
                plan.stream(
                        (StreamSpec) stream(TierPlan.STREAM, replicas).spec(),
                        !plan.has(TierPlan.Feature.LATE_TIER)));
        if (plan.has(TierPlan.Feature.TRANSACTIONS)) {
            addController(replicas);
        }
    }

    void addScheduleStream(int replicas) {
        List<DesiredObject> wishes =
                List.of(
                        new DesiredObject(
                                NAMESPACE, Labels.NONE, NamespaceSpec.UNLIMITED, Origin.NONE),
                        stream(SchedulePlan.STREAM, replicas));
        apply(
                MetadataCommand.ApplyChangeSet.of(
                        ChangeSet.apply("", wishes, ChangeSet.Options.NONE), 0));
    }

    /** Adds a stream with consumer groups, and a stream for dead letters. */
    void addPlain(int replicas, boolean bulk) {
        List<DesiredObject> wishes =
                new ArrayList<>(
                        List.of(
                                new DesiredObject(
                                        NAMESPACE,
                                        Labels.NONE,
                                        NamespaceSpec.UNLIMITED,
                                        Origin.NONE),
                                stream(name("orders"), replicas),
                                stream(name("letters"), replicas),
                                group("readers", bulk ? BULK : POOL, new ObjectName("letters"))));
        if (!bulk) {
            wishes.add(group("sequence", SEQUENCE, null));
        }
        apply(
                MetadataCommand.ApplyChangeSet.of(
                        ChangeSet.apply("founding", wishes, ChangeSet.Options.NONE), 0));
    }

    /** Adds the objects of a run with transactions. */
    TransactionSetup addTransactions(int replicas) {
        List<DesiredObject> wishes =
                List.of(
                        stream(name("ledger"), replicas),
                        endless("movers", "orders", OpenTransactions.SKIP),
                        endless("passing", "ledger", OpenTransactions.SKIP),
                        endless("waiting", "ledger", OpenTransactions.WAIT));
        apply(
                MetadataCommand.ApplyChangeSet.of(
                        ChangeSet.apply("", wishes, ChangeSet.Options.NONE), 0));
        return new TransactionSetup(
                only(ControlGroupKind.SPC, "ledger"),
                only(ControlGroupKind.SCC, "ledger"),
                addController(replicas),
                id("movers"),
                id("passing"),
                id("waiting"));
    }

    /** Adds an OutTable stream with a group that is ordered by key. */
    TableSetup addTable(int replicas, Dedupe.IdKind ids) {
        var wish =
                new StreamSpec(
                        StreamType.OUT_TABLE,
                        1,
                        replicas,
                        Retention.UNLIMITED,
                        StreamSpec.DEFAULT_MAX_RECORD_SIZE,
                        new Dedupe(ids, Dedupe.DEFAULT.horizon(), Dedupe.DEFAULT.maxIds()),
                        null,
                        null,
                        Timestamps.PRODUCER,
                        false,
                        false);
        var delivery =
                new DeliveryPolicy(
                        20,
                        DeliveryPolicy.MAX_DELIVERIES,
                        SEQUENCE.backoff(),
                        Duration.ofMillis(700),
                        1_000);
        var spec =
                new GroupSpec(
                        new ObjectName("table"),
                        Ordering.KEY,
                        delivery,
                        null,
                        new StartPosition.First(),
                        OpenTransactions.SKIP);
        List<DesiredObject> wishes =
                List.of(
                        new DesiredObject(
                                name("table"), Labels.NONE, wish.withOffsets(offsets), Origin.NONE),
                        new DesiredObject(name("keyed"), Labels.NONE, stated(spec), Origin.NONE));
        apply(
                MetadataCommand.ApplyChangeSet.of(
                        ChangeSet.apply("", wishes, ChangeSet.Options.NONE), 0));
        return new TableSetup(
                only(ControlGroupKind.SPC, "table"),
                only(ControlGroupKind.SCC, "table"),
                id("keyed"),
                ids);
    }

    /** Adds the input of a pipeline, and a transaction controller for its producers. */
    PipelineSetup addPipelineInput(int replicas) {
        List<DesiredObject> wishes =
                List.of(
                        stream(PipelineSetup.INPUT, replicas),
                        endless("watchers", "events", OpenTransactions.SKIP));
        apply(
                MetadataCommand.ApplyChangeSet.of(
                        ChangeSet.apply("", wishes, ChangeSet.Options.NONE), 0));
        return new PipelineSetup(
                only(ControlGroupKind.SPC, "events"),
                only(ControlGroupKind.SCC, "events"),
                addController(replicas),
                id("watchers"));
    }

    /** Adds a compacted stream with three groups, and a transaction controller for its writers. */
    CompactedSetup addCompacted(int replicas) {
        var wish =
                new StreamSpec(
                        StreamType.STANDARD,
                        1,
                        replicas,
                        CompactedSetup.RETENTION,
                        StreamSpec.DEFAULT_MAX_RECORD_SIZE);
        List<DesiredObject> wishes =
                List.of(
                        new DesiredObject(
                                name("prices"),
                                Labels.NONE,
                                wish.withOffsets(offsets),
                                Origin.NONE),
                        endless("pool", "prices", OpenTransactions.SKIP),
                        endless("single", "prices", OpenTransactions.SKIP, Ordering.NONE, 1),
                        endless("lanes", "prices", OpenTransactions.SKIP, Ordering.KEY, 20));
        apply(
                MetadataCommand.ApplyChangeSet.of(
                        ChangeSet.apply("", wishes, ChangeSet.Options.NONE), 0));
        return new CompactedSetup(
                only(ControlGroupKind.SPC, "prices"),
                only(ControlGroupKind.SCC, "prices"),
                addController(replicas),
                new TreeMap<>(Map.of(id("pool"), false, id("single"), true, id("lanes"), true)));
    }

    /** Adds the streams of Kafka's transactional producers, and their controller. */
    KafkaSetup addKafka(int replicas) {
        List<DesiredObject> wishes =
                List.of(stream(name("debits"), replicas), stream(name("credits"), replicas));
        apply(
                MetadataCommand.ApplyChangeSet.of(
                        ChangeSet.apply("", wishes, ChangeSet.Options.NONE), 0));
        return new KafkaSetup(
                addController(replicas),
                List.of(
                        only(ControlGroupKind.SPC, "debits"),
                        only(ControlGroupKind.SPC, "credits")));
    }

    private long addController(int replicas) {
        if (state.stream(TransactionStream.NAME) == null) {
            apply(MetadataCommand.ApplyChangeSet.of(TransactionStream.changes(1, replicas, 0), 0));
        }
        ObjectId system = Objects.requireNonNull(state.stream(TransactionStream.NAME)).id();
        return state.controlGroupsOf(ControlGroupKind.SPC, system).getFirst().id().value();
    }

    /** A group that never gives a message up. */
    static DesiredObject endless(String name, String stream, OpenTransactions mode) {
        return endless(name, stream, mode, Ordering.NONE, 20);
    }

    private static DesiredObject endless(
            String name, String stream, OpenTransactions mode, Ordering ordering, int maxInFlight) {
        var delivery =
                new DeliveryPolicy(
                        maxInFlight,
                        DeliveryPolicy.MAX_DELIVERIES,
                        SEQUENCE.backoff(),
                        Duration.ofMillis(700),
                        60);
        return new DesiredObject(
                name(name),
                Labels.NONE,
                stated(
                        new GroupSpec(
                                new ObjectName(stream),
                                ordering,
                                delivery,
                                null,
                                new StartPosition.First(),
                                mode)),
                Origin.NONE);
    }

    /**
     * The checkers count on the group's ordering, and know only the letters of a named stream. A
     * group without one drops its rejects, and has no {@code maxDeliveries}.
     */
    private static GroupSpec stated(GroupSpec spec) {
        boolean drops = spec.deadLetter() == null;
        DeliveryPolicy wish = spec.delivery();
        return spec.with(
                spec.ordering(),
                new DeliveryPolicy(
                        wish.maxInFlight(),
                        drops ? DeliveryPolicy.DEFAULT.maxDeliveries() : wish.maxDeliveries(),
                        wish.backoff(),
                        wish.ackTimeout(),
                        wish.maxOutstanding()),
                spec.deadLetter(),
                new GroupChoices(spec.ordering() == Ordering.NONE, false, drops));
    }

    private static QualifiedName name(String name) {
        return QualifiedName.parse(NAMESPACE + "/" + name);
    }

    private static DesiredObject group(
            String name, DeliveryPolicy delivery, @Nullable ObjectName deadLetter) {
        GroupSpec base = GroupSpec.of(new ObjectName("orders"));
        return new DesiredObject(
                name(name),
                Labels.NONE,
                stated(base.with(base.ordering(), delivery, deadLetter, base.choices())),
                Origin.NONE);
    }

    private DesiredObject stream(QualifiedName name, int replicas) {
        var wish =
                new StreamSpec(
                        StreamType.STANDARD,
                        1,
                        replicas,
                        Retention.UNLIMITED,
                        StreamSpec.DEFAULT_MAX_RECORD_SIZE);
        return new DesiredObject(name, Labels.NONE, wish.withOffsets(offsets), Origin.NONE);
    }

    /** The command that changes the number of replicas of a stream. */
    static MetadataCommand replicas(StreamInfo stream, int count, long version) {
        return MetadataCommand.ApplyChangeSet.of(
                ChangeSet.apply(
                        "replicas" + version,
                        List.of(
                                new DesiredObject(
                                        stream.name(),
                                        Labels.NONE,
                                        stream.spec().withReplicas(count),
                                        Origin.NONE)),
                        ChangeSet.Options.NONE),
                0);
    }

    private static UUID store(NodeId node) {
        return new UUID(2, node.value());
    }

    private static NodeProfile profile(NodeId node) {
        NodeVersions versions = new NodeVersions("simulated", FeatureLevel.NEWEST, 1);
        return new NodeProfile(
                "node" + node + ":7400",
                "",
                "",
                new TreeMap<>(Map.of(NodeProfile.TIER, "true")),
                versions);
    }

    /** The command that registers the node which will get this id. */
    static MetadataCommand.RegisterNode registration(NodeId node) {
        return new MetadataCommand.RegisterNode(CLUSTER, store(node), profile(node), 0);
    }

    static MetadataCommand.NodeStarted started(
            NodeId node, long session, long incarnation, boolean onlyUnsynced, boolean unsure) {
        return new MetadataCommand.NodeStarted(
                CLUSTER,
                node,
                profile(node),
                store(node),
                session,
                incarnation,
                onlyUnsynced,
                unsure,
                0);
    }

    private void apply(MetadataCommand command) {
        Transition transition = MetadataMachine.apply(state, state.version() + 1, command);
        if (transition.outcome() instanceof MetadataOutcome.Rejected rejected) {
            throw new IllegalStateException("the cluster cannot be created: " + rejected);
        }
        state = transition.state();
    }

    MetadataState state() {
        return state;
    }

    GroupIds ids() {
        return new GroupIds(
                only(ControlGroupKind.SPC, "orders"),
                only(ControlGroupKind.SPC, "letters"),
                only(ControlGroupKind.SCC, "orders"));
    }

    private long only(ControlGroupKind kind, String stream) {
        var found = Objects.requireNonNull(state.stream(name(stream)));
        return state.controlGroupsOf(kind, found.id()).getFirst().id().value();
    }

    List<SimGroup> consumerGroups(boolean bulk) {
        return bulk
                ? List.of(new SimGroup(id("readers"), BULK))
                : List.of(
                        new SimGroup(id("readers"), POOL), new SimGroup(id("sequence"), SEQUENCE));
    }

    private ObjectId id(String group) {
        return Objects.requireNonNull(state.group(name(group))).id();
    }
}
