package io.hadron.simulation.ledger;

import io.hadron.control.log.ReplicaLog;
import io.hadron.core.cluster.MetadataCommand;
import io.hadron.core.cluster.document.ChangeSet;
import io.hadron.core.cluster.document.DesiredObject;
import io.hadron.core.cluster.document.Origin;
import io.hadron.core.model.FeatureLevel;
import io.hadron.core.model.Labels;
import io.hadron.core.model.StageSpec;
import io.hadron.core.model.StreamSpec;
import io.hadron.core.pipeline.model.InstancePhase;
import io.hadron.core.pipeline.view.InstanceView;
import io.hadron.simulation.broker.Broker;
import io.hadron.simulation.cluster.RunScene;
import io.hadron.simulation.controller.Load;
import io.hadron.simulation.controller.WorkflowPlan;
import io.hadron.simulation.sabotage.LedgerSabotage;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Carries out the retention and the pause of a {@link ShopPlan}, and reads the keys of outputs. */
final class DefaultTrials {
    private final Shop shop;
    private final RunScene scene;
    private final Clerk clerk;

    /** By offset in the stream of results. */
    private final Map<Long, String> keys = new HashMap<>();

    DefaultTrials(Shop shop, Clerk clerk) {
        this.shop = shop;
        this.scene = shop.scene;
        this.clerk = clerk;
    }

    void begin() {
        if (shop.plan.shortRetention()) {
            shortenRetention();
        }
        if (shop.plan.longPause()) {
            scene.scheduler.after(scene.dice.between(300, 2_000), this::pause);
        }
        if (shop.plan.defaults() && scene.controller().load() != Load.DISASTERS) {
            scene.cluster
                    .audit()
                    .watch(
                            scene.partition(WorkflowPlan.RESULTS),
                            batch -> keys.putAll(shop.records.keys(batch)));
        }
    }

    private void shortenRetention() {
        StreamSpec spec =
                scene.stream(WorkflowPlan.INPUT)
                        .spec()
                        .withRetention(LedgerSabotage.retention(scene.bug, ShopPlan.SHORT_TIME));
        var wish = new DesiredObject(WorkflowPlan.INPUT, Labels.NONE, spec, Origin.NONE);
        ChangeSet changes =
                ChangeSet.apply(
                        "", List.of(wish), ChangeSet.Options.NONE.allowing(List.of(wish.ref())));
        if (!scene.apply(MetadataCommand.ApplyChangeSet.of(changes, 0))) {
            throw new IllegalStateException("the retention of the shop's input was refused");
        }
    }

    private void pause() {
        int lengthMs = scene.dice.between(1_500, 3_000);
        shop.resumeMs = scene.scheduler.now() + lengthMs;
        setPaused(true);
        scene.scheduler.after(lengthMs, () -> setPaused(false));
    }

    private void setPaused(boolean paused) {
        shop.partitions.forEach(partition -> clerk.setPaused(partition, paused));
    }

    /** Tells whether every running process has heard of the level with the safe defaults. */
    boolean haveAllHeard() {
        return scene.cluster.nodes().stream()
                .allMatch(node -> {
                    Broker process = scene.cluster.process(node);
                    return process == null
                            || process.metadata().view().featureLevel()
                                    >= FeatureLevel.SAFE_DEFAULTS;
                });
    }

    /** Tells whether an instance must still go with the retention. Dead letters stay. */
    boolean awaitsExpiry() {
        return shop.plan.awaitsExpiry()
                && scene.controller().state().featureLevel() >= FeatureLevel.SAFE_DEFAULTS
                && shop.partitions.stream()
                        .flatMap(partition -> partition.instances().stream())
                        .anyMatch(instance -> instance.phase() != InstancePhase.DEAD_LETTERED);
    }

    void finish() {
        for (ShopPartition partition : shop.partitions) {
            partition.instances().forEach(each -> readOutputs(partition.order(each), each));
            Broker leader = scene.cluster.leader(partition.at.getGroup());
            ReplicaLog log = leader == null ? null : leader.replica(partition.at.getGroup());
            if (shop.plan.shortRetention() && log != null && log.lowMark() > 0) {
                scene.reached(ShopSituation.INPUT_EXPIRED);
            }
        }
    }

    private void readOutputs(String order, InstanceView instance) {
        List<StageSpec> stages = instance.graph().spec().stages();
        for (int position = 0; position < stages.size(); position++) {
            StageSpec stage = stages.get(position);
            for (int output = 0; output < stage.outputs().size(); output++) {
                if (stage.outputs().get(output).stream() != null) {
                    instance.values(position, output)
                            .forEach(value -> readOutput(order, stage, value.offset()));
                }
            }
        }
    }

    private void readOutput(String order, StageSpec stage, long offset) {
        String key = keys.get(offset);
        if (key != null) {
            scene.reached(ShopSituation.KEY_OF_OUTPUT_READ);
            shop.ledger.published(order, stage.name(), LedgerSabotage.outputKey(scene.bug, key));
        }
    }
}
