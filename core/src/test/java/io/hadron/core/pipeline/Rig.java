package io.hadron.core.pipeline;

import io.hadron.core.machine.ByteWriter;
import io.hadron.core.model.Backoff;
import io.hadron.core.model.EventRules;
import io.hadron.core.model.Labels;
import io.hadron.core.model.ObjectId;
import io.hadron.core.model.ObjectMeta;
import io.hadron.core.model.ObjectName;
import io.hadron.core.model.Ordering;
import io.hadron.core.model.PipelineSpec;
import io.hadron.core.model.QualifiedName;
import io.hadron.core.model.SchemaObject.PipelineInfo;
import io.hadron.core.model.StageSpec;
import io.hadron.core.model.StartPosition;
import io.hadron.core.model.TargetPartition;
import io.hadron.core.pipeline.decide.AssignedTask;
import io.hadron.core.pipeline.decide.ConnectedWorker;
import io.hadron.core.pipeline.decide.PipelineEffect;
import io.hadron.core.pipeline.decide.PipelineInput;
import io.hadron.core.pipeline.decide.PipelineOutcome;
import io.hadron.core.pipeline.decide.PipelineStep;
import io.hadron.core.pipeline.decide.RetryChoice;
import io.hadron.core.pipeline.model.InputEvent;
import io.hadron.core.pipeline.model.InstancePhase;
import io.hadron.core.pipeline.model.PipelineEntry.Order;
import io.hadron.core.pipeline.state.OpenLogRecord;
import io.hadron.core.pipeline.state.PayloadRef;
import io.hadron.core.pipeline.view.InstanceView;
import io.hadron.core.pipeline.view.ListHeapBudget;
import io.hadron.core.pipeline.view.PipelineView;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.OptionalLong;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** A leading machine with a log in memory. */
class Rig {
    static final ObjectId ID = new ObjectId(7);
    static final TargetPartition TARGET = new TargetPartition(new ObjectId(3), 1);
    static final long TIMEOUT_MS = 10_000;

    /** The first stage has an output, which the second one needs. */
    static final List<StageSpec> CHAIN =
            List.of(stage("a", List.of(), "x"), stage("b", List.of("a.x")));

    final List<ByteBuffer> log = new ArrayList<>();
    PipelineMachine machine = PipelineMachine.create();
    OpenLogRecord record;
    long now = 1_000;
    boolean unique;
    private long term = 1;
    private long revision;

    Rig() {
        record = machine.lead(term, 300, now);
    }

    Rig(int maxParallel, Ordering ordering, int history) {
        this();
        define(maxParallel, ordering, history, false, CHAIN);
    }

    static StageSpec stage(String name, List<String> inputs, String... outputs) {
        return new StageSpec(
                name,
                List.of(),
                inputs.stream().map(StageSpec.Dependency::parse).toList(),
                Stream.of(outputs)
                        .map(output -> new StageSpec.Output(output, QualifiedName.parse("n/out")))
                        .toList(),
                Duration.ofMillis(TIMEOUT_MS),
                3,
                new Backoff(Duration.ofMillis(100), Duration.ofSeconds(1)),
                null,
                null,
                List.of(),
                List.of(),
                false);
    }

    static ByteBuffer bytes(String text) {
        return ByteBuffer.wrap(text.getBytes(StandardCharsets.UTF_8));
    }

    static String text(ByteBuffer bytes) {
        return StandardCharsets.UTF_8.decode(bytes.duplicate()).toString();
    }

    final void define(
            int maxParallel,
            Ordering ordering,
            int history,
            boolean letters,
            List<StageSpec> stages) {
        var spec =
                new PipelineSpec(
                        new ObjectName("in"),
                        List.of("t.*"),
                        maxParallel,
                        ordering,
                        new StartPosition.First(),
                        history,
                        letters ? new ObjectName("out") : null,
                        stages,
                        unique,
                        EventRules.NONE);
        define(spec);
    }

    final void define(PipelineSpec spec) {
        var meta = new ObjectMeta(ID, ++revision, Labels.NONE, null, 0, 0);
        var info = new PipelineInfo(meta, QualifiedName.parse("n/p"), new ObjectId(2), spec);
        step(new PipelineInput.Define(info, spec.deadLetter() == null ? null : TARGET, 0));
    }

