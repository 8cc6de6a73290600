package io.hadron.core.pipeline;

import static org.assertj.core.api.Assertions.assertThat;

import io.hadron.core.model.Ordering;
import io.hadron.core.model.QualifiedName;
import io.hadron.core.model.StageSpec;
import io.hadron.core.pipeline.decide.AssignedTask;
import io.hadron.core.pipeline.decide.ConnectedWorker;
import io.hadron.core.pipeline.decide.DefiniteTaskResult;
import io.hadron.core.pipeline.decide.PipelineInput;
import io.hadron.core.pipeline.decide.PipelineOutcome;
import io.hadron.core.pipeline.decide.RetryChoice;
import io.hadron.core.pipeline.model.CallAddress;
import io.hadron.core.pipeline.model.InputEvent;
import io.hadron.core.pipeline.model.KeyRenewals;
import io.hadron.core.pipeline.model.PipelineEntry;
import io.hadron.core.pipeline.model.PipelineEntry.Order;
import io.hadron.core.pipeline.model.PipelineRules;
import io.hadron.core.pipeline.model.StartContext;
import io.hadron.core.pipeline.state.PayloadRef;
import io.hadron.core.pipeline.view.InstanceView;
import io.hadron.core.pipeline.view.PipelineView;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A rig for workflows. Each look at an instance also compares the leader with a replay and a
 * snapshot.
 */
class FlowRig extends Rig {
    static final long WAIT_MS = 60_000;
    static final String[] ORDER = {
        "fraud out=suspect?",
        "approval needs=fraud.suspect await=approved",
        "charge after=approval out=paid!,items*",
        "pick each=charge.items out=box!",
        "ship needs=pick.box",
        "refund on=pick,ship needs=charge.paid"
    };

    private final Map<String, ConnectedWorker> workers = new TreeMap<>();

    FlowRig(String... stages) {
        define(10, false, stages);
    }

    /** Returns a rig with the rules of feature level 13, and one instance. */
    static FlowRig safeguarded(boolean letters, String... stages) {
        FlowRig rig = new FlowRig(stages);
        rig.define(10, letters, stages);
        rig.step(new PipelineInput.RaiseRules(PipelineRules.OUTCOMES));
        rig.trigger(1);
        return rig;
    }

    /** Returns a rig with the rules of a generation, and no instance. */
    static FlowRig with(PipelineRules rules, boolean letters, String... stages) {
        FlowRig rig = new FlowRig(stages);
        rig.define(10, letters, stages);
        rig.step(new PipelineInput.RaiseRules(rules));
        return rig;
    }

    void upgrade() {
        step(new PipelineInput.RaiseRules(PipelineRules.SAFE_DEFAULTS));
    }

    /** Starts an instance by a call. Its event has the id 7. */
    void call() {
        long offset = view().head();
        var caller = new CallAddress("parent", 0, offset, "a", -1, offset + 1);
        InputEvent event =
                new InputEvent(offset, 1, 0, 0, false, 4, 1, 7, null)
                        .with(new StartContext(0, caller, false, KeyRenewals.NONE));
        step(
                new PipelineInput.RangeRead(
                        ID, offset, offset + 1, List.of(event), List.of(bytes("root")), 0));
    }

    @Override
    void takeOver(PipelineMachine follower) {
        workers.clear();
        super.takeOver(follower);
    }

    /**
     * A stage is its name and its fields. Outputs are marked: ? optional, * many, ! with a stream.
     */
    void define(int maxParallel, boolean letters, String... stages) {
        define(
                maxParallel,
                Ordering.NONE,
                10,
                letters,
                Stream.of(stages).map(FlowRig::parse).toList());
    }

    private static StageSpec parse(String text) {
        List<String> types = field(text, "await");
        return new StageSpec(
                text.split(" ", -1)[0],
                field(text, "after"),
                field(text, "needs").stream().map(StageSpec.Dependency::parse).toList(),
                field(text, "out").stream().map(FlowRig::output).toList(),
                Duration.ofMillis(TIMEOUT_MS),
                3,
                CHAIN.getFirst().backoff(),
                types.isEmpty() && !text.endsWith(" sleeps")
                        ? null
                        : new StageSpec.Await(
                                types, Duration.ofMillis(WAIT_MS), text.endsWith(" continues")),
                field(text, "each").stream()
                        .map(StageSpec.Dependency::parse)
                        .findFirst()
                        .orElse(null),
                field(text, "on"),
                field(text, "uses").stream().map(StageSpec.Dependency::parse).toList(),
                text.endsWith(" parks"));
    }

    private static List<String> field(String text, String name) {
        Matcher found = Pattern.compile(" " + name + "=(\\S+)").matcher(text);
        return found.find() ? List.of(found.group(1).split(",", -1)) : List.of();
    }

    private static StageSpec.Output output(String text) {
        return new StageSpec.Output(
                text.replaceAll("[?*!]", ""),
                text.contains("!") ? QualifiedName.parse("n/out") : null,
                text.contains("?"),
                text.contains("*"));
    }

    /** Starts an instance. All keys share one hash, and differ only in their checks. */
    void trigger(long key) {
        long offset = view().head();
        step(
                new PipelineInput.RangeRead(
                        ID,
                        offset,
                        offset + 1,
                        List.of(new InputEvent(offset, 1, 0, 0, false, 4, key)),
                        List.of(bytes("root")),
                        0));
    }

    PipelineInput.EventRead event(long offset, long key, String type, long dueMs) {
        ByteBuffer bytes = bytes(type + offset);
        return new PipelineInput.EventRead(
                ID,
                new InputEvent(offset, 1, 0, dueMs, false, bytes.remaining(), key),
                type,
                bytes);
    }

