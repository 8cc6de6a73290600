package io.hadron.core.pipeline;

import static org.assertj.core.api.Assertions.assertThat;

import io.hadron.core.pipeline.ModelInstance.Stage;
import io.hadron.core.pipeline.decide.AssignedTask;
import io.hadron.core.pipeline.decide.ConnectedWorker;
import io.hadron.core.pipeline.decide.PipelineEffect;
import io.hadron.core.pipeline.decide.PipelineInput;
import io.hadron.core.pipeline.decide.PipelineOutcome;
import io.hadron.core.pipeline.decide.PipelineOutcome.Refusal;
import io.hadron.core.pipeline.decide.PipelineStep;
import io.hadron.core.pipeline.decide.RetryChoice;
import io.hadron.core.pipeline.model.InstancePhase;
import io.hadron.core.pipeline.view.InstanceView.StageState;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.LongConsumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The rules of one pipeline, written naively and without entries. It gets the inputs of the machine
 * and checks each step. The machine chooses the workers of tasks and the borders of batches; the
 * model only checks that the offers are allowed and complete.
 */
final class PipelineModel {
    final ModelPipeline pipeline = new ModelPipeline();
    final List<Unplaced> outputs = new ArrayList<>();
    final Set<Long> undecided = new TreeSet<>();
    long head;
    long unmatched;
    boolean paused;

    private final Map<ConnectedWorker, Integer> windows = new LinkedHashMap<>();
    private final Set<ConnectedWorker> pulling = new HashSet<>();
    private final SortedMap<Long, ConnectedWorker> held = new TreeMap<>();
    private long now;
    private long lastChangeMs;
    private long shiftMs;
    private long wallAheadMs;

    /** An output or a dead letter on its way. */
    record Unplaced(String bytes, int run, int hops) {}

    void lead(long driverMs) {
        now = Math.max(lastChangeMs, driverMs);
        lastChangeMs = now;
        shiftMs = now - driverMs;
        wallAheadMs = 0;
        failAll(pipeline.stages(), new RetryChoice.After(0));
        pipeline.stages().forEach(stage -> stage.token = 0);
        windows.clear();
        held.clear();
    }

    /**
     * @param oldestBatch the number of outputs in the machine's oldest batch, before the step
     */
    void step(PipelineInput input, long driverMs, PipelineStep actual, int oldestBatch) {
        now = driverMs + shiftMs;
        PipelineOutcome expected = new PipelineOutcome.Accepted();
        switch (input) {
            case PipelineInput.Define in -> change(() -> pipeline.spec = in.info().spec());
            case PipelineInput.Remove _ -> pipeline.instances.clear();
            case PipelineInput.RaiseRules _ -> {
                if (!pipeline.upgraded) {
                    change(() -> pipeline.upgrade(driverMs));
                }
            }
            case PipelineInput.SetPaused in -> paused = in.paused();
            case PipelineInput.OrderGiven in -> expected = order(in);
            case PipelineInput.RangeRead in -> {
                in.events().forEach(event -> pipeline.start(event, driverMs));
                unmatched += pipeline.upgraded ? in.unmatched() : 0;
                pass(in.from(), in.to(), undecided::remove);
            }
            case PipelineInput.RangeUndecided in -> pass(in.from(), in.to(), undecided::add);
            case PipelineInput.RangeLost in -> {
                pipeline.lost += in.to() - in.from();
                pass(in.from(), in.to(), undecided::remove);
            }
            case PipelineInput.TimePassed in -> timePassed(driverMs, in.wallAheadMs());
            case PipelineInput.OfferTasks _ -> offered(actual);
            case PipelineInput.WorkerJoined in -> expected = join(in, actual.outcome());
            case PipelineInput.WorkerDraining in -> windows.put(in.worker(), 0);
            case PipelineInput.WorkerDemands in -> {
                pulling.add(in.worker());
                windows.put(in.worker(), in.tasks());
            }
            case PipelineInput.WorkerLeft in -> leave(in.worker());
            case PipelineInput.GiveBack in -> giveBack(in.token());
            case PipelineInput.Report in -> expected = report(in);
            case PipelineInput.BatchPlaced _ ->
                    outputs.subList(0, Math.min(oldestBatch, outputs.size())).clear();
            case PipelineInput.ShortenHistory in ->
                    pipeline.shortenHistory(pipeline.upgraded ? in.kept() : Integer.MAX_VALUE);
            case PipelineInput.Restore _ -> throw new AssertionError("the model has no restores");
            case PipelineInput.MovePayloads _, PipelineInput.EndBackOffs _ -> {}
            default ->
                    throw new IllegalArgumentException("the simulator has the model of workflows");
        }
        assertThat(actual.outcome()).as("model: the outcome of %s", input).isEqualTo(expected);
    }