    PipelineStep step(PipelineInput input) {
        return machine.step(input, now);
    }

    boolean accepts(PipelineInput input) {
        return step(input).outcome() instanceof PipelineOutcome.Accepted;
    }

    PipelineView view() {
        return Objects.requireNonNull(machine.view().pipeline(ID));
    }

    InstanceView instance(long offset) {
        return Objects.requireNonNull(view().instance(offset));
    }

    List<InstancePhase> phases() {
        return view().instances(0, false).map(InstanceView::phase).toList();
    }

    long start(long key) {
        return start(key, 0, 0, false);
    }

    /** Starts an instance at the head, and returns its offset. */
    long start(long key, int hops, long dueMs, boolean truncated) {
        long offset = view().head();
        ByteBuffer bytes = bytes("event " + offset);
        var event = new InputEvent(offset, key, hops, dueMs, truncated, bytes.remaining(), 0);
        step(
                new PipelineInput.RangeRead(
                        ID, offset, offset + 1, List.of(event), List.of(bytes), 0));
        return offset;
    }

    /** Reads records at the head that match no trigger. */
    void unmatched(int count) {
        long head = view().head();
        step(new PipelineInput.RangeRead(ID, head, head + count, List.of(), List.of(), count));
    }

    ConnectedWorker join(String stage, int window) {
        PipelineStep step = step(new PipelineInput.WorkerJoined(ID, stage, "w", window, false));
        return ((PipelineOutcome.Joined) step.outcome()).worker();
    }

    static List<AssignedTask> tasks(PipelineStep step) {
        return step.effects().isEmpty()
                ? List.of()
                : ((PipelineEffect.SendTasks) step.effects().getFirst()).tasks();
    }

    /** Returns the new tasks, whose inputs are in the log. */
    List<AssignedTask> offer() {
        List<AssignedTask> tasks =
                tasks(step(new PipelineInput.OfferTasks(100, ListHeapBudget.ANY)));
        seal();
        return tasks;
    }

    /** The bytes of an output name its instance, stage and name. */
    boolean complete(AssignedTask task) {
        List<ByteBuffer> outputs =
                task.spec().outputs().stream()
                        .map(output ->
                                bytes(
                                        task.spec().name()
                                                + "."
                                                + output.name()
                                                + " "
                                                + task.offset()))
                        .toList();
        List<TargetPartition> targets = Collections.nCopies(outputs.size(), TARGET);
        return accepts(
                new PipelineInput.Complete(task.worker(), task.token(), 5, targets, outputs));
    }

    boolean take(AssignedTask task) {
        return accepts(new PipelineInput.Take(task.worker(), task.token()));
    }

    boolean fail(AssignedTask task, RetryChoice retry) {
        return accepts(new PipelineInput.Fail(task.worker(), task.token(), 5, "no", retry));
    }

    PipelineOutcome.@Nullable Refusal order(Order order, long offset, String stage) {
        PipelineStep step = step(new PipelineInput.OrderGiven(order, ID, offset, stage, "me"));
        return step.outcome() instanceof PipelineOutcome.Refused(var reason) ? reason : null;
    }

    void placeAll() {
        seal();
        while (machine.view().hasOutputs()) {
            step(new PipelineInput.BatchPlaced(TARGET, OptionalLong.of(40)));
        }
        seal();
    }

    static byte[] snapshot(PipelineMachine machine) {
        return ByteWriter.join(machine.snapshot());
    }

    void seal() {
        if (record.bytes() > 0) {
            log.add(ByteBuffer.wrap(record.seal(log.size())));
        }
    }

    String read(PayloadRef blob) {
        return text(blob.in(log.get((int) blob.logOffset())));
    }

    /** Replays the log from an offset on. */
    PipelineMachine replay(PipelineMachine follower, int from) {
        for (int offset = from; offset < log.size(); offset++) {
            follower.replay(log.get(offset).duplicate(), offset);
        }
        return follower;
    }

    /** Lets another machine lead. The open record is lost. */
    void takeOver(PipelineMachine follower) {
        machine = follower;
        record = machine.lead(++term, 300, now);
    }

    void failOver() {
        seal();
        takeOver(replay(PipelineMachine.create(), 0));
    }
}
