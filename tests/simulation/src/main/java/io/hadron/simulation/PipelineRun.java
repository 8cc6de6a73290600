package io.hadron.simulation;

import io.hadron.control.consumer.ConsumerController;
import io.hadron.control.log.ReplicaLog;
import io.hadron.control.pipeline.PipelineTerm;
import io.hadron.control.session.Reply;
import io.hadron.control.stream.StreamController;
import io.hadron.core.cluster.MetadataCommand;
import io.hadron.core.cluster.MetadataOutcome;
import io.hadron.core.cluster.document.ChangeSet;
import io.hadron.core.cluster.document.DesiredObject;
import io.hadron.core.cluster.document.Origin;
import io.hadron.core.model.Labels;
import io.hadron.core.model.ObjectId;
import io.hadron.core.model.ObjectRef;
import io.hadron.core.model.QualifiedName;
import io.hadron.core.model.SchemaObject.PipelineInfo;
import io.hadron.core.pipeline.model.InstancePhase;
import io.hadron.core.pipeline.view.InstanceView;
import io.hadron.core.pipeline.view.PipelineView;
import io.hadron.history.History;
import io.hadron.history.Observation;
import io.hadron.history.Rule;
import io.hadron.history.Violation;
import io.hadron.proto.batch.ReservedHeaders;
import io.hadron.proto.wire.PipelineAt;
import io.hadron.proto.wire.StageOpenRequest;
import io.hadron.simulation.broker.Broker;
import io.hadron.simulation.broker.Retention;
import io.hadron.simulation.broker.SimEvent;
import io.hadron.simulation.broker.SimRecords;
import io.hadron.simulation.client.SimEventSource;
import io.hadron.simulation.client.SimFollower;
import io.hadron.simulation.client.SimPipelineOperator;
import io.hadron.simulation.client.SimSubscription;
import io.hadron.simulation.client.SimWorker;
import io.hadron.simulation.client.Surroundings;
import io.hadron.simulation.cluster.Cluster;
import io.hadron.simulation.controller.PipelineSetup;
import io.hadron.simulation.controller.SimController;
import io.hadron.simulation.sabotage.PlantedBug;
import io.hadron.simulation.world.Crash;
import io.hadron.simulation.world.Dice;
import io.hadron.simulation.world.Life;
import io.hadron.simulation.world.Mixture;
import io.hadron.simulation.world.Scheduler;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * The part of a run that concerns a pipeline: its clients, its revisions, the retention of its
 * input, and its final state.
 */
final class PipelineRun {
    private static final String INSTANCE =
            ReservedHeaders.INSTANCE + "=" + PipelineSetup.PIPELINE + "/0/";

    private static final QualifiedName NEIGHBOUR = QualifiedName.parse("simulated/neighbour");

    private final Cluster cluster;
    private final Scheduler scheduler;
    private final History history;
    private final Dice dice;
    private final PlantedBug bug;
    private final PipelineSetup setup;
    private final PipelineGraphs graphs;
    private final PipelineAt at;
    private final SimPipelineOperator operator;
    private final SimFollower input;
    private final SimFollower letters;
    private final List<SimEventSource> sources = new ArrayList<>();
    private final List<SimWorker> workers = new ArrayList<>();
    private boolean healed;

