package io.hadron.simulation.workflow;

import io.hadron.core.cluster.planner.TransactionStream;
import io.hadron.core.model.StageSpec;
import io.hadron.simulation.broker.SimEvent;
import io.hadron.simulation.client.EventSender;
import io.hadron.simulation.client.Surroundings;
import io.hadron.simulation.cluster.RunScene;
import io.hadron.simulation.controller.WorkflowPlan;
import io.hadron.simulation.world.Dice;
import io.hadron.simulation.world.Life;
import java.util.ArrayList;
import java.util.List;

/**
 * Publishes orders and their replies. A reply comes early, late, delayed, several times or never.
 */
final class Customers {
    private final RunScene scene;
    private final Dice dice;
    private final EventSender sender;
    private final boolean transactions;
    private final int keys;
    private final double delays;
    private int sent;

    Customers(RunScene scene, Surroundings around) {
        this.scene = scene;
        this.dice = scene.dice.split();
        this.transactions =
                scene.controller().plan() instanceof WorkflowPlan plan && plan.transactions();
        this.sender =
                new EventSender(
                        around,
                        scene.partition(WorkflowPlan.INPUT),
                        transactions ? scene.partition(TransactionStream.NAME) : -1);
        this.keys = dice.pick(List.of(1, 3, 20));
        this.delays = dice.pick(List.of(0.0, 0.1, 0.4));
    }

    /**
     * @param replies the most replies to the order
     */
    void order(int replies) {
        List<String> batch = new ArrayList<>();
        do {
            String key = dice.chance(0.08) ? "" : "key" + dice.between(1, keys);
            batch.add(event(dice.chance(0.2) ? Graphs.AWAITED_TRIGGER : Graphs.TRIGGER, key));
            for (int i = dice.between(0, replies); i > 0; i--) {
                String type = dice.pick(Graphs.REPLIES);
                if (dice.chance(0.3)) {
                    batch.add(dice.between(0, batch.size()), event(type, key));
                } else {
                    scene.scheduler.after(
                            dice.between(0, 1_200),
                            () -> {
                                if (scene.isFaulty()) {
                                    send(List.of(event(type, key)));
                                }
                            });
                }
            }
        } while (batch.size() < 8 && dice.chance(0.3));
        send(batch);
    }

    /** Publishes an event that ends the wait, and starts no instance. */
    void reply(StageSpec.Await await, String key) {
        send(List.of(event(await.types().getFirst().replace("*", "yes"), key)));
    }

    private String event(String type, String key) {
        long dueMs =
                scene.isFaulty() && dice.chance(delays)
                        ? Life.EPOCH_MS + scene.scheduler.now() + dice.between(1, 800)
                        : 0;
        return new SimEvent("e" + sent++, type, key, dueMs).value();
    }

    private void send(List<String> values) {
        if (transactions && scene.isFaulty() && dice.chance(0.5)) {
            sender.transact(values);
        } else {
            sender.publish(values);
        }
    }
}
