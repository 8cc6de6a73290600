package io.hadron.simulation.broker;

import io.hadron.control.compaction.Cleaner;
import io.hadron.control.compaction.CleanerSizes;
import io.hadron.control.stream.StreamController;
import io.hadron.core.compaction.KeyMap;
import io.hadron.core.model.NodeId;
import io.hadron.simulation.controller.SimController;
import io.hadron.simulation.sabotage.CompactionSabotage;
import io.hadron.simulation.sabotage.PlantedBug;
import io.hadron.simulation.world.Dice;
import java.util.List;

/** The cleaner of one process, with a tiny map and short steps. */
final class SimCleaner {
    private final Broker broker;

    private final Dice dice;
    private final Cleaner cleaner;

    SimCleaner(Broker broker, Dice dice) {
        this.broker = broker;

        this.dice = dice;
        this.cleaner =
                new Cleaner(
                        step -> broker.life().after(dice.between(0, 2), step),
                        _ -> {},
                        broker.buffers(),
                        new CleanerSizes(
                                KeyMap.SLOT_BYTES * dice.pick(List.of(6, 16, 100)),
                                dice.pick(List.of(500, 2_000, 8_000)),
                                dice.pick(List.of(1, 1_000))));
        broker.life().after(1, this::work);
    }

    private void work() {
        broker.life().after(dice.between(20, 80), this::work);
        broker.inTurn(this::check);
    }

    private void check() {
        SimController controller = broker.controller();
        controller.groups().stream().filter(controller::isCompacted).forEach(this::check);
    }

    private void check(long group) {
        StreamController partition = broker.partitions().partition(group);
        if (partition == null) {
            return;
        }
        CompactionSabotage.meddle(
                broker.bug(),
                partition,
                broker.partitions().consumersOf(group),
                broker.directory().written(broker.node()));
        if (broker.bug() == PlantedBug.TOMBSTONES_BY_TIMER && partition.isServing()) {
            for (NodeId node : broker.directory().nodes()) {
                if (!node.equals(broker.node())) {
                    broker.inbox()
                            .received(node, group, CompactionSabotage.agreement(partition), null);
                }
            }
        }
        cleaner.check(partition);
        if (cleaner.failing() > 0) {
            broker.audit()
                    .problem(
                            "V1: a pass on node "
                                    + broker.node()
                                    + " has failed: "
                                    + partition.compaction().failure());
        }
    }
}
