package io.hadron.simulation.broker;

import io.hadron.control.consumer.ConsumerController;
import io.hadron.control.courier.BatchCourier;
import io.hadron.control.courier.BatchReception;
import io.hadron.control.courier.Couriers;
import io.hadron.control.log.ArrivalRoom;
import io.hadron.control.log.LogHost;
import io.hadron.control.log.LogReader;
import io.hadron.control.log.LogSizes;
import io.hadron.control.log.LogTap;
import io.hadron.control.log.MalformedMessageException;
import io.hadron.control.log.ReplicaLog;
import io.hadron.control.node.GroupDefinitions;
import io.hadron.control.node.NodeGroups;
import io.hadron.control.node.Partitions;
import io.hadron.control.node.ReplicaDirector;
import io.hadron.control.node.TransactionRoutes;
import io.hadron.control.session.Payload;
import io.hadron.control.stream.StreamClock;
import io.hadron.control.stream.StreamController;
import io.hadron.control.transaction.TransactionController;
import io.hadron.control.transaction.TransactionDesk;
import io.hadron.core.cluster.MetadataView;
import io.hadron.core.model.ControlGroup;
import io.hadron.core.model.FeatureLevel;
import io.hadron.core.model.NodeId;
import io.hadron.core.model.ObjectId;
import io.hadron.core.partition.PartitionLimits;
import io.hadron.core.replication.PeerMessage;
import io.hadron.core.replication.PushWindow;
import io.hadron.history.History;
import io.hadron.proto.wire.peer.NodeMessage;
import io.hadron.simulation.controller.ControllerPort;
import io.hadron.simulation.controller.PipelineSetup;
import io.hadron.simulation.controller.SimController;
import io.hadron.simulation.sabotage.DiskSabotage;
import io.hadron.simulation.sabotage.LetterSabotage;
import io.hadron.simulation.sabotage.NewsSabotage;
import io.hadron.simulation.sabotage.PeerSabotage;
import io.hadron.simulation.sabotage.PipelineSabotage;
import io.hadron.simulation.sabotage.PlantedBug;
import io.hadron.simulation.sabotage.TermSabotage;
import io.hadron.simulation.sabotage.TransactionSabotage;
import io.hadron.simulation.world.Dice;
import io.hadron.simulation.world.Life;
import io.hadron.simulation.world.Links;
import io.hadron.simulation.world.Network;
import io.hadron.storage.memory.MemoryDisk;
import java.nio.ByteBuffer;
import java.time.Instant;
import java.time.InstantSource;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * One process of a node: the server's drivers on a simulated store, clock and network. It runs the
 * control groups that the controller has placed on its node.
 */
public final class Broker {

    /** The parts of the simulation that all processes share. */
    public record Wiring(
            Directory directory,
            Wires wires,
            Audit audit,
            Retention retention,
            History history,
            PlantedBug bug) {}

    /** The connections of a process to clients, other nodes and the controller. */
    public record Wires(Network clients, Links links, ControllerPort port) {}

    /**
     * Identifies a process.
     *
     * @param session increases with each process of the node
     * @param incarnation increases each time the node has lost acknowledged data
     * @param onlyUnsynced whether the node has only ever lost unsynced data
     */
    public record Identity(NodeId node, long session, long incarnation, boolean onlyUnsynced) {}

    private static final int REGISTER_EVERY_MS = 200;
    private static final int COURIER_TICK_MS = 1_000;

    /** Small, so that many reads must go to disk. */
    private static final int TAIL_BYTES = 4_000;

    private static final int MAX_BATCH = 4_000;
    private static final long ROOM = 1 << 20;

    /** Small, so that send windows fill up and states are sent in several parts. */
    private static final LogSizes SIZES =
            new LogSizes(new PushWindow(1_000, 4), 400, 300, 1_500, 64L << 20);

    /** The broker remembers producers for longer than a producer retries. */
    private static final PartitionLimits LIMITS =
            new PartitionLimits(MAX_BATCH, 1_500, 4, 1_900, 1_900);

    /** For runs with pauses: a retry may wait in the queue of a paused process. */
    private static final PartitionLimits PATIENT =
            new PartitionLimits(MAX_BATCH, 1_500, 16, 10_000, 10_000);

    private final Wiring around;
    private final Identity identity;
    private final Life life;
    private final Dice dice;
    private final SimStore store;
    private final SimShard shard;
    private final SimBuffers buffers = new SimBuffers();
    private final Peers peers;
    private final Partitions partitions = new Partitions();
    private final Couriers couriers;
    private final TransactionRoutes routes;
    private final DeliveryTimes deliveries;
    private final ReplicaDirector director;
    private final TermSabotage terms;
    private final PeerSabotage messages;
    private final PipelineSabotage pipelines;
    private final StreamDoor door;
    private final Map<ObjectId, Integer> links = new HashMap<>();
    private final Set<Long> ending = new HashSet<>();
    private int heard;
    private MetadataView metadata;

