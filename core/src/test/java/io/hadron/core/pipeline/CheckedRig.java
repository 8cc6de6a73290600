package io.hadron.core.pipeline;

import static org.assertj.core.api.Assertions.assertThat;

import io.hadron.core.pipeline.decide.PipelineInput;
import io.hadron.core.pipeline.decide.PipelineStep;
import io.hadron.core.pipeline.model.InstancePhase;
import io.hadron.core.pipeline.model.PipelineEntry;
import io.hadron.core.pipeline.model.PipelineLogCodec;
import io.hadron.core.pipeline.state.OutputLane;
import io.hadron.core.pipeline.state.PayloadRef;
import io.hadron.core.pipeline.state.PendingOutput;
import io.hadron.core.pipeline.view.InstanceView;
import io.hadron.core.pipeline.view.InstanceView.StageState;
import io.hadron.core.pipeline.view.PipelineView;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/** A rig that compares its machine with the model, with a follower, and with restored snapshots. */
final class CheckedRig extends Rig {
    /**
     * A planted bug: the machine gets another input than the model, or the log gets another entry
     * than the leader applied.
     */
    record Tamper(UnaryOperator<PipelineInput> input, UnaryOperator<PipelineEntry> stored) {
        static final Tamper NONE = new Tamper(input -> input, entry -> entry);
    }

    private record InstanceRow(long offset, InstancePhase phase, int run, List<StageRow> stages) {}

    private record StageRow(String name, StageState state, int attempts) {}

    private final Tamper tamper;
    private final PipelineMachine follower = PipelineMachine.create();

    /** All calls of the model. A new leader's model repeats the calls that reached the log. */
    private final List<Consumer<PipelineModel>> calls = new ArrayList<>();

    private int loggedCalls;
    private PipelineModel model = new PipelineModel();
    private byte[] snapshot = snapshot(follower);
    private int snapshotEnd;

    CheckedRig(Tamper tamper) {
        this.tamper = tamper;
    }

    @Override
    PipelineStep step(PipelineInput input) {
        long atMs = now;
        int oldestBatch = batches().findFirst().map(batch -> batch.outputs().size()).orElse(0);
        PipelineStep step = super.step(tamper.input.apply(input));
        call(model -> model.step(input, atMs, step, oldestBatch));
        assertThat(machine.nextDeadlineMs())
                .as("model: the next deadline")
                .isLessThanOrEqualTo(model.nextDeadlineMs());
        return step;
    }

    private void call(Consumer<PipelineModel> call) {
        calls.add(call);
        call.accept(model);
    }

    @Override
    void seal() {
        loggedCalls = calls.size();
        if (record.bytes() > 0) {
            ByteBuffer sealed = ByteBuffer.wrap(record.seal(log.size()));
            List<PipelineEntry> entries =
                    PipelineLogCodec.entries(sealed).stream().map(tamper.stored).toList();
            log.add(
                    ByteBuffer.wrap(
                            PipelineLogCodec.encode(
                                    List.of(PipelineLogCodec.payloads(sealed)), entries)));
        }
    }

    @Override
    String read(PayloadRef blob) {
        assertThat(blob.logOffset())
                .as("a payload in the kept log")
                .isGreaterThanOrEqualTo(machine.neededFrom());
        return super.read(blob);
    }

    /** Loses the open record. The new leader has gone through a snapshot. */
    void crash() {
        takeOver(replay(restore(snapshot), snapshotEnd));
        calls.subList(loggedCalls, calls.size()).clear();
        model = new PipelineModel();
        calls.forEach(call -> call.accept(model));
        long atMs = now;
        call(model -> model.lead(atMs));
    }

    void compare() {
        seal();
        byte[] leader = snapshot(machine);
        compareReplica("replica: the follower", replay(follower, snapshotEnd), leader);
        compareReplica(
                "replica: the last snapshot and the log",
                replay(restore(snapshot), snapshotEnd),
                leader);
        compareReplica("replica: a new snapshot", restore(leader), leader);
        snapshot = leader;
        snapshotEnd = log.size();
        assertThat(
                        batches()
                                .flatMap(batch -> batch.outputs().stream())
                                .map(this::unplaced)
                                .toList())
                .as("model: outputs")
                .isEqualTo(model.outputs);
        if (machine.view().pipeline(ID) != null) {
            compareModel(view());
        }
    }

    private void compareReplica(String name, PipelineMachine replica, byte[] leader) {
        assertThat(snapshot(replica)).as(name).isEqualTo(leader);
        assertThat(derived(replica)).as(name).isEqualTo(derived(machine));
    }

    /** Returns figures that a snapshot does not hold. */
    private static List<Object> derived(PipelineMachine machine) {
        PipelineView view = machine.view().pipeline(ID);
        return view == null
                ? List.of(machine.neededFrom())
                : List.of(
                        machine.neededFrom(),
                        view.counts(),
                        view.room(),
                        view.heldBytes(),
                        view.historyBytes());
    }

    private void compareModel(PipelineView view) {
        assertThat(view.instances(0, false).map(this::row).toList())
                .as("model: instances")
                .isEqualTo(model.pipeline.instances.values().stream().map(this::row).toList());
        List<Long> undecided = new ArrayList<>();
        view.undecided().forEach((from, to) -> LongStream.range(from, to).forEach(undecided::add));
        assertThat(
                        List.of(
                                view.counts(),
                                view.head(),
                                undecided,
                                view.unmatched(),
                                view.isPaused()))
                .as("model: figures")
                .isEqualTo(
                        List.of(
                                model.pipeline.counts(),
                                model.head,
                                List.copyOf(model.undecided),
                                model.unmatched,
                                model.paused));
    }

    private InstanceRow row(InstanceView instance) {
        return new InstanceRow(
                instance.offset(),
                instance.phase(),
                instance.run(),
                instance.stages().stream()
                        .map(stage -> new StageRow(stage.name(), stage.state(), stage.attempts()))
                        .toList());
    }

    private InstanceRow row(ModelInstance instance) {
        return new InstanceRow(
                instance.event.offset(),
                model.pipeline.phase(instance),
                instance.run,
                instance.stages.stream()
                        .map(stage -> new StageRow(stage.spec.name(), stage.state, stage.attempts))
                        .toList());
    }

    private PipelineModel.Unplaced unplaced(PendingOutput output) {
        return new PipelineModel.Unplaced(read(output.blob()), output.run(), output.hops());
    }

    private Stream<OutputLane.Batch> batches() {
        return machine.view().lanes().stream().flatMap(lane -> lane.batches().stream());
    }

    private static PipelineMachine restore(byte[] snapshot) {
        return PipelineMachine.restore(ByteBuffer.wrap(snapshot), _ -> {});
    }
}