    PipelineRun(
            Cluster cluster,
            Scheduler scheduler,
            History history,
            Surroundings around,
            Dice dice,
            PlantedBug bug,
            Mixture mixture) {
        this.cluster = cluster;
        this.scheduler = scheduler;
        this.history = history;
        this.dice = dice;
        this.bug = bug;
        this.setup = Objects.requireNonNull(cluster.port().controller().pipeline());
        this.graphs = new PipelineGraphs(dice);
        this.at =
                PipelineAt.newBuilder()
                        .setGroup(setup.input())
                        .setPipeline(apply(0).id().value())
                        .build();
        this.operator = new SimPipelineOperator(around.forClient(), at);
        this.input = new SimFollower(around.forClient(), setup.input(), this::readInput);
        this.letters =
                new SimFollower(
                        around.forClient(),
                        cluster.port().controller().ids().letters(),
                        record -> readOutput(PipelineSetup.LETTERS, record));
        for (int i = dice.between(1, 2); i > 0; i--) {
            // A delay follows the wall clock. With a wrong clock it would outlast the run.
            sources.add(
                    new SimEventSource(
                            around.forClient(),
                            setup,
                            "source" + i,
                            mixture.control().skewMs() <= 1_000));
        }
        double poison = dice.pick(List.of(0.0, 0.0, 0.03, 0.1));
        for (String stage : PipelineGraphs.STAGES) {
            for (int i = dice.between(1, 2); i > 0; i--) {
                workers.add(
                        new SimWorker(
                                around.forClient(),
                                setup.input(),
                                StageOpenRequest.newBuilder()
                                        .setAt(at)
                                        .setStage(stage)
                                        .setWorker(stage + i)
                                        .setPulls(dice.chance(0.35))
                                        .setWindow(dice.between(2, 8))
                                        .build(),
                                stage.equals("left") ? poison : 0));
            }
        }
        if (dice.chance(0.5)) {
            SimSubscription.watch(around.forClient(), setup.input(), setup.watchers(), false);
        }
        if (dice.chance(0.6)) {
            nowAndThen(5_000, () -> apply(dice.between(0, PipelineGraphs.SHAPES - 1)));
        }
        if (dice.chance(0.4)) {
            nowAndThen(800, this::trimInput);
        }
        if (mixture.deaths().kills() > 0) {
            nowAndThen(1_500, this::killBusyLeader);
        }
        if (dice.chance(0.3)) {
            nowAndThen(4_000, this::toggleNeighbour);
        }
    }

    /**
     * Creates or deletes a pipeline without workers. It shares log records with the checked one,
     * and must not disturb it.
     */
    private void toggleNeighbour() {
        SimController controller = cluster.port().controller();
        var wish = new DesiredObject(NEIGHBOUR, Labels.NONE, graphs.spec(0, false), Origin.NONE);
        List<ObjectRef> refs = List.of(wish.ref());
        change(
                controller.state().pipeline(NEIGHBOUR) == null
                        ? ChangeSet.apply("", List.of(wish), ChangeSet.Options.NONE)
                        : ChangeSet.deletion("", refs, ChangeSet.Options.NONE.allowing(refs)));
    }

    private void change(ChangeSet changes) {
        MetadataOutcome outcome =
                cluster.port().controller().apply(MetadataCommand.ApplyChangeSet.of(changes, 0));
        if (outcome instanceof MetadataOutcome.Rejected) {
            throw new IllegalStateException("a pipeline was refused: " + outcome);
        }
    }

    /** Random deaths seldom meet an output that is on its way. */
    private void killBusyLeader() {
        Broker leader = cluster.leader(setup.consumers());
        PipelineView view = view(consumers());
        if (leader != null && view != null && view.unplaced() > 0) {
            leader.life().end(new Crash(Crash.Kind.PROCESS, "kill"));
        }
    }

    private void nowAndThen(int mostMs, Runnable action) {
        scheduler.after(
                dice.between(1, mostMs),
                () -> {
                    if (!healed) {
                        action.run();
                        nowAndThen(mostMs, action);
                    }
                });
    }

    private PipelineInfo apply(int shape) {
        SimController controller = cluster.port().controller();
        var wish =
                new DesiredObject(
                        PipelineSetup.PIPELINE,
                        Labels.NONE,
                        graphs.spec(shape, bug == PlantedBug.FAN_IN_ONE_SHORT),
                        Origin.NONE);
        change(ChangeSet.apply("", List.of(wish), ChangeSet.Options.NONE));
        PipelineInfo info =
                Objects.requireNonNull(controller.state().pipeline(PipelineSetup.PIPELINE));
        history.add(graphs.revised(info.meta().revision(), shape));
        return info;
    }

    // ------------------------------------------------------------------ streams

    private void readInput(SimRecords.Fetched record) {
        SimEvent event = SimEvent.of(record.value());
        if (event == null) {
            readOutput(PipelineSetup.INPUT, record);
        } else {
            history.add(
                    new Observation.PipelineEvent(
                            record.offset(),
                            record.value(),
                            event.key(),
                            event.matches(),
                            Math.max(0, event.dueMs() - Life.EPOCH_MS)));
        }
    }