    /**
     * @param known number of controller decisions that the previous process had stored
     */
    public Broker(
            Wiring around, Identity identity, MemoryDisk disk, int known, Life life, Dice dice) {
        this.around = around;
        this.identity = identity;
        this.life = life;
        this.dice = dice;
        this.heard = known;
        this.metadata = controller().state(known);
        PlantedBug bug = around.bug;
        this.store =
                new SimStore(
                        identity.node.value(),
                        life,
                        disk,
                        dice.split(),
                        new DiskSabotage(bug, controller().ids(), life, dice.split()));
        this.shard = new SimShard(store, TAIL_BYTES, life, dice.split());
        this.peers = new Peers(this);
        this.couriers =
                new Couriers(
                        new BatchCourier(peers, dice.between(1, 1 << 30), shard::nanoTime),
                        new BatchReception(peers, partitions::partition, buffers, MAX_BATCH));
        this.routes =
                new TransactionRoutes(
                        identity.node, () -> metadata, partitions, couriers.outgoing(), peers);
        this.deliveries = new DeliveryTimes(life);
        this.terms = new TermSabotage(bug, identity.node);
        this.messages = new PeerSabotage(bug, store, this::isNamedLeader);
        var definitions =
                new GroupDefinitions(node(), () -> metadata, partitions, couriers.outgoing());
        PipelineSetup pipeline = controller().pipeline();
        this.pipelines =
                new PipelineSabotage(
                        bug,
                        life,
                        new PipelineSabotage.Reach(
                                pipeline == null ? -1 : pipeline.input(),
                                partitions,
                                disk::written,
                                definitions::publish));
        this.director = direct(bug, definitions);
        this.door = new StreamDoor(this);
        director.expect(identity.session);
        director.onOpened(terms.heard(metadata));
        register();
        life.after(COURIER_TICK_MS, this::tickCourier);
        new Housekeeping(this, dice.split());
    }

    private ReplicaDirector direct(PlantedBug bug, GroupDefinitions definitions) {
        Commands commands = new Commands(node(), life, around.wires.port, around.audit, bug);
        PipelineSetup pipeline = controller().pipeline();
        LogTap sabotage = new NewsSabotage(bug, controller().ids(), life);
        LogTap tap =
                (log, owner) ->
                        new AuditedLog(
                                log,
                                sabotage.between(log, owner),
                                node(),
                                around.audit,
                                life,
                                new PipelinePaths(
                                        pipeline != null && pipeline.consumers() == log.group(),
                                        history()));
        int level =
                bug == PlantedBug.ATTEMPT_AT_HAND_OUT ? FeatureLevel.FIRST : FeatureLevel.NEWEST;
        InstantSource clock = () -> Instant.ofEpochMilli(life.clockMs());

        boolean pauses = life.faults().mixture().deaths().pauses() > 0;
        return NodeGroups.direct(
                new NodeGroups.Controller(() -> metadata, commands, life::after),
                new NodeGroups.Logs(
                        new LogHost(
                                node(),
                                () -> level,
                                clock,
                                () -> dice.between(1, Integer.MAX_VALUE - 1),
                                SIZES,
                                tap),
                        new LogReader(
                                store,
                                buffers,
                                read -> life.after(dice.between(0, 2), read),
                                deliveries),
                        peers,
                        shard::execute,
                        new ArrivalRoom(ROOM)),
                new NodeGroups.Clients(
                        pauses ? PATIENT : LIMITS,
                        buffers,
                        deliveries,
                        StreamClock.of(clock),
                        ROOM,
                        new TransactionSabotage(routes, bug, life)),
                partitions,
                new LetterSabotage(definitions, partitions, bug, life),
                List.of(shard));
    }

    /**
     * Registers this process with the controller. Until then the node answers no requests for its
     * groups.
     */
    private void register() {
        if (!director.isRegistered()) {
            around.wires.port.submit(
                    node(),
                    () ->
                            controller()
                                    .started(
                                            identity.node,
                                            identity.session,
                                            identity.incarnation,
                                            identity.onlyUnsynced));
            life.after(REGISTER_EVERY_MS, this::register);
        }
    }

    private void tickCourier() {
        couriers.outgoing().tick();
        life.after(COURIER_TICK_MS, this::tickCourier);
    }

    /** Receives the controller's decisions up to this one, in order. */
    public void learned(int index) {
        if (index > heard + 1 && dice.chance(0.1)) {
            heard = index;
            metadata = controller().state(index);
            director.onReplaced(terms.heard(metadata));
        }
        while (heard < index) {
            heard++;
            metadata = controller().state(heard);
            noticeTerms();
            director.onEvents(terms.heard(metadata), terms.heard(controller().events(heard)));
        }
    }

    private void noticeTerms() {
        for (ReplicaLog log : partitions.logs()) {
            ControlGroup group = group(log.group());
            if (group != null && group.term() > log.term()) {
                messages.newTerm(log);
            }
        }
    }

