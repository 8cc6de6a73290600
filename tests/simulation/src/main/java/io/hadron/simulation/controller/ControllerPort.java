package io.hadron.simulation.controller;

import io.hadron.core.model.NodeId;
import io.hadron.simulation.world.Dice;
import io.hadron.simulation.world.Links;
import io.hadron.simulation.world.Scheduler;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * The connection to the cluster controller. Commands may be lost, or be applied without an answer.
 */
public final class ControllerPort {

    private final SimController controller;
    private final Scheduler scheduler;
    private final Links links;
    private final Dice dice;
    private long awayUntil;

    public ControllerPort(SimController controller, Scheduler scheduler, Links links, Dice dice) {
        this.controller = controller;
        this.scheduler = scheduler;
        this.links = links;
        this.dice = dice;
    }

    /** The controller's state, for direct access without the network. */
    public SimController controller() {
        return controller;
    }

    /** Leaves the controller without a leader for a while. */
    public void goAway(long durationMs) {
        awayUntil = Math.max(awayUntil, scheduler.now() + durationMs);
    }

    public void comeBack() {
        awayUntil = 0;
    }

    public boolean isAway() {
        return scheduler.now() < awayUntil;
    }

    /** Sends a command. The answer may be lost even though the command was applied. */
    public <T> void submit(NodeId from, Supplier<T> command, Consumer<T> reply) {
        links.send(
                from,
                Links.CONTROLLER,
                () -> {
                    // A deposed leader may have committed the command but can no longer answer.
                    if (isAway() && dice.chance(0.8)) {
                        return;
                    }
                    T answer = command.get();
                    if (!isAway()) {
                        links.send(Links.CONTROLLER, from, () -> reply.accept(answer));
                    }
                });
    }

    /** Like {@link #submit(NodeId, Supplier, Consumer)}, but ignores the answer. */
    public void submit(NodeId from, Runnable command) {
        submit(
                from,
                () -> {
                    command.run();
                    return true;
                },
                done -> {});
    }
}
