package io.hadron.simulation.mirror;

import io.hadron.core.mirror.CopyState;
import io.hadron.core.mirror.SourceSight;
import io.hadron.simulation.client.Orders;
import io.hadron.simulation.client.SimOrderClient;
import io.hadron.simulation.client.Surroundings;
import io.hadron.simulation.controller.MirrorObjects;
import io.hadron.simulation.controller.MirrorPlan.Feature;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * The way of the link to its source, with outages. In a divergence, the link leads to a new stream
 * from some moment on. That stream claims the id of the source, as after a cold restore, or shows
 * its own.
 */
final class Route {
    static final UUID CLUSTER = new UUID(3, 3);

    private final Scene scene;
    private long partition;
    private long streamId;
    private long downUntilMs;
    private @Nullable CopyState cause;
    private @Nullable SimOrderClient impostor;

    Route(Scene scene, Surroundings around, Orders orders, int faultyMs) {
        this.scene = scene;
        this.partition = scene.partition(MirrorObjects.SOURCE);
        this.streamId = scene.stream(MirrorObjects.SOURCE).id().value();
        // Retention and key compaction overtake a mirror only during an outage.
        if (scene.plan.has(Feature.TRIMS)
                || scene.plan.has(Feature.COMPACTION)
                || scene.dice.chance(0.2)) {
            scene.repeat(
                    faultyMs,
                    scene::isFaulty,
                    () ->
                            downUntilMs =
                                    scene.scheduler.now()
                                            + scene.dice.between(
                                                    50,
                                                    scene.plan.has(Feature.COMPACTION)
                                                            ? 4_000
                                                            : 2_000));
        }
        if (scene.plan.has(Feature.DIVERGENCE)) {
            int lead = scene.dice.between(-3, 10);
            scene.scheduler.after(
                    scene.dice.between(1, faultyMs),
                    () ->
                            scene.repeat(
                                    100, this::willDiverge, () -> diverge(around, orders, lead)));
        }
    }

    /** Takes one step. The link turns when the new log is longer than the mirror by the lead. */
    private void diverge(Surroundings around, Orders orders, int lead) {
        long copied = scene.end(scene.partition(MirrorObjects.MIRROR));
        if (!scene.isFaulty()
                && scene.end(partition) == 0
                && scene.controller().offsets() != null) {
            // An empty dense log has no history from which another one could diverge.
            new SimOrderClient(
                            around.forClient(),
                            orders,
                            new SimOrderClient.Targets(partition, null, null))
                    .withoutProducers()
                    .write();
        }
        if (impostor == null) {
            if (copied > 0 && scene.create(MirrorObjects::impostor)) {
                impostor =
                        new SimOrderClient(
                                around.forClient(),
                                orders,
                                new SimOrderClient.Targets(
                                        scene.partition(MirrorObjects.IMPOSTOR), null, null));
            }
            return;
        }
        long other = scene.partition(MirrorObjects.IMPOSTOR);
        if (scene.end(other) < copied + lead) {
            impostor.write();
            impostor.write();
            return;
        }
        partition = other;
        cause = scene.dice.chance(0.8) ? CopyState.DIVERGED : CopyState.SOURCE_GONE;
        if (cause == CopyState.SOURCE_GONE) {
            streamId = scene.stream(MirrorObjects.IMPOSTOR).id().value();
        }
    }

    /** Whether a divergence is still to come. */
    boolean willDiverge() {
        return cause == null
                && scene.plan.has(Feature.DIVERGENCE)
                && scene.stream(MirrorObjects.MIRROR).spec().isMirror();
    }

    /** Returns the state in which the mirror must stop, or null before a divergence. */
    @Nullable CopyState cause() {
        return cause;
    }

    boolean isUp() {
        return !scene.isFaulty() || scene.scheduler.now() >= downUntilMs;
    }

    long partition() {
        return partition;
    }

    SourceSight sight() {
        return new SourceSight(CLUSTER.toString(), streamId, 1);
    }
}