    private @Nullable ControlGroup group(long id) {
        return metadata.controlGroup(new io.hadron.core.model.ControlGroupId(id));
    }

    private boolean isNamedLeader(long group) {
        ControlGroup known = group(group);
        return known != null && known.leader().equals(node());
    }

    // ------------------------------------------------------------------ other nodes

    void received(NodeId from, long group, PeerMessage message, byte @Nullable [] bytes) {
        ReplicaLog log = partitions.log(group);
        PeerMessage heardMessage =
                log == null ? message : messages.received(from, message, log, this::answer);
        Payload payload = bytes == null ? null : buffers.own(ByteBuffer.wrap(bytes.clone()));
        try {
            director.received(from, group, heardMessage, payload);
        } catch (MalformedMessageException e) {
            throw new IllegalStateException(e);
        }
    }

    private void answer(NodeId to, PeerMessage message) {
        // The group of the message is unknown here, so every group in that term answers. That is
        // enough for the planted bug.
        partitions.logs().stream()
                .filter(log -> log.term() == message.term())
                .forEach(log -> peers.send(to, log.group(), message, List.of()));
        peers.flush();
    }

    void received(NodeId from, NodeMessage message) {
        if (message.hasBatchPart()) {
            couriers.received(from, message.getBatchPart());
        } else if (message.hasBatchAnswer()) {
            couriers.received(from, message.getBatchAnswer());
        } else if (message.hasTransaction()) {
            routes.received(message.getTransaction());
        }
    }

    void confirmed(NodeId from, long group, long copy, int parts) {
        ReplicaLog log = partitions.log(group);
        if (log != null) {
            shard.execute(() -> log.confirmed(from, copy, parts));
        }
    }

    void peerChanged(NodeId peer, boolean up) {
        if (!up) {
            couriers.down(peer);
        }
        director.peerChanged(peer, up);
    }

    // ------------------------------------------------------------------ views

    /** The local replica of a group, or null if the group is not open here. */
    public @Nullable ReplicaLog replica(long group) {
        return partitions.log(group);
    }

    /** Whether the replica has stopped until this process restarts. */
    public boolean hasGivenUp(long group) {
        return ending.contains(group) || partitions.hasGivenUp(group);
    }

    /** Runs an action in a turn of the shard. */
    public void inTurn(Runnable action) {
        shard.execute(action);
    }

    /** Stops a replica, as if a request had hit a defect. */
    public void giveUp(ReplicaLog log) {
        ending.add(log.group());
        audit().expectsEnd(log);
        shard.execute(() -> log.defect(new IllegalStateException("a planned defect")));
    }

    public @Nullable StreamController stream() {
        return partitions.partition(controller().ids().stream());
    }

    public @Nullable StreamController letters() {
        return partitions.partition(controller().ids().letters());
    }

    public @Nullable ConsumerController consumers() {
        return partitions.consumersOf(controller().ids().stream());
    }

    /** The access of producers and readers to the stream. */
    public StreamDoor door() {
        return door;
    }

    /** The leader of the stream, as far as this process knows, or null. */
    public @Nullable NodeId leader() {
        return leader(controller().ids().stream());
    }

    /** The leader of a control group, as this process knows it. */
    public @Nullable NodeId leader(long group) {
        ControlGroup known = group(group);
        return known == null ? null : known.leader();
    }

    /** Number of controller decisions that this process has received. */
    public int heard() {
        return heard;
    }

    public Peers peers() {
        return peers;
    }

    public NodeId node() {
        return identity.node;
    }

    public long session() {
        return identity.session;
    }

    public Life life() {
        return life;
    }

    private SimController controller() {
        return around.wires.port.controller();
    }

    /**
     * Counts the connections of a consumer group's members.
     *
     * @param change 1 for a new connection, -1 for a closed one
     */
    void linked(ObjectId group, int change) {
        links.merge(group, change, Integer::sum);
    }

    int links(ObjectId group) {
        return links.getOrDefault(group, 0);
    }

    public Partitions partitions() {
        return partitions;
    }

    PipelineSabotage pipelineSabotage() {
        return pipelines;
    }

    SimShard shard() {
        return shard;
    }

    SimStore store() {
        return store;
    }

    SimBuffers buffers() {
        return buffers;
    }

    DeliveryTimes deliveries() {
        return deliveries;
    }

    Directory directory() {
        return around.directory;
    }

    Network network() {
        return around.wires.clients;
    }

    Links links() {
        return around.wires.links;
    }

    Audit audit() {
        return around.audit;
    }

    Retention retention() {
        return around.retention;
    }

    History history() {
        return around.history;
    }

    PlantedBug bug() {
        return around.bug;
    }

    /** Returns the operations of a transaction controller that this process leads, or null. */
    public @Nullable TransactionDesk desk(long group) {
        TransactionController controller = partitions.transactions(group);
        return controller == null ? null : controller.desk();
    }
}
