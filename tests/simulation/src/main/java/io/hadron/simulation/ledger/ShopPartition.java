package io.hadron.simulation.ledger;

import io.hadron.control.consumer.ConsumerController;
import io.hadron.control.pipeline.PipelineTerm;
import io.hadron.core.model.ControlGroupKind;
import io.hadron.core.model.FeatureLevel;
import io.hadron.core.model.ObjectId;
import io.hadron.core.model.QualifiedName;
import io.hadron.core.pipeline.model.CopyEntry;
import io.hadron.core.pipeline.model.KeyRenewals;
import io.hadron.core.pipeline.model.PipelineEntry;
import io.hadron.core.pipeline.model.PipelineLogCodec;
import io.hadron.core.pipeline.view.InstanceView;
import io.hadron.core.pipeline.view.PipelineView;
import io.hadron.core.pipeline.view.StageKeyBuilder;
import io.hadron.history.Rule;
import io.hadron.proto.wire.PipelineAt;
import io.hadron.proto.wire.TaskHead;
import io.hadron.simulation.broker.Broker;
import io.hadron.simulation.broker.PublishedLog;
import io.hadron.simulation.broker.SimEvent;
import io.hadron.simulation.cluster.RunScene;
import io.hadron.simulation.controller.WorkflowPlan;
import io.hadron.simulation.sabotage.LedgerSabotage;
import io.hadron.simulation.workflow.Replays;
import io.hadron.simulation.world.Dice;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** One partition of the shop's input, with the committed state that an operator can ask for. */
final class ShopPartition {
    final int index;
    final PipelineAt at;
    final QualifiedName pipeline;

    private final RunScene scene;
    private final Dice dice;
    private final ObjectId id;
    final long consumers;
    private final Replays replays;
    private final PublishedLog input = new PublishedLog();
    private boolean changed;
    private int terms;

    /** Runs after each committed record of pipelines. */
    Runnable onCommit = () -> {};

    /**
     * @param onChange runs soon after a commit, outside the process that has made it
     */
    ShopPartition(
            RunScene scene, QualifiedName stream, int index, Consumer<ShopPartition> onChange) {
        this(scene, stream, WorkflowPlan.PIPELINE, index, onChange);
    }

    ShopPartition(
            RunScene scene,
            QualifiedName stream,
            QualifiedName pipeline,
            int index,
            Consumer<ShopPartition> onChange) {
        this.pipeline = pipeline;
        this.scene = scene;
        this.dice = scene.dice.split();
        this.id =
                Objects.requireNonNull(
                                scene.controller()
                                        .state()
                                        .pipeline(stream.sibling(pipeline.name())))
                        .id();
        this.index = index;
        this.at =
                PipelineAt.newBuilder()
                        .setGroup(scene.controlGroup(ControlGroupKind.SPC, stream, index))
                        .setPipeline(id.value())
                        .build();
        this.consumers = scene.controlGroup(ControlGroupKind.SCC, stream, index);
        this.replays = new Replays(scene, id);
        scene.cluster.audit().watch(at.getGroup(), input::committed);
        scene.cluster
                .audit()
                .watch(
                        consumers,
                        batch -> replays.committed(batch, record -> follow(record, onChange)));
    }

    private void follow(ByteBuffer record, Consumer<ShopPartition> onChange) {
        scene.trace("shop", () -> "partition " + index + " " + PipelineLogCodec.entries(record));
        terms +=
                (int)
                        PipelineLogCodec.entries(record).stream()
                                .filter(PipelineEntry.Begun.class::isInstance)
                                .count();
        checkHold(PipelineLogCodec.entries(record));
        if (replays.view() != null && dice.chance(0.08)) {
            replays.restore();
        }
        onCommit.run();
        if (!changed) {
            changed = true;
            scene.scheduler.after(
                    dice.between(1, 40),
                    () -> {
                        changed = false;
                        PipelineView led = leaderView();
                        if (led != null && led.rows() > 0) {
                            scene.reached(ShopSituation.LEADER_HAS_ROWS);
                        }
                        onChange.accept(this);
                    });
        }
    }

