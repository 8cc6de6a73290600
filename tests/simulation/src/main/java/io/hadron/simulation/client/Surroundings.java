package io.hadron.simulation.client;

import io.hadron.core.model.NodeId;
import io.hadron.history.History;
import io.hadron.simulation.broker.Broker;
import io.hadron.simulation.broker.ChannelLink;
import io.hadron.simulation.broker.CompactedLink;
import io.hadron.simulation.broker.Directory;
import io.hadron.simulation.broker.PipelineLink;
import io.hadron.simulation.world.Dice;
import io.hadron.simulation.world.Network;
import io.hadron.simulation.world.Scheduler;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * The environment of a simulated client. The client can wait, call the presumed leader, ask any
 * node for the leader, and record observations.
 */
public final class Surroundings {

    private final Scheduler scheduler;
    private final Network network;
    private final Directory directory;
    private final History history;
    private final Dice dice;
    private NodeId target;
    private BooleanSupplier lull = () -> false;

    /**
     * @param directory finds the process that receives a message on its arrival
     */
    public Surroundings(
            Scheduler scheduler, Network network, Directory directory, History history, Dice dice) {
        this.scheduler = scheduler;
        this.network = network;
        this.directory = directory;
        this.history = history;
        this.dice = dice;
        this.target = directory.nodes().getFirst();
    }

    /** A copy with independent random numbers, for another client. */
    public Surroundings forClient() {
        Surroundings copy = new Surroundings(scheduler, network, directory, history, dice.split());
        copy.lull = lull;
        return copy;
    }

    /** Keeps the clients of later copies away from the cluster while the condition holds. */
    public void restWhile(BooleanSupplier condition) {
        lull = condition;
    }

    boolean rests() {
        return lull.getAsBoolean();
    }

    long now() {
        return scheduler.now();
    }

    void after(long delayMs, Runnable action) {
        scheduler.after(delayMs, action);
    }

    /** Sends a message to the presumed leader. */
    void call(Consumer<Broker> arrival) {
        if (rests()) {
            return;
        }
        NodeId to = target;
        network.send(() -> at(to, arrival));
    }

    /**
     * Sends a message to the process that a random node takes for the leader of a control group.
     */
    void callLeader(long group, Consumer<Broker> arrival) {
        Broker process = presumedLeader(group);
        if (process != null) {
            network.send(() -> at(process.node(), arrival));
        }
    }

    private void at(NodeId node, Consumer<Broker> arrival) {
        Broker process = directory.process(node);
        if (process != null) {
            process.life().run(() -> arrival.accept(process));
        }
    }

    /** Asks a random node for the leader, after the presumed leader did not answer or refused. */
    void locate() {
        NodeId anyone = dice.pick(directory.nodes());
        network.send(() ->
                at(
                        anyone,
                        broker -> {
                            NodeId leader = broker.leader();
                            network.send(() -> target = leader == null ? anyone : leader);
                        }));
    }

    /** Sends a message from the broker to this client. */
    void reply(Runnable arrival) {
        network.send(arrival);
    }

    /** The process at the presumed leader, to detect when it changes; null if the node is down. */
    @Nullable Broker process() {
        return directory.process(target);
    }

    boolean isReplicated() {
        return directory.nodes().size() > 1;
    }

    History history() {
        return history;
    }

    Dice dice() {
        return dice;
    }

    /**
     * Connects to the process that a random node takes for the leader of a control group. Returns
     * null if either is down.
     */
    @Nullable ChannelLink connect(long group, ChannelLink.Listener listener) {
        Broker process = presumedLeader(group);
        return process == null ? null : new ChannelLink(process, group, dice, listener);
    }

    /** Like {@link #connect}, for the clients of a pipeline. */
    public @Nullable PipelineLink connectToPipeline(long group, ChannelLink.Listener listener) {
        Broker process = presumedLeader(group);
        return process == null ? null : new PipelineLink(process, group, dice, listener);
    }

    /** Returns the link if it is usable, or else a new one to the compacted stream. */
    @Nullable CompactedLink reconnect(@Nullable CompactedLink link, long group) {
        if (link != null && link.isUsable()) {
            return link;
        }
        Broker process = presumedLeader(group);
        return process == null ? null : new CompactedLink(process, group, dice);
    }

    private @Nullable Broker presumedLeader(long group) {
        Broker asked = directory.process(dice.pick(directory.nodes()));
        NodeId leader = asked == null ? null : asked.leader(group);
        return leader == null ? null : directory.process(leader);
    }
}
