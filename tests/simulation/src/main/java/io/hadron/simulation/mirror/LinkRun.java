package io.hadron.simulation.mirror;

import io.hadron.core.mirror.CopyState;
import io.hadron.core.model.NodeId;
import io.hadron.history.Rule;
import io.hadron.simulation.broker.Broker;
import io.hadron.simulation.broker.CopyDoor;
import io.hadron.simulation.client.Orders;
import io.hadron.simulation.client.SimOrderClient;
import io.hadron.simulation.client.Surroundings;
import io.hadron.simulation.controller.MirrorObjects;
import io.hadron.simulation.controller.MirrorPlan;
import io.hadron.simulation.controller.MirrorPlan.Feature;
import io.hadron.simulation.world.Situation;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * The part of a run that concerns the mirror: its copiers, groups and retention, and its promotion.
 */
final class LinkRun {
    private static final int TICK_MS = 80;
    private static final int OWN_WRITES = 3;

    private final Scene scene;
    private final Surroundings around;
    private final long mirror;
    private final Route route;
    private final MirrorChecker checker;
    private final SimOrderClient writer;
    private final Map<NodeId, SimCopier> copiers = new TreeMap<>();
    private final @Nullable Followers followers;
    private final @Nullable Audience locals;
    private boolean promoted;

    LinkRun(Scene scene, Surroundings around, Orders orders, int faultyMs) {
        this.scene = scene;
        this.around = around;
        this.mirror = scene.partition(MirrorObjects.MIRROR);
        this.route = new Route(scene, around, orders, faultyMs);
        this.checker = new MirrorChecker(scene, route);
        this.writer =
                new SimOrderClient(
                        around.forClient(), orders, new SimOrderClient.Targets(mirror, null, null));
        MirrorPlan plan = scene.plan;
        this.followers = plan.has(Feature.GROUP) ? new Followers(scene, checker) : null;
        this.locals =
                plan.has(Feature.LOCAL_GROUP)
                        ? new Audience(scene, around, MirrorObjects.MIRROR, MirrorObjects.LOCALS)
                        : null;
        scene.repeat(TICK_MS, () -> true, this::tick);
        // A mirror must refuse these writes.
        scene.repeat(faultyMs, scene::isFaulty, writer::write);
        if (plan.has(Feature.TRIMS) && scene.dice.chance(0.6)) {
            scene.trimNowAndThen(mirror);
        }
        if (plan.has(Feature.PROMOTION) && scene.dice.chance(0.7)) {
            scene.scheduler.after(scene.dice.between(faultyMs / 3, faultyMs), this::promote);
        }
    }

    private void tick() {
        copiers.values().removeIf(copier -> !copier.tick());
        for (NodeId node : scene.cluster.nodes()) {
            Broker process = scene.cluster.process(node);
            long term = SimCopier.termOf(process, mirror);
            if (process != null && term > 0) {
                copiers.computeIfAbsent(
                        node,
                        _ ->
                                new SimCopier(
                                        scene,
                                        route,
                                        checker,
                                        new CopyDoor(process, mirror),
                                        term));
            }
        }
        if (!scene.isFaulty() && scene.plan.has(Feature.PROMOTION) && !promoted && isCopyOver()) {
            promote();
        }
    }

    private void promote() {
        boolean behind = scene.end(mirror) != scene.end(route.partition());
        scene.promote(MirrorObjects.MIRROR, behind);
        scene.reached(behind ? Situation.PROMOTED_BEHIND : Situation.PROMOTED_CAUGHT_UP);
        promoted = true;
        checker.promoted();
        scene.repeat(150, () -> writer.receipts() < OWN_WRITES, writer::write);
        if (followers != null) {
            followers.takeOver(around);
        }
    }

    /** Whether the mirror has stopped, or has caught up and says so. */
    private boolean isCopyOver() {
        if (checker.isStopped()) {
            return true;
        }
        long end = scene.end(route.partition());
        return route.cause() == null
                && !route.willDiverge()
                && copiers.values().stream()
                        .map(SimCopier::status)
                        .anyMatch(status ->
                                status.state() == CopyState.COPYING
                                        && status.end() == end
                                        && status.lagMs() == 0)
                && scene.stream(MirrorObjects.MIRROR).copy().part(0).lostOffsets()
                        == checker.copied().lostOffsets()
                && (followers == null || followers.hasCaughtUp());
    }

    List<String> unfinished() {
        List<String> left = new ArrayList<>();
        if (!promoted && (scene.plan.has(Feature.PROMOTION) || !isCopyOver())) {
            left.add(
                    "the mirror has neither caught up nor stopped: "
                            + checker.copied()
                            + copiers.values().stream().map(SimCopier::status).toList());
        }
        if (promoted && writer.receipts() < OWN_WRITES) {
            left.add("the promoted mirror takes no writes");
        }
        if ((followers != null && !followers.isDone()) || (locals != null && !locals.isDone())) {
            left.add("a group of the mirror has work left");
        }
        return left;
    }

    void finish() {
        checker.finish();
        if (followers != null) {
            followers.finish();
        }
        if (locals != null) {
            locals.check(Rule.M1_TRUE_COPY, _ -> false);
        }
    }
}