    /** Each site is filled like a restored stream, so it must wait for the clerk's resume. */
    private void checkHold(List<PipelineEntry> entries) {
        if (scene.controller().state().featureLevel() >= FeatureLevel.SAFE_DEFAULTS
                && entries.stream().anyMatch(CopyEntry.TakenOver.class::isInstance)
                && entries.stream().noneMatch(PipelineEntry.HoldChanged.class::isInstance)) {
            scene.cluster.audit().problem("ledger W6: partition " + index + " goes on unasked");
        }
    }

    List<InstanceView> instances() {
        PipelineView view = replays.view();
        return view == null ? List.of() : view.instances(0, false).toList();
    }

    boolean isPaused() {
        PipelineView view = replays.view();
        return view != null && view.isPaused();
    }

    /** Counts the leaders that the committed log has had. */
    int terms() {
        return terms;
    }

    long revision() {
        PipelineView view = replays.view();
        return view == null ? 0 : view.graph().revision();
    }

    String order(InstanceView instance) {
        return event(instance).key();
    }

    SimEvent event(InstanceView instance) {
        String value = Objects.requireNonNull(input.visible().get(instance.offset())).value();
        return Objects.requireNonNull(SimEvent.of(value));
    }

    /** Returns the key that an operator sees. */
    String key(InstanceView instance, String stage, int item) {
        StageKeyBuilder key = Objects.requireNonNull(replays.view()).key(instance.offset(), stage);
        return LedgerSabotage.key(
                scene.bug, Objects.requireNonNull(key).text(index, instance.run(), item), 1);
    }

    /** Returns the key that the leader has sent, or else the one that a client builds. */
    String key(String sent, TaskHead head, String stage, int item) {
        var own =
                new StageKeyBuilder(
                        pipeline.toString(),
                        head.getKeyId(),
                        head.getOffset(),
                        null,
                        stage,
                        false,
                        Math.max(1, head.getLoopRound()),
                        KeyRenewals.NONE);
        return LedgerSabotage.key(
                scene.bug,
                sent.isEmpty() ? own.text(index, head.getRun(), item) : sent,
                head.getAttempt());
    }

    void isolateLeader() {
        scene.isolateLeader(consumers);
    }

    private @Nullable PipelineView leaderView() {
        Broker leader = scene.cluster.leader(consumers);
        ConsumerController controller =
                leader == null ? null : leader.partitions().consumersOf(at.getGroup());
        PipelineTerm term = controller == null ? null : controller.pipelines();
        return term == null ? null : term.view().pipeline(id);
    }

    /**
     * Tells whether the whole input is read, all outputs are in their streams, and no expiry of
     * ended instances waits for its commit.
     */
    boolean hasCaughtUp() {
        long end = input.visible().isEmpty() ? 0 : input.visible().lastKey() + 1;
        return Stream.of(replays.view(), leaderView())
                .allMatch(view ->
                        view != null
                                && !view.isFollowing()
                                && view.head() >= end
                                && view.unplaced() == 0
                                && view.instances(0, false).count() == instances().size()
                                && view.pipeline.notices.size() == 0);
    }

    /** Compares replay and snapshot with a leader that has nothing left to commit. */
    void finish() {
        replays.check(replays::restore);
        List<Object> led = state(Objects.requireNonNull(leaderView()));
        List<Object> replayed = state(Objects.requireNonNull(replays.view()));
        if (!led.equals(replayed)) {
            scene.broken(
                    Rule.G6_SNAPSHOT_IS_REPLAY,
                    "the leader has " + led + ", and a replay " + replayed);
        }
    }

    private static List<Object> state(PipelineView view) {
        List<Object> state = new ArrayList<>(List.of(view.counts(), view.flowCounts()));
        view.instances(0, false)
                .forEach(instance ->
                        state.add(
                                List.of(
                                        instance.offset(),
                                        instance.phase(),
                                        instance.stages(),
                                        instance.notes())));
        return state;
    }
}
