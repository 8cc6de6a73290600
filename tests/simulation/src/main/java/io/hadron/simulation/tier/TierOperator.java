package io.hadron.simulation.tier;

import io.hadron.control.session.Reply;
import io.hadron.control.stream.StreamController;
import io.hadron.core.cluster.MetadataCommand;
import io.hadron.core.cluster.document.ChangeSet;
import io.hadron.core.model.ControlGroupKind;
import io.hadron.core.model.NodeId;
import io.hadron.core.model.ObjectRef;
import io.hadron.core.model.StreamSpec;
import io.hadron.simulation.broker.Broker;
import io.hadron.simulation.cluster.MajorityLoss;
import io.hadron.simulation.cluster.RunScene;
import io.hadron.simulation.controller.TierPlan;
import io.hadron.simulation.controller.TierPlan.Feature;
import io.hadron.simulation.world.Life;
import io.hadron.simulation.world.TierSituation;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Creates groups, and trims, changes, recovers and deletes the stream while the faults last. */
final class TierOperator {
    final List<TierGroup> groups = new ArrayList<>();
    private final RunScene scene;
    private final TierPlan plan;
    private final TierChecker checker;
    private boolean turnedOff;
    private boolean recovered;

    TierOperator(
            RunScene scene, TierPlan plan, TierChecker checker, TierReader reader, int faultyMs) {
        this.scene = scene;
        this.plan = plan;
        this.checker = checker;
        if (plan.has(Feature.GROUP)) {
            addGroup("early");
        }
        once(Feature.LATE_GROUP, faultyMs, () -> addGroup("late"));
        once(Feature.LATE_TIER, faultyMs, () -> setLocal(true));
        once(Feature.DELETION, faultyMs, this::delete);
        once(
                Feature.FORCED_RECOVERY,
                faultyMs / 2 + 1,
                () -> scene.repeat(200, () -> isActive() && !recovered, () -> recover(reader)));
        if (plan.has(Feature.SWITCHES)) {
            scene.repeat(1_800, this::isActive, () -> setLocal(!isTiered()));
        }
        if (plan.has(Feature.TRIMS)) {
            scene.repeat(1_200, this::isActive, this::trim);
        }
    }

    private boolean isActive() {
        return scene.isFaulty() && checker.group() != null;
    }

    private void once(Feature feature, int faultyMs, Runnable action) {
        if (plan.has(feature)) {
            scene.scheduler.after(
                    scene.dice.between(faultyMs / 4, faultyMs - 1),
                    () -> {
                        if (isActive()) {
                            action.run();
                        }
                    });
        }
    }

    private StreamSpec spec() {
        return scene.stream(TierPlan.STREAM).spec();
    }

    boolean isTiered() {
        return spec().retention().isTiered();
    }

    private void addGroup(String name) {
        groups.add(new TierGroup(scene, checker, name));
    }

    private void setLocal(boolean tiered) {
        if (scene.apply(plan.stream(spec(), tiered)) && checker.tierEnd() > checker.first()) {
            turnedOff |= !tiered;
            if (turnedOff) {
                scene.reached(
                        tiered
                                ? TierSituation.TIER_TURNED_ON_AGAIN
                                : TierSituation.TIER_TURNED_OFF);
            }
        }
    }

    private void trim() {
        Broker broker = scene.presumedLeader(checker.partition);
        if (broker != null) {
            broker.inTurn(() -> trim(broker.partitions().partition(checker.partition)));
        }
    }

    private void trim(@Nullable StreamController partition) {
        if (partition == null || !partition.isServing()) {
            return;
        }
        long before =
                Math.min(
                        partition.log().committedEnd(),
                        partition.firstOffset()
                                + scene.dice.between(1, scene.dice.chance(0.2) ? 100 : 12));
        scene.trace(
                "operator", () -> "trims before " + before + " on node " + partition.log().node());
        checker.trimRequested(before);
        Reply<Long> reply =
                Reply.of(checker::toldFirst, failure -> checker.failed(partition, failure));
        if (partition.spec().isDense()) {
            partition.start().raise(before, reply);
        } else {
            partition.trim(before, reply);
        }
    }

    private void recover(TierReader reader) {
        var loss =
                new MajorityLoss(
                        scene,
                        checker.partition,
                        scene.controlGroup(ControlGroupKind.SCC, TierPlan.STREAM));
        if (!loss.isPossible()) {
            return;
        }
        NodeId survivor = scene.controller().group(checker.partition).leader();
        boolean mayLoseUploaded =
                scene.cluster.written(survivor).bounds(checker.partition).lowMark()
                        < checker.tierEnd();
        if (!mayLoseUploaded && scene.dice.chance(0.9)) {
            return;
        }
        recovered = true;
        loss.strike();
        long end = scene.end(checker.partition);
        scene.trace("operator", () -> "recovers a log that ends at " + end);
        checker.log.lost(end, checker.tierEnd());
        groups.forEach(group -> group.lost(Math.max(end, checker.tierEnd())));
        reader.seek(0);
        if (end < checker.tierEnd()) {
            scene.reached(TierSituation.LOG_SHORTER_THAN_TIER);
        }
    }

    private void delete() {
        StreamSpec spec = spec();
        List<ObjectRef> all = new ArrayList<>(List.of(ObjectRef.stream(TierPlan.STREAM)));
        groups.forEach(group -> all.add(ObjectRef.group(group.name)));
        ChangeSet deletion = ChangeSet.deletion("", all, ChangeSet.Options.NONE.allowing(all));
        if (!scene.apply(
                MetadataCommand.ApplyChangeSet.of(
                        deletion, Life.EPOCH_MS + scene.scheduler.now()))) {
            throw new IllegalStateException("the deletion was refused");
        }
        // The new stream fails if too few nodes are left.
        scene.apply(plan.stream(spec, false));
    }
}