    private void change(Runnable change) {
        change.run();
        changed();
    }

    private void changed() {
        lastChangeMs = now;
        pipeline.settle();
    }

    private void pass(long from, long to, LongConsumer each) {
        for (long offset = from; offset < to; offset++) {
            each.accept(offset);
        }
        head = Math.max(head, to);
        changed();
    }

    private PipelineOutcome order(PipelineInput.OrderGiven input) {
        Refusal refusal = pipeline.order(input.order(), input.offset(), input.stage());
        if (refusal != null) {
            return new PipelineOutcome.Refused(refusal);
        }
        changed();
        return new PipelineOutcome.Accepted();
    }

    private void timePassed(long driverMs, long aheadMs) {
        wallAheadMs = aheadMs;
        Comparator<Stage> byDeadline = Comparator.comparingLong(stage -> stage.deadlineMs);
        failAll(
                pipeline.stages()
                        .filter(stage -> stage.deadlineMs <= now)
                        .sorted(byDeadline.thenComparingLong(stage -> stage.token)),
                new RetryChoice.AfterBackOff());
        if (pipeline.wake(driverMs + aheadMs)) {
            changed();
        }
    }

    /** Returns the driver's time at which the next time limit, delay or awaited back-off ends. */
    long nextDeadlineMs() {
        long next = Long.MAX_VALUE;
        for (Stage stage : pipeline.stages().toList()) {
            if (stage.state == StageState.RUNNING) {
                next = Math.min(next, stage.deadlineMs - shiftMs);
            } else if (stage.dueMs > now && waitsForOffer(stage)) {
                next = Math.min(next, stage.dueMs - shiftMs);
            }
        }
        for (ModelInstance delayed : pipeline.in(InstancePhase.DELAYED)) {
            next = Math.min(next, delayed.dueMs - wallAheadMs);
        }
        return next;
    }

    private PipelineOutcome join(PipelineInput.WorkerJoined input, PipelineOutcome actual) {
        if (!pipeline.hasStage(input.stage())) {
            return new PipelineOutcome.Refused(Refusal.UNKNOWN_STAGE);
        }
        assertThat(actual)
                .as("model: the outcome of %s", input)
                .isInstanceOf(PipelineOutcome.Joined.class);
        windows.put(((PipelineOutcome.Joined) actual).worker(), input.window());
        return actual;
    }

    private void leave(ConnectedWorker worker) {
        for (long token : List.copyOf(held.keySet())) {
            if (worker.equals(held.get(token))) {
                failAll(Stream.ofNullable(live(token)), new RetryChoice.After(0));
                giveBack(token);
            }
        }
        windows.remove(worker);
    }