    void send(long key, String type, long dueMs) {
        long offset = view().head();
        step(event(offset, key, type, dueMs));
        step(new PipelineInput.RangeRead(ID, offset, offset + 1, List.of(), List.of(), 0));
    }

    void pass(long ms) {
        now += ms;
        step(new PipelineInput.EndWaits(ID, now, Long.MAX_VALUE, 100));
    }

    /** Returns all tasks of a stage that are due. */
    List<AssignedTask> due(String stage) {
        ConnectedWorker worker = workers.computeIfAbsent(stage, _ -> join(stage, 0));
        step(new PipelineInput.WorkerDemands(worker, 100));
        List<AssignedTask> tasks = offer();
        step(new PipelineInput.WorkerDemands(worker, 0));
        return tasks;
    }

    AssignedTask task(String stage) {
        List<AssignedTask> tasks = due(stage);
        assertThat(tasks).as(stage).hasSize(1);
        return tasks.getFirst();
    }

    /** Completes the only task of a stage, and returns its inputs without the event. */
    List<String> run(String stage, int... records) {
        return done(task(stage), records);
    }

    /** Completes a task with a number of records for each output; -1 = absent. */
    List<String> done(AssignedTask task, int... records) {
        List<PipelineEntry.Piece> pieces = new ArrayList<>();
        List<ByteBuffer> all = new ArrayList<>();
        int absent = 0;
        for (int i = 0; i < records.length; i++) {
            StageSpec.Output output = task.spec().outputs().get(i);
            absent |= records[i] < 0 ? 1 << i : 0;
            for (int n = 0; n < records[i]; n++) {
                all.add(bytes(output.name() + Math.max(n, task.detail().item())));
                pieces.add(
                        new PipelineEntry.Piece(
                                i,
                                output.stream() == null ? null : TARGET,
                                all.getLast().remaining()));
            }
        }
        assertThat(
                        accepts(
                                new PipelineInput.Produce(
                                        task.worker(), task.token(), 5, absent, pieces, all)))
                .isTrue();
        return task.inputs().stream()
                .skip(1)
                .map(blob -> PayloadRef.TIMEOUT.equals(blob) ? "timeout" : read(blob))
                .toList();
    }

    /** Fails attempts of the only task of a stage with an unknown outcome, and returns the last. */
    AssignedTask lose(String stage, int attempts) {
        AssignedTask task = task(stage);
        assertThat(fail(task, new RetryChoice.After(0))).isTrue();
        return attempts == 1 ? task : lose(stage, attempts - 1);
    }

    void tick(long ms) {
        now += ms;
        step(new PipelineInput.TimePassed(0));
    }

    PipelineOutcome resolve(String stage, int item, DefiniteTaskResult result) {
        return step(new PipelineInput.Resolve(ID, 0, stage, item, result, "me")).outcome();
    }

    /** Names an attempt on the channel of a worker. */
    PipelineOutcome resume(
            ConnectedWorker worker, AssignedTask task, PipelineInput.Purpose purpose) {
        return step(new PipelineInput.Resume(
                        worker,
                        task.offset(),
                        task.run(),
                        task.detail().item(),
                        task.round(),
                        task.attempt(),
                        purpose))
                .outcome();
    }

    /** Resumes an attempt on a new channel, and returns its task there. */
    AssignedTask resumed(AssignedTask task) {
        ConnectedWorker worker = join(task.spec().name(), 0);
        var resumed = (PipelineOutcome.Resumed) resume(worker, task, PipelineInput.Purpose.RESULT);
        return new AssignedTask(
                worker,
                resumed.token(),
                task.offset(),
                task.run(),
                task.round(),
                task.attempt(),
                false,
                false,
                task.keyHash(),
                task.graph(),
                task.stage(),
                task.inputs(),
                task.detail(),
                task.key(),
                task.doubtKey());
    }

    /** Returns a task that its worker may begin without asking. */
    AssignedTask pushed(String stage) {
        ConnectedWorker worker = join(stage, 1);
        AssignedTask task = offer().getFirst();
        step(new PipelineInput.WorkerDraining(worker));
        return task;
    }

    void reject(AssignedTask task) {
        assertThat(fail(task, new RetryChoice.Never())).isTrue();
    }

    /** Gives an order, and returns why it does not fit; empty if it is accepted. */
    String give(Order order, long offset, String stage) {
        PipelineOutcome outcome =
                step(new PipelineInput.OrderGiven(order, ID, offset, stage, "me")).outcome();
        assertThat(outcome).isNotInstanceOf(PipelineOutcome.Refused.class);
        return outcome instanceof PipelineOutcome.Unfit(String reason, _) ? reason : "";
    }

    /** Expects the phase of an instance, followed by the states of its stages. */
    void expect(long offset, String expected) {
        seal();
        byte[] snapshot = snapshot(machine);
        for (PipelineMachine other :
                List.of(
                        machine,
                        replay(PipelineMachine.create(), 0),
                        PipelineMachine.restore(ByteBuffer.wrap(snapshot), _ -> {}))) {
            InstanceView instance = other.view().pipeline(ID).instance(offset);
            assertThat(
                            instance.phase()
                                    + ": "
                                    + instance.stages().stream()
                                            .map(stage -> stage.state().name())
                                            .collect(Collectors.joining(" ")))
                    .isEqualTo(expected);
            assertThat(snapshot(other)).isEqualTo(snapshot);
            assertThat(derived(other)).isEqualTo(derived(machine));
        }
    }

    static List<Object> derived(PipelineMachine machine) {
        PipelineView view = machine.view().pipeline(ID);
        return List.of(
                machine.neededFrom(),
                view.counts(),
                view.flowCounts(),
                view.heldBytes(),
                view.openBytes(),
                view.historyBytes(),
                view.waits().nextEndMs());
    }
}