    private void readOutput(QualifiedName stream, SimRecords.Fetched record) {
        if (SimEvent.of(record.value()) != null) {
            String instance =
                    record.headers().stream()
                            .filter(header -> header.startsWith(INSTANCE))
                            .findFirst()
                            .orElseThrow();
            String[] parts = instance.substring(INSTANCE.length()).split("#", -1);
            history.add(
                    new Observation.InstanceLetter(
                            Long.parseLong(parts[0]),
                            parts.length > 1 ? Integer.parseInt(parts[1]) : 1,
                            record.value()));
        } else if (record.headers().stream()
                .noneMatch(header -> header.startsWith("hadron-dl-group="))) {
            history.add(new Observation.StageOutput(stream.toString(), record.value()));
        }
    }

    /**
     * Deletes the events that have started their instances, which must then do without the stream.
     */
    private void trimInput() {
        Broker leader = cluster.leader(setup.input());
        if (leader != null) {
            leader.inTurn(() -> trimInput(leader.partitions().consumersOf(setup.input())));
        }
    }

    private void trimInput(@Nullable ConsumerController consumers) {
        PipelineTerm term = consumers == null ? null : consumers.pipelines();
        PipelineView view = view(consumers);
        if (consumers == null || term == null || view == null) {
            return;
        }
        long passed =
                Math.min(
                        input.position(),
                        view.undecided().isEmpty() ? view.head() : view.undecided().firstKey());
        StreamController partition = (StreamController) consumers.partition();
        // The answer comes when the head is committed.
        term.operations()
                .figures(
                        at,
                        Reply.of(
                                _ ->
                                        partition
                                                .shard()
                                                .execute(() -> {
                                                    if (partition.isServing()) {
                                                        Retention.delete(partition, passed);
                                                    }
                                                }),
                                _ -> {}));
    }

    // ------------------------------------------------------------------ the end

    void heal() {
        healed = true;
        sources.forEach(SimEventSource::finish);
        workers.forEach(SimWorker::behave);
        operator.behave();
    }

    void retryParked() {
        workers.forEach(SimWorker::recover);
        operator.retryParked();
    }

    private @Nullable ConsumerController consumers() {
        Broker leader = cluster.leader(setup.consumers());
        return leader == null ? null : leader.partitions().consumersOf(setup.input());
    }

    private @Nullable PipelineView view(@Nullable ConsumerController consumers) {
        PipelineTerm term = consumers == null ? null : consumers.pipelines();
        return term == null ? null : term.view().pipeline(new ObjectId(at.getPipeline()));
    }

    /**
     * Whether all events are read, all outputs are placed, and every instance has ended, is parked,
     * or waits for its key.
     */
    boolean isAtRest() {
        ConsumerController consumers = consumers();
        PipelineView view = view(consumers);
        return consumers != null
                && view != null
                && view.head() == consumers.partition().log().endOffset()
                && view.undecided().isEmpty()
                && view.unplaced() == 0
                && view.instances(0, false)
                        .map(InstanceView::phase)
                        .allMatch(phase ->
                                phase.isEnded()
                                        || phase == InstancePhase.PARKED
                                        || phase == InstancePhase.BEHIND_KEY);
    }

    boolean isQuiet() {
        PipelineView view = view(consumers());
        return view != null
                && view.counts().open() == 0
                && isAtRest()
                && isAtEnd(input)
                && isAtEnd(letters);
    }

    private boolean isAtEnd(SimFollower reader) {
        Broker leader = cluster.leader(reader.partition());
        ReplicaLog log = leader == null ? null : leader.replica(reader.partition());
        return log != null && log.isServing() && reader.position() >= log.endOffset();
    }

    /** Describes the work that is left. */
    String unfinished() {
        ConsumerController consumers = consumers();
        PipelineView view = view(consumers);
        String text =
                consumers == null || view == null
                        ? "the pipeline has no leader"
                        : "head %d of %d, undecided %s, paused %b, %d outputs on their way, %s, %s"
                                .formatted(
                                        view.head(),
                                        consumers.partition().log().endOffset(),
                                        view.undecided(),
                                        view.isPaused(),
                                        view.unplaced(),
                                        view.counts(),
                                        view.stages());
        return new Violation(Rule.W5_ALL_END, text).toString();
    }

    void finish() {
        history.add(
                new Observation.FinalPipeline(
                        Objects.requireNonNull(view(consumers())).counts().started()));
    }
}
