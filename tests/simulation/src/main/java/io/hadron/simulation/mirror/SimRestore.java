package io.hadron.simulation.mirror;

import io.hadron.control.consumer.ProgressInstaller;
import io.hadron.control.log.ReplicaLog;
import io.hadron.control.session.Reply;
import io.hadron.core.model.ObjectId;
import io.hadron.history.History;
import io.hadron.history.Observation;
import io.hadron.history.Rule;
import io.hadron.history.Violation;
import io.hadron.proto.batch.BatchView;
import io.hadron.proto.wire.ImportResponse;
import io.hadron.proto.wire.PipelineAt;
import io.hadron.proto.wire.PipelineOrder;
import io.hadron.proto.wire.PipelineOrderRequest;
import io.hadron.proto.wire.ProgressEntry;
import io.hadron.proto.wire.ProgressInstalled;
import io.hadron.simulation.broker.Broker;
import io.hadron.simulation.broker.CopyDoor;
import io.hadron.simulation.broker.PipelineLink;
import io.hadron.simulation.broker.SimRecords.Fetched;
import io.hadron.simulation.client.Surroundings;
import io.hadron.simulation.controller.MirrorObjects;
import io.hadron.simulation.controller.MirrorPlan.Feature;
import io.hadron.simulation.sabotage.PlantedBug;
import io.hadron.simulation.world.Situation;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SortedMap;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Restores the source from a point, under another name. Each step is repeated until it is
 * confirmed. The restored group or pipeline must then get exactly the records that the point has
 * not finished.
 */
final class SimRestore {
    private static final int RETRY_MS = 100;

    private final Scene scene;
    private final Surroundings around;
    private final Point point;
    private final Point.Part part;
    private final SortedMap<Long, Fetched> records;
    private final History tasks = new History();
    private @Nullable Audience handlers;
    private long partition;
    private boolean promoted;

    SimRestore(Scene scene, Surroundings around, Point point) {
        this.scene = scene;
        this.around = around;
        this.point = point;
        this.part = point.part(scene.partition(MirrorObjects.SOURCE));
        this.records = part.records();
        create();
    }

    private void create() {

        if (scene.create(objects -> objects.restored(point.name()))) {
            partition = scene.partition(MirrorObjects.RESTORED);
            importFrom(0);
        } else {
            scene.scheduler.after(RETRY_MS, this::create);
        }
    }

    private void importFrom(long offset) {
        List<ByteBuffer> next =
                part.batches().stream()
                        .filter(batch -> BatchView.of(batch, 0).nextOffset() > offset)
                        .limit(scene.dice.between(1, 12))
                        .toList();
        if (next.isEmpty()) {
            install();
            return;
        }
        this.<ImportResponse>insist(
                (door, reply) -> door.append(0, next, part.lineage(), false, reply),
                answer -> importFrom(answer.getEnd()));
    }

    private void install() {
        ProgressEntry progress = point.progress();
        if (progress == null || scene.bug == PlantedBug.RESTORE_WITHOUT_PROGRESS) {
            promote();
        } else {
            this.<ProgressInstalled>insist(
                    (door, reply) -> door.install(ProgressInstaller.RESTORE, progress, reply),
                    _ -> promote());
        }
    }

    private <T> void insist(BiConsumer<CopyDoor, Reply<T>> request, Consumer<T> then) {
        scene.call(
                partition,
                request,
                answer -> {
                    if (answer == null) {
                        scene.scheduler.after(RETRY_MS, () -> insist(request, then));
                    } else {
                        then.accept(answer);
                    }
                });
    }

    private void promote() {
        scene.promote(MirrorObjects.RESTORED, false);
        promoted = true;
        if (scene.isFaulty()) {
            scene.reached(Situation.RESTORE_UNDER_FAULTS);
        }
        if (scene.plan.has(Feature.GROUP)) {
            handlers =
                    new Audience(
                            scene, around, MirrorObjects.RESTORED, MirrorObjects.RESTORED_HANDLERS);
        } else if (scene.plan.has(Feature.PIPELINE)) {
            var apart =
                    new Surroundings(
                            scene.scheduler,
                            scene.cluster.clients(),
                            scene.cluster,
                            tasks,
                            scene.dice.split());
            scene.worker(apart, MirrorObjects.RESTORED, MirrorObjects.RESTORED_PIPELINE, 0)
                    .behave();
            resume(apart);
        }
    }

    /** A restore pauses the pipeline. The order may be lost, or overtake a repeated install. */
    private void resume(Surroundings operator) {
        ObjectId id =
                Objects.requireNonNull(
                                scene.controller()
                                        .state()
                                        .pipeline(MirrorObjects.RESTORED_PIPELINE))
                        .id();
        PipelineLink link = operator.connectToPipeline(partition, (_, _) -> {});
        if (link != null) {
            link.order(
                    PipelineOrderRequest.newBuilder()
                            .setAt(
                                    PipelineAt.newBuilder()
                                            .setGroup(partition)
                                            .setPipeline(id.value()))
                            .setOrder(PipelineOrder.ORDER_RESUME)
                            .build(),
                    _ -> {});
        }
        if (!unfinished().isEmpty()) {
            scene.scheduler.after(5 * RETRY_MS, () -> resume(operator));
        }
    }

    private boolean wasHandled(long offset) {
        return handlers != null
                ? handlers.hasGot(offset)
                : tasks.observations().stream()
                        .anyMatch(seen ->
                                seen instanceof Observation.StageTask task
                                        && task.step().offset() == offset);
    }

    /** Whether the first term after the promotion is committed. */
    private boolean isOrdinary() {
        if (part.lineage() == null) {
            return scene.end(partition) > part.end().end();
        }
        Broker leader = scene.cluster.leader(partition);
        ReplicaLog log = leader == null ? null : leader.replica(partition);
        return log != null && log.isServing() && !log.isMirrorTerm();
    }

    List<String> unfinished() {
        if (!promoted || !isOrdinary() || (handlers != null && !handlers.isDone())) {
            return List.of("the restore of " + point.name() + " has not ended");
        }
        if (!scene.plan.has(Feature.PIPELINE)) {
            return List.of();
        }
        return records.values().stream()
                .filter(record ->
                        !point.hasFinished(record.offset())
                                && !wasHandled(record.offset())
                                && !scene.mayBeGone(partition, record))
                .limit(1)
                .map(record ->
                        new Violation(
                                        Rule.B1_POINT_RESTORES,
                                        "the restored pipeline has not run " + record)
                                .toString())
                .toList();
    }

    void finish() {
        Map<Long, Fetched> restored = scene.log(partition).visible();
        if (restored.size() != records.size()
                || !records.values().stream()
                        .allMatch(record ->
                                Comparison.isSame(record, restored.get(record.offset())))) {
            scene.broken(
                    Rule.B1_POINT_RESTORES,
                    point.name() + " has " + records + ", but its restore " + restored);
        }
        List<Long> finished = records.keySet().stream().filter(point::hasFinished).toList();
        finished.stream()
                .filter(this::wasHandled)
                .findFirst()
                .ifPresent(offset ->
                        scene.broken(
                                Rule.B1_POINT_RESTORES,
                                "offset "
                                        + offset
                                        + " is finished in "
                                        + point.name()
                                        + ", but came again"));
        if (!finished.isEmpty() && finished.size() < records.size()) {
            scene.reached(Situation.RESTORED_MIDWAY);
        }
        if (handlers != null) {
            handlers.check(Rule.B1_POINT_RESTORES, point::hasFinished);
        }
    }
}
