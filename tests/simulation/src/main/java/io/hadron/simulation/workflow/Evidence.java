package io.hadron.simulation.workflow;

import io.hadron.core.model.PipelineSpec;
import io.hadron.core.model.QualifiedName;
import io.hadron.history.Rule;
import io.hadron.proto.batch.BatchView;
import io.hadron.simulation.broker.PublishedLog;
import io.hadron.simulation.broker.SimEvent;
import io.hadron.simulation.broker.SimRecords;
import io.hadron.simulation.cluster.RunScene;
import io.hadron.simulation.controller.WorkflowPlan;
import io.hadron.simulation.workflow.model.BrokenRule;
import io.hadron.simulation.workflow.model.Mail;
import io.hadron.simulation.workflow.model.TaskId;
import io.hadron.simulation.workflow.model.TaskInputs;
import io.hadron.simulation.workflow.model.Turn;
import io.hadron.simulation.workflow.model.Witness;
import io.hadron.simulation.world.Life;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;

/** Holds the deeds of clients and the contents of streams against the expectations of the model. */
final class Evidence implements Witness {
    static final String OUTPUT = "out,";

    private record Placed(QualifiedName stream, String value) {}

    private record Given(TaskId task, TaskInputs inputs) {}

    private record Reported(TaskId task, Map<String, List<String>> outputs) {}

    final SortedMap<Long, PipelineSpec> revisions = new TreeMap<>();

    private final RunScene scene;
    private final long skewMs;
    private final long input;
    private final SimRecords records = new SimRecords();
    private final NavigableMap<Long, Mail> events = new TreeMap<>();

    /** The events of open and rolled-back transactions. */
    private final NavigableMap<Long, Mail> written = new TreeMap<>();

    /** For ends of the input, the time from which no open transaction hid the records below. */
    private final NavigableMap<Long, Long> readableMs = new TreeMap<>();

    private final Set<Given> begun = new LinkedHashSet<>();
    private final Set<Reported> reported = new HashSet<>();
    private final List<Placed> expected = new ArrayList<>();

    Evidence(RunScene scene, long skewMs) {
        this.scene = scene;
        this.skewMs = skewMs;
        this.input = scene.partition(WorkflowPlan.INPUT);
        scene.cluster.audit().watch(input, this::inputGrew);
        scene.cluster
                .audit()
                .watch(
                        scene.partition(WorkflowPlan.RESULTS),
                        batch ->
                                records.decode(batch)
                                        .forEach(record ->
                                                placed(WorkflowPlan.RESULTS, record.value())));
    }

    private void inputGrew(ByteBuffer batch) {
        for (SimRecords.Fetched record : records.decode(batch)) {
            SimEvent event = SimEvent.of(record.value());
            if (event == null) {
                placed(WorkflowPlan.INPUT, record.value());
            } else {
                written.put(record.offset(), new Mail(record.offset(), event));
                scene.trace("model", () -> "input " + record.offset() + " " + event);
            }
        }
        PublishedLog log = scene.log(input);
        written.values().stream()
                .filter(mail -> log.visible().containsKey(mail.offset()))
                .forEach(mail -> events.put(mail.offset(), mail));
        written.keySet().removeIf(events::containsKey);
        if (!log.hasIntents()) {
            readableMs.put(BatchView.of(batch, batch.position()).nextOffset(), nowMs());
        }
    }

    private void placed(QualifiedName stream, String value) {
        if (!expected.remove(new Placed(stream, value))) {
            scene.broken(Rule.G3_OUTPUTS_ONCE, stream + " must not get " + value);
        }
    }

    List<String> unplaced() {
        return expected.stream().map(String::valueOf).toList();
    }

    /** A worker has got a task. */
    void given(TaskId task, TaskInputs inputs) {
        if (!begun.contains(new Given(task, inputs))) {
            scene.broken(
                    Rule.G2_TRUE_INPUTS,
                    task
                            + " gets "
                            + inputs
                            + ", not one of "
                            + begun.stream()
                                    .filter(given -> given.task.equals(task))
                                    .map(Given::inputs)
                                    .toList());
        }
    }

    /** A worker reports a valid completion. */
    void reported(TaskId task, Map<String, List<String>> outputs) {
        reported.add(new Reported(task, outputs));
    }

    /** Checks the events that the pipeline has read, once all transactions have ended. */
    void finish(long triggers) {
        if (!scene.log(input).visible().keySet().containsAll(events.keySet())
                || events.values().stream().filter(mail -> mail.event().matches()).count()
                        != triggers) {
            scene.broken(
                    Rule.G1_STATES_FOLLOW_RULES,
                    "the pipeline has not read exactly the committed events");
        }
    }

    @Override
    public Mail read(long offset) {
        Mail mail = events.computeIfAbsent(offset, written::get);
        if (mail == null) {
            throw new BrokenRule(Rule.G4_EVENTS_ARRIVE, "the input has no event at " + offset);
        }
        return mail;
    }

    private long nowMs() {
        return Life.EPOCH_MS + scene.scheduler.now();
    }

    @Override
    public PipelineSpec revision(long number) {
        return Objects.requireNonNull(revisions.get(number));
    }

    @Override
    public List<Mail> events() {
        return List.copyOf(events.values());
    }

    @Override
    public long inputEnd() {
        return scene.end(input);
    }

    @Override
    public boolean cameBefore(Mail mail, long wallMs) {
        Map.Entry<Long, Long> since = readableMs.higherEntry(mail.offset());
        return since != null && since.getValue() + skewMs < wallMs;
    }

    @Override
    public boolean hasCome(long wallMs) {
        return wallMs <= nowMs() + skewMs;
    }

    @Override
    public void began(TaskId task, TaskInputs inputs) {
        begun.add(new Given(task, inputs));
    }

    @Override
    public void completed(TaskId task, Map<String, List<String>> outputs) {
        if (!reported.contains(new Reported(task, outputs))) {
            throw new BrokenRule(
                    Rule.G3_OUTPUTS_ONCE, "no worker has completed " + task + " with " + outputs);
        }
    }

    @Override
    public void expect(QualifiedName stream, String value) {
        expected.add(new Placed(stream, value));
    }

    @Override
    public void reached(Turn turn) {
        scene.reached(turn);
    }
}
