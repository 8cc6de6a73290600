package io.hadron.simulation.client;

import io.hadron.simulation.broker.SimEvent;
import io.hadron.simulation.controller.PipelineSetup;
import io.hadron.simulation.world.Dice;
import io.hadron.simulation.world.Life;
import java.util.List;
import java.util.stream.Stream;

/**
 * Publishes events for a pipeline. Some go in a transaction, which may be rolled back or forgotten.
 */
public final class SimEventSource {
    private static final List<String> TYPES =
            List.of(
                    "order.created",
                    "order.created",
                    "order.created",
                    "order.paid",
                    "order.paid",
                    "parcel.sent",
                    "");
    private final Surroundings around;
    private final Dice dice;

    private final String name;
    private final boolean delays;
    private final int keys;
    private final EventSender sender;
    private int sent;
    private boolean finished;

    /**
     * @param delays whether some events have a delay
     */
    public SimEventSource(Surroundings around, PipelineSetup setup, String name, boolean delays) {
        this.around = around;
        this.dice = around.dice();
        this.sender = new EventSender(around, setup.input(), setup.controller());
        this.name = name;
        this.delays = delays;
        this.keys = dice.pick(List.of(3, 12));
        around.after(1, this::work);
    }

    public void finish() {
        finished = true;
    }

    private void work() {
        if (finished) {
            return;
        }
        around.after(dice.between(20, 160), this::work);
        List<String> values = Stream.generate(this::event).limit(dice.between(1, 3)).toList();
        if (dice.chance(0.2)) {
            sender.transact(values);
        } else {
            sender.publish(values);
        }
    }

    private String event() {
        String key = dice.chance(0.2) ? "" : "key" + dice.between(1, keys);
        long dueMs =
                delays && dice.chance(0.1)
                        ? Life.EPOCH_MS + around.now() + dice.between(1, 800)
                        : 0;
        return new SimEvent(name + "-" + sent++, dice.pick(TYPES), key, dueMs).value();
    }
}
