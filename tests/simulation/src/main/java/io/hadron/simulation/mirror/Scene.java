package io.hadron.simulation.mirror;

import io.hadron.control.stream.StreamController;
import io.hadron.core.cluster.MetadataCommand;
import io.hadron.core.cluster.MetadataView;
import io.hadron.core.cluster.MirrorCommand;
import io.hadron.core.model.NodeMode;
import io.hadron.core.model.ObjectId;
import io.hadron.core.model.QualifiedName;
import io.hadron.core.model.SchemaObject;
import io.hadron.history.History;
import io.hadron.history.Rule;
import io.hadron.proto.wire.PipelineAt;
import io.hadron.proto.wire.StageOpenRequest;
import io.hadron.simulation.broker.Broker;
import io.hadron.simulation.broker.Retention;
import io.hadron.simulation.broker.SimRecords.Fetched;
import io.hadron.simulation.broker.SimUpdate;
import io.hadron.simulation.client.SimWorker;
import io.hadron.simulation.client.Surroundings;
import io.hadron.simulation.cluster.Cluster;
import io.hadron.simulation.cluster.RunScene;
import io.hadron.simulation.controller.MirrorObjects;
import io.hadron.simulation.controller.MirrorPlan;
import io.hadron.simulation.controller.MirrorPlan.Feature;
import io.hadron.simulation.sabotage.PlantedBug;
import io.hadron.simulation.world.Dice;
import io.hadron.simulation.world.Scheduler;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** The cluster of a run with a mirror or backups, as its drivers and checkers use it. */
public final class Scene extends RunScene {

    final MirrorPlan plan;

    private final Map<Long, Long> trimmed = new HashMap<>();

    public Scene(Cluster cluster, Scheduler scheduler, History history, PlantedBug bug, Dice dice) {
        super(cluster, scheduler, history, bug, dice);
        this.plan = (MirrorPlan) Objects.requireNonNull(controller().plan());
    }

    @Override
    public void broken(Rule rule, String text) {
        super.broken(rule, text + ", with " + plan.features());
    }

    ObjectId group(QualifiedName name) {
        return Objects.requireNonNull(controller().state().group(name)).id();
    }

    /**
     * Adds objects. If cordoned nodes leave no room, frees one for the next try and returns false.
     */
    boolean create(Function<MirrorObjects, MetadataCommand> command) {
        int replicas = stream(MirrorObjects.SOURCE).spec().replicas();
        if (apply(command.apply(new MirrorObjects(plan, replicas, controller().offsets())))
                || (!isFaulty()
                        && apply(
                                command.apply(
                                        new MirrorObjects(plan, 1, controller().offsets()))))) {
            return true;
        }
        if (!isFaulty()) {
            apply(new MetadataCommand.SetNodeMode(dice.pick(cluster.nodes()), NodeMode.ACTIVE));
        }
        return false;
    }

    /** Returns the group or the pipeline that reads the source, or null. */
    @Nullable SchemaObject reader() {
        MetadataView view = controller().state();
        return plan.has(Feature.GROUP)
                ? view.group(MirrorObjects.HANDLERS)
                : view.pipeline(MirrorObjects.PIPELINE);
    }

    void promote(QualifiedName mirror, boolean forced) {
        var promoted = new MirrorCommand.Promoted(stream(mirror).id(), 0, List.of());
        if (!apply(new MirrorCommand.Promote(List.of(promoted), forced, 0))) {
            throw new IllegalStateException("the promotion of " + mirror + " was refused");
        }
    }

    /** Starts a worker of a pipeline. It rejects the given share of the events. */
    SimWorker worker(
            Surroundings around, QualifiedName input, QualifiedName pipeline, double poison) {
        ObjectId id = Objects.requireNonNull(controller().state().pipeline(pipeline)).id();
        PipelineAt.Builder at =
                PipelineAt.newBuilder().setGroup(partition(input)).setPipeline(id.value());
        StageOpenRequest request =
                StageOpenRequest.newBuilder()
                        .setAt(at)
                        .setStage(MirrorObjects.STAGE)
                        .setWorker("worker")
                        .setWindow(4)
                        .build();
        return new SimWorker(around, at.getGroup(), request, poison);
    }

    /** Lets retention delete all but the last few records, as long as the faults last. */
    void trimNowAndThen(long group) {
        repeat(
                1_500,
                this::isFaulty,
                () -> trim(group, Math.max(0, end(group) - dice.between(0, 8))));
    }

    private void trim(long group, long before) {
        Broker leader = cluster.leader(group);
        if (leader != null) {
            leader.inTurn(() -> {
                StreamController partition = leader.partitions().partition(group);
                if (partition != null && partition.isServing()) {
                    noteTrim(group, before);
                    Retention.delete(partition, before);
                }
            });
        }
    }

    void noteTrim(long partition, long before) {
        trimmed.merge(partition, before, Math::max);
    }

    long trimmedTo(long partition) {
        return trimmed.getOrDefault(partition, 0L);
    }

    /** Whether retention or key compaction may have taken the record before a group got to it. */
    boolean mayBeGone(long partition, Fetched record) {
        return record.offset() < trimmedTo(partition)
                || (controller().isCompacted(partition)
                        && (log(partition).isReplaced(record) || SimUpdate.of(record).deletes()));
    }
}
