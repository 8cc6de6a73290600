package io.hadron.simulation.broker;

import io.hadron.control.log.ArrivalRoom;
import io.hadron.control.log.LogHost;
import io.hadron.control.log.LogReader;
import io.hadron.control.log.LogSizes;
import io.hadron.control.log.LogTap;
import io.hadron.control.node.BackgroundPace;
import io.hadron.control.node.CommandSender;
import io.hadron.control.node.GroupDefinitions;
import io.hadron.control.node.NodeGroups;
import io.hadron.control.node.ReplicaDirector;
import io.hadron.control.shard.HeapAccount;
import io.hadron.control.stream.StreamClock;
import io.hadron.control.tier.NodeTier;
import io.hadron.control.tier.TierBucket;
import io.hadron.core.model.FeatureLevel;
import io.hadron.core.partition.PartitionLimits;
import io.hadron.core.replication.PushWindow;
import io.hadron.simulation.controller.PipelineSetup;
import io.hadron.simulation.controller.SchedulePlan;
import io.hadron.simulation.controller.TierPlan;
import io.hadron.simulation.controller.WorkflowPlan;
import io.hadron.simulation.sabotage.DormancySabotage;
import io.hadron.simulation.sabotage.LetterSabotage;
import io.hadron.simulation.sabotage.NewsSabotage;
import io.hadron.simulation.sabotage.PlantedBug;
import io.hadron.simulation.sabotage.TierSabotage;
import io.hadron.simulation.sabotage.TransactionSabotage;
import io.hadron.simulation.world.Dice;
import io.hadron.simulation.world.Life;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.concurrent.Executor;
import java.util.function.IntSupplier;

/** Assembles the server's drivers for one process, with small limits and the planted bugs. */
final class Drivers {
    static final int MAX_BATCH = 4_000;
    private static final long ROOM = 1 << 20;

    /** Small, so that send windows fill up and states are sent in several parts. */
    private static final LogSizes SIZES =
            new LogSizes(new PushWindow(1_000, 4), 400, 300, 1_500, 64L << 20);

    /** In a heap of this size, open instances have 7/16 of it whatever the replicas take. */
    private static final LogSizes WORKFLOW_SIZES =
            new LogSizes(new PushWindow(4_000, 4), 1_600, 1_000, 1_500, 1L << 30);

    /** The broker remembers producers for longer than a producer retries. */
    private static final PartitionLimits LIMITS =
            new PartitionLimits(MAX_BATCH, 1_500, 4, 1_900, 1_900);

    /** For runs with pauses: a retry may wait in the queue of a paused process. */
    private static final PartitionLimits PATIENT =
            new PartitionLimits(MAX_BATCH, 1_500, 16, 10_000, 10_000);

    /** Every second process of a node treats its few groups as a large node treats its many. */
    private static final BackgroundPace ONE_BY_ONE = new BackgroundPace(0, 1, 15, 1);

    private Drivers() {}

    static ReplicaDirector direct(Broker broker, GroupDefinitions definitions, Dice dice) {
        PlantedBug bug = broker.bug();
        Life life = broker.life();
        CommandSender commands =
                new Commands(broker.node(), life, broker.port(), broker.audit(), bug);
        PipelineSetup pipeline = broker.controller().pipeline();
        LogTap sabotage = new NewsSabotage(bug, broker.controller().ids(), life);
        LogTap tap =
                (log, owner) ->
                        new AuditedLog(
                                log,
                                sabotage.between(log, owner),
                                broker.node(),
                                broker.audit(),
                                life,
                                new PipelinePaths(
                                        pipeline != null && pipeline.consumers() == log.group(),
                                        broker.history()),
                                broker.history());
        IntSupplier level =
                () ->
                        bug == PlantedBug.ATTEMPT_AT_HAND_OUT
                                ? FeatureLevel.FIRST
                                : broker.metadata().view().featureLevel();
        InstantSource clock = () -> Instant.ofEpochMilli(life.clockMs());

        boolean pauses = life.faults().mixture().deaths().pauses() > 0;
        LogReader reader =
                new LogReader(
                        broker.store(),
                        broker.buffers(),
                        read -> life.after(dice.between(0, 2), read),
                        broker.deliveries());
        LogSizes sizes = SIZES;
        if (broker.controller().plan() instanceof WorkflowPlan plan) {
            sizes = WORKFLOW_SIZES;
            if (plan.spareHeapBytes() > 0) {
                reader.heap()
                        .add(
                                HeapAccount.Use.RESERVED,
                                sizes.heapBytes() / 16 * 7 - plan.spareHeapBytes());
            }
        }
        if (broker.controller().plan() instanceof TierPlan plan) {
            Dice own = dice.split();
            TierBucket bucket =
                    TierSabotage.bucket(
                            bug,
                            broker.bucket().connect(life, own, plan.blinds(broker.node())),
                            life);
            commands = TierSabotage.sender(bug, commands, bucket, broker.bucket().files().keySet());
            broker.partitions().tierBy(tier(broker, plan, bucket, commands, own));
        }
        return NodeGroups.direct(
                new NodeGroups.Controller(
                        broker.metadata()::view,
                        new DormancySabotage(
                                commands, broker.metadata()::view, broker.partitions(), bug),
                        life::after),
                new NodeGroups.Logs(
                        new LogHost(
                                broker.node(),
                                level,
                                clock,
                                () -> dice.between(1, Integer.MAX_VALUE - 1),
                                sizes,
                                tap),
                        reader,
                        broker.peers(),
                        broker.shard()::execute,
                        new ArrivalRoom(ROOM),
                        broker.session() % 2 == 0 ? ONE_BY_ONE : BackgroundPace.DEFAULT),
                new NodeGroups.Clients(
                        pauses ? PATIENT : LIMITS,
                        broker.buffers(),
                        broker.deliveries(),
                        switch (broker.controller().plan()) {
                            case SchedulePlan fast -> fast.clock(clock);
                            case WorkflowPlan _ when OutvotedClock.fits(life) ->
                                    new OutvotedClock(broker);
                            case null, default -> StreamClock.of(clock);
                        },
                        ROOM,
                        new TransactionSabotage(broker.inbox().routes(), bug, life)),
                broker.partitions(),
                new LetterSabotage(definitions, broker.partitions(), bug, life),
                List.of(broker.shard()));
    }

    private static NodeTier tier(
            Broker broker, TierPlan plan, TierBucket bucket, CommandSender commands, Dice dice) {
        Life life = broker.life();
        Executor threads = work -> life.after(dice.between(0, 2), work);
        var host =
                new NodeTier.Host(
                        broker.metadata()::view,
                        commands::submit,
                        life::after,
                        () -> Instant.ofEpochMilli(life.clockMs()),
                        () -> dice.between(1, Integer.MAX_VALUE - 1),
                        threads);
        var tier = new NodeTier(bucket, plan.settings(), broker.buffers(), threads, host);
        tier.watchDisks(_ -> life.faults().isDiskFull());
        return tier;
    }
}