    private void offered(PipelineStep step) {
        for (AssignedTask task : Rig.tasks(step)) {
            ModelInstance instance = pipeline.instances.get(task.offset());
            assertThat(instance).as("model: the instance of %s", task).isNotNull();
            Stage stage = instance.stage(task.spec().name());
            boolean allowed =
                    !paused
                            && stage.state == StageState.READY
                            && stage.dueMs <= now
                            && canTake(task.worker(), stage)
                            && task.attempt() == stage.attempts + 1
                            && task.run() == instance.run;
            assertThat(allowed).as("model: %s is allowed", task).isTrue();
            if (stage.token != 0) {
                assertThat(held)
                        .as("model: only an idle worker steals")
                        .doesNotContainValue(task.worker());
            }
            if (stage.token != 0 || stage.attempts > 0) {
                assertThat(task.confirm()).as("model: a repeated task is confirmed").isTrue();
            }
            stage.token = task.token();
            held.put(task.token(), task.worker());
            if (pulling.contains(task.worker())) {
                windows.merge(task.worker(), -1, Integer::sum);
            }
        }
        if (!step.effects().contains(new PipelineEffect.OfferAgain())) {
            assertThat(
                            pipeline.stages()
                                    .filter(stage -> stage.dueMs <= now && waitsForOffer(stage))
                                    .count())
                    .as("model: stages that were not offered")
                    .isZero();
        }
    }

    private boolean waitsForOffer(Stage stage) {
        return !paused
                && stage.state == StageState.READY
                && stage.token == 0
                && windows.keySet().stream().anyMatch(worker -> canTake(worker, stage));
    }

    private boolean canTake(ConnectedWorker worker, Stage stage) {
        return worker.stage().equals(stage.spec.name())
                && (pulling.contains(worker) ? 0 : Collections.frequency(held.values(), worker))
                        < windows.getOrDefault(worker, 0);
    }

    private @Nullable Stage live(long token) {
        return pipeline.stages().filter(stage -> stage.token == token).findAny().orElse(null);
    }

    private void giveBack(long token) {
        Stage stage = live(token);
        if (stage != null && stage.state == StageState.READY) {
            stage.token = 0;
        }
        if (live(token) == null) {
            held.remove(token);
        }
    }

    private PipelineOutcome report(PipelineInput.Report report) {
        if (paused && report instanceof PipelineInput.TakeDurably) {
            giveBack(report.token());
        }
        if (report instanceof PipelineInput.Complete || report instanceof PipelineInput.Fail) {
            held.remove(report.token());
        }
        Stage stage = live(report.token());
        if (stage == null) {
            return new PipelineOutcome.Stale();
        }
        if (stage.state == StageState.READY) {
            stage.state = StageState.RUNNING;
            stage.attempts++;
            stage.deadlineMs = now + stage.spec.timeout().toMillis();
            changed();
        }
        switch (report) {
            case PipelineInput.Take _, PipelineInput.TakeDurably _ -> {}
            case PipelineInput.Extend in ->
                    stage.deadlineMs = Math.max(stage.deadlineMs, now + in.moreMs());
            case PipelineInput.Complete in -> change(() -> complete(stage, in.outputs()));
            case PipelineInput.Fail in -> change(() -> fail(stage, in.retry()));
            default ->
                    throw new IllegalArgumentException("the simulator has the model of workflows");
        }
        return new PipelineOutcome.Accepted();
    }

    private void complete(Stage stage, List<ByteBuffer> results) {
        stage.state = StageState.DONE;
        stage.token = 0;
        results.forEach(bytes -> send(stage.instance(), Rig.text(bytes)));
    }

    private void failAll(Stream<Stage> stages, RetryChoice retry) {
        for (Stage stage : stages.toList()) {
            if (stage.state == StageState.RUNNING) {
                change(() -> fail(stage, retry));
            }
        }
    }

    private void fail(Stage stage, RetryChoice retry) {
        stage.token = 0;
        if (!(retry instanceof RetryChoice.Never) && stage.attempts < stage.spec.maxAttempts()) {
            long backOffMs = stage.spec.backoff().delayAfter(stage.attempts).toMillis();
            stage.state = StageState.READY;
            stage.dueMs =
                    now + (retry instanceof RetryChoice.After(long delayMs) ? delayMs : backOffMs);
        } else if (pipeline.spec.deadLetter() == null) {
            stage.state = StageState.PARKED;
        } else {
            send(stage.instance(), "event " + stage.instance().event.offset());
            pipeline.end(stage.instance(), InstancePhase.DEAD_LETTERED);
        }
    }

    private void send(ModelInstance instance, String bytes) {
        outputs.add(new Unplaced(bytes, instance.run, instance.hops + 1));
    }
}
