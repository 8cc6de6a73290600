package io.hadron.simulation.cluster;

import io.hadron.control.session.Reply;
import io.hadron.core.cluster.MetadataCommand;
import io.hadron.core.cluster.MetadataOutcome;
import io.hadron.core.cluster.planner.SystemStreams;
import io.hadron.core.model.ControlGroupKind;
import io.hadron.core.model.NodeId;
import io.hadron.core.model.QualifiedName;
import io.hadron.core.model.SchemaObject.StreamInfo;
import io.hadron.history.History;
import io.hadron.history.Observation;
import io.hadron.history.Rule;
import io.hadron.history.Violation;
import io.hadron.simulation.broker.Broker;
import io.hadron.simulation.broker.CopyDoor;
import io.hadron.simulation.broker.PublishedLog;
import io.hadron.simulation.controller.SimController;
import io.hadron.simulation.sabotage.PlantedBug;
import io.hadron.simulation.world.Crash;
import io.hadron.simulation.world.Dice;
import io.hadron.simulation.world.Lane;
import io.hadron.simulation.world.Links;
import io.hadron.simulation.world.Scheduler;
import io.hadron.simulation.world.Trace;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BiConsumer;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The cluster of a run without the plain load, as its clients and checkers use it. */
public class RunScene {
    private static final int PATIENCE_MS = 700;

    public final Cluster cluster;
    public final Scheduler scheduler;
    public final History history;
    public final PlantedBug bug;
    public final Dice dice;

    private final Map<Long, PublishedLog> logs = new HashMap<>();
    private final Set<Enum<?>> reached = new HashSet<>();
    private boolean healed;

    public RunScene(
            Cluster cluster, Scheduler scheduler, History history, PlantedBug bug, Dice dice) {
        this.cluster = cluster;
        this.scheduler = scheduler;
        this.history = history;
        this.bug = bug;
        this.dice = dice;
        watchNewLogs();
    }

    public final SimController controller() {
        return cluster.port().controller();
    }

    /** Applies a command, and returns false if the controller has refused it. */
    public final boolean apply(MetadataCommand command) {
        MetadataOutcome outcome = controller().apply(command);
        watchNewLogs();
        return !(outcome instanceof MetadataOutcome.Rejected);
    }

    private void watchNewLogs() {
        for (StreamInfo stream : controller().state().streams()) {
            long partition = partition(stream.name());
            if (!SystemStreams.contains(stream.name()) && !logs.containsKey(partition)) {
                PublishedLog log = new PublishedLog();
                logs.put(partition, log);
                cluster.audit().watch(partition, log::committed);
            }
        }
    }

    public final StreamInfo stream(QualifiedName name) {
        return Objects.requireNonNull(controller().state().stream(name));
    }

    public final long partition(QualifiedName stream) {
        return controlGroup(ControlGroupKind.SPC, stream);
    }

    public final long controlGroup(ControlGroupKind kind, QualifiedName stream) {
        return controlGroup(kind, stream, 0);
    }

    public final long controlGroup(ControlGroupKind kind, QualifiedName stream, int partition) {
        return controller()
                .state()
                .controlGroupsOf(kind, stream(stream).id())
                .get(partition)
                .id()
                .value();
    }

    /** Returns the records that were ever committed in a partition. */
    public final PublishedLog log(long partition) {
        return Objects.requireNonNull(logs.get(partition));
    }

    public final boolean hasIntents() {
        return logs.values().stream().anyMatch(PublishedLog::hasIntents);
    }

    public final long end(long partition) {
        return cluster.audit().committedEnd(partition);
    }

    /**
     * Cuts a leader off from the cluster, in runs with cuts. It goes on serving clients after it is
     * deposed.
     */
    public final void isolateLeader(long group) {
        Broker leader = cluster.leader(group);
        if (healed || leader == null || leader.life().faults().mixture().wire().cuts() == 0) {
            return;
        }
        Links links = cluster.links();
        NodeId node = leader.node();
        int durationMs = dice.between(1_000, 4_000);
        Stream.concat(cluster.nodes().stream(), Stream.of(Links.CONTROLLER))
                .filter(other -> !other.equals(node))
                .forEach(other -> {
                    links.cut(node, other);
                    links.cut(other, node);
                    scheduler.after(durationMs, () -> links.mend(node, other));
                    scheduler.after(durationMs, () -> links.mend(other, node));
                });
    }

    /** Runs an action at random intervals, as long as the condition holds. */
    public final void repeat(int mostMs, BooleanSupplier condition, Runnable action) {
        scheduler.after(
                dice.between(1, mostMs),
                () -> {
                    if (condition.getAsBoolean()) {
                        action.run();
                        repeat(mostMs, condition, action);
                    }
                });
    }

    public final void heal() {
        healed = true;
        // A process counts as stopped for a group even after its replica was deleted. The balancer
        // may need it again.
        for (NodeId node : cluster.nodes()) {
            Broker process = cluster.process(node);
            if (process != null
                    && controller().groups().stream()
                            .anyMatch(group ->
                                    process.hasGivenUp(group) && process.replica(group) == null)) {
                process.life().end(new Crash(Crash.Kind.PROCESS, "kill"));
            }
        }
    }

    /** Wakes the dormant partitions, since the final read needs leaders. */
    public final void useAll() {
        for (long group : controller().groups()) {
            Broker process = presumedLeader(group);
            if (process != null) {
                process.inTurn(() -> process.partitions().partition(group));
            }
        }
    }

    public final boolean isFaulty() {
        return !healed;
    }

    public final void reached(Enum<?> situation) {
        if (reached.add(situation)) {
            history.add(new Observation.Reached(situation.name()));
        }
    }

    public final void trace(String who, Supplier<String> text) {
        Trace.print(scheduler.now(), who, text);
    }

    public void broken(Rule rule, String text) {
        cluster.audit().problem(new Violation(rule, text).toString());
    }

    /** Returns the process that a random node takes for the leader, or null if either is down. */
    public final @Nullable Broker presumedLeader(long group) {
        Broker asked = cluster.process(dice.pick(cluster.nodes()));
        NodeId leader = asked == null ? null : asked.leader(group);
        return leader == null ? null : cluster.process(leader);
    }

    /**
     * Sends a request to the presumed leader. The answer comes once: null after a failure or a
     * silence.
     */
    public final <T> void call(
            long group, BiConsumer<CopyDoor, Reply<T>> request, Consumer<@Nullable T> answer) {
        AtomicBoolean over = new AtomicBoolean();
        Consumer<@Nullable T> once =
                value -> {
                    if (!over.getAndSet(true)) {
                        answer.accept(value);
                    }
                };
        Broker leader = presumedLeader(group);
        if (leader == null || cluster.clients().breaksConnection(dice)) {
            scheduler.after(1, () -> once.accept(null));
            return;
        }
        Lane lane = cluster.clients().lane();
        Reply<T> reply =
                Reply.of(
                        value -> lane.send(() -> once.accept(value)),
                        failure -> {
                            trace("copier", failure::getMessage);
                            lane.send(() -> once.accept(null));
                        });
        lane.send(() -> leader.inTurn(() -> request.accept(new CopyDoor(leader, group), reply)));
        scheduler.after(PATIENCE_MS, () -> once.accept(null));
    }
}
