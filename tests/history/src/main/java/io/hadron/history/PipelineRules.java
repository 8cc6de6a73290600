package io.hadron.history;

import io.hadron.history.Observation.FinalPipeline;
import io.hadron.history.Observation.InstanceLetter;
import io.hadron.history.Observation.InstanceOrdered;
import io.hadron.history.Observation.OrderKind;
import io.hadron.history.Observation.PipelineEvent;
import io.hadron.history.Observation.Revised;
import io.hadron.history.Observation.StageAnswered;
import io.hadron.history.Observation.StageCompleted;
import io.hadron.history.Observation.StageDelayed;
import io.hadron.history.Observation.StageOutput;
import io.hadron.history.Observation.StagePlan;
import io.hadron.history.Observation.StageTask;
import io.hadron.history.Observation.Step;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Checks the promises of a pipeline. Every stage has an output, so its stream shows which
 * completions are committed.
 */
final class PipelineRules {
    private final History history;
    private final Tolerance tolerance;
    private final List<Violation> violations;
    private final Map<Long, Revised> revisions = new HashMap<>();
    private final Map<String, Boolean> answers = new HashMap<>();
    private final Map<Long, Instance> instances = new TreeMap<>();

    /** Everything that was observed about one offset of the input. */
    private static final class Instance {
        @Nullable PipelineEvent event;
        final List<StageTask> tasks = new ArrayList<>();
        final List<StageCompleted> committed = new ArrayList<>();
        final List<InstanceOrdered> orders = new ArrayList<>();
        final Set<Integer> letters = new TreeSet<>();

        /** Returns the newest committed completion of a stage up to a run, or null. */
        @Nullable StageCompleted latest(String stage, int run) {
            return committed.stream()
                    .filter(done ->
                            done.task().step().stage().equals(stage)
                                    && done.task().step().run() <= run)
                    .max(Comparator.comparingInt(done -> done.task().step().run()))
                    .orElse(null);
        }

        /** Whether a dead letter or an order may have ended the instance by this time. */
        boolean mayBeGivenUp(long time) {
            return !letters.isEmpty() || wasOrdered(OrderKind.CANCEL, time);
        }

        boolean wasOrdered(OrderKind kind, long time) {
            return orders.stream()
                    .anyMatch(order -> order.kind() == kind && order.span().start() <= time);
        }
    }

    PipelineRules(History history, Tolerance tolerance, List<Violation> violations) {
        this.history = history;
        this.tolerance = tolerance;
        this.violations = violations;
    }

    void check() {
        for (FinalPipeline end : history.all(FinalPipeline.class)) {
            history.all(Revised.class).forEach(each -> revisions.put(each.revision(), each));
            history.all(StageAnswered.class)
                    .forEach(each -> answers.put(each.report(), each.accepted()));
            history.all(PipelineEvent.class).forEach(each -> instance(each.offset()).event = each);
            history.all(StageTask.class)
                    .forEach(each -> instance(each.step().offset()).tasks.add(each));
            history.all(InstanceOrdered.class)
                    .forEach(each -> instance(each.step().offset()).orders.add(each));
            checkOutputs();
            history.all(InstanceLetter.class).forEach(this::checkLetter);
            history.all(StageDelayed.class).forEach(this::checkBackOff);
            checkInstances(end);
        }
    }

    private Instance instance(long offset) {
        return instances.computeIfAbsent(offset, _ -> new Instance());
    }

    private Revised revision(StageTask task) {
        return Objects.requireNonNull(revisions.get(task.revision()));
    }

    private void checkOutputs() {
        Map<String, String> streams = new TreeMap<>();
        for (StageOutput output : history.all(StageOutput.class)) {
            require(
                    streams.put(output.value(), output.stream()) == null,
                    Rule.W1_ONE_COMPLETION,
                    () -> output + " is there twice");
        }
        Set<Step> done = new HashSet<>();
        for (StageCompleted completion : history.all(StageCompleted.class)) {
            Step step = completion.task().step();
            Map<String, String> found = new TreeMap<>();
            completion
                    .outputs()
                    .forEach((name, value) -> {
                        String stream = streams.remove(value);
                        if (stream != null) {
                            found.put(name, stream);
                        }
                    });
            boolean committed = !found.isEmpty();
            require(
                    answers.getOrDefault(completion.report(), committed) == committed,
                    Rule.W1_ONE_COMPLETION,
                    () ->
                            completion
                                    + (committed
                                            ? " was refused, but has outputs"
                                            : " was accepted, but has no outputs"));
            if (committed) {
                StagePlan plan = revision(completion.task()).stages().get(step.stage());
                require(
                        plan != null && found.equals(plan.outputs()),
                        Rule.W1_ONE_COMPLETION,
                        () -> completion + " has its outputs in " + found);
                require(done.add(step), Rule.W1_ONE_COMPLETION, () -> step + " completed twice");
                instance(step.offset()).committed.add(completion);
            }
        }
        require(streams.isEmpty(), Rule.W1_ONE_COMPLETION, () -> "no worker sent " + streams);
    }

    private void checkLetter(InstanceLetter letter) {
        Instance instance = instance(letter.offset());
        require(
                instance.letters.add(letter.run())
                        && instance.event != null
                        && instance.event.value().equals(letter.value()),
                Rule.W1_ONE_COMPLETION,
                () -> letter + " is there twice, or is not its event");
    }

    private void checkBackOff(StageDelayed failure) {
        StageTask failed = failure.task();
        Instance instance = instance(failed.step().offset());
        long due = failure.time() + failure.delayMs() - tolerance.skew() - tolerance.delay();
        // After an operator's retry the attempts count from 1 again.
        boolean binds =
                answers.getOrDefault(failure.report(), false)
                        && !instance.wasOrdered(OrderKind.RETRY, due)
                        && !instance(-1).wasOrdered(OrderKind.RETRY, due);
        for (StageTask task : instance.tasks) {
            require(
                    !binds
                            || !task.step().equals(failed.step())
                            || task.attempt() <= failed.attempt()
                            || task.time() >= due,
                    Rule.W8_DELAYS,
                    () -> task + " came too soon after " + failure);
        }
    }

    private void checkInstances(FinalPipeline end) {
        Map<String, List<Instance>> keys = new HashMap<>();
        long matching = 0;
        for (Instance instance : instances.values()) {
            PipelineEvent event = instance.event;
            if (event == null || !event.matches()) {
                require(
                        instance.tasks.isEmpty(),
                        Rule.W3_ONE_INSTANCE,
                        () -> instance.tasks.getFirst() + " has no matching event");
                continue;
            }
            matching++;
            List<Instance> earlier =
                    event.key().isEmpty()
                            ? new ArrayList<>()
                            : keys.computeIfAbsent(event.key(), _ -> new ArrayList<>());
            instance.tasks.forEach(task -> checkTask(instance, event, task));
            instance.orders.stream()
                    .filter(order -> order.outcome() == Outcome.OK)
                    .forEach(order -> checkOrder(instance, order));
            require(
                    hasEnded(instance, Long.MAX_VALUE),
                    instance.tasks.isEmpty() ? Rule.W3_ONE_INSTANCE : Rule.W5_ALL_END,
                    () -> "the instance of " + event + " has not run all its stages");
            // A delayed event joins the line of its key when it is due, which may be after later
            // events.
            if (!instance.tasks.isEmpty() && revision(instance.tasks.getFirst()).ordered()) {
                checkKeyOrder(instance.tasks.getFirst(), earlier);
            }
            if (event.due() == 0) {
                earlier.add(instance);
            }
        }
        long events = matching;
        require(
                end.started() == events,
                Rule.W3_ONE_INSTANCE,
                () -> events + " events started " + end.started() + " instances");
    }

    private void checkTask(Instance instance, PipelineEvent event, StageTask task) {
        StagePlan plan = revision(task).stages().get(task.step().stage());
        StageTask first = instance.tasks.getFirst();
        require(
                plan != null
                        && task.revision() == first.revision()
                        && task.inputs().keySet().equals(Set.copyOf(plan.inputs())),
                Rule.W4_REVISION_KEPT,
                () -> task + " does not fit the revision of " + first);
        require(
                task.event().equals(event.value()),
                Rule.W2_TRUE_INPUTS,
                () -> task + " lacks " + event);
        // A rerun begins at once, even if the instance was cancelled during its delay.
        require(
                task.step().run() > 1
                        || task.time() >= event.due() - tolerance.skew() - tolerance.delay(),
                Rule.W8_DELAYS,
                () -> task + " came before the time of " + event);
        Map<String, String> outputs = new HashMap<>();
        for (String stage : plan == null ? List.<String>of() : plan.predecessors()) {
            StageCompleted before = instance.latest(stage, task.step().run());
            require(
                    before != null && before.time() <= task.time(),
                    Rule.W2_TRUE_INPUTS,
                    () -> task + " did not wait for " + stage);
            if (before != null) {
                before.outputs().forEach((name, value) -> outputs.put(stage + "." + name, value));
            }
        }
        require(
                outputs.entrySet().containsAll(task.inputs().entrySet()),
                Rule.W2_TRUE_INPUTS,
                () -> task + " should get its inputs from " + outputs);
    }

    private void checkOrder(Instance instance, InstanceOrdered order) {
        Step seen = order.step();
        if (order.kind() == OrderKind.CANCEL) {
            for (StageCompleted done : instance.committed) {
                require(
                        done.task().step().run() > seen.run() || done.time() <= order.span().end(),
                        Rule.W7_CANCEL_IS_FINAL,
                        () -> done + " followed " + order);
            }
        } else if (order.kind() == OrderKind.RERUN) {
            boolean ran =
                    instance.committed.stream()
                            .map(done -> done.task().step())
                            .anyMatch(step ->
                                    step.run() > seen.run()
                                            && (seen.stage().isEmpty()
                                                    || step.stage().equals(seen.stage())));
            require(
                    ran || instance.mayBeGivenUp(Long.MAX_VALUE),
                    Rule.W5_ALL_END,
                    () -> order + " had no effect");
        }
    }

    private void checkKeyOrder(StageTask first, List<Instance> earlier) {
        for (Instance before : earlier) {
            require(
                    hasEnded(before, first.time()),
                    Rule.W6_KEY_ORDER,
                    () -> first + " came before the end of " + before.event);
        }
    }

    /** Whether the first run of the instance may have ended by this time. */
    private boolean hasEnded(Instance instance, long time) {
        return instance.mayBeGivenUp(time)
                || (!instance.tasks.isEmpty()
                        && revision(instance.tasks.getFirst()).stages().keySet().stream()
                                .map(stage -> instance.latest(stage, 1))
                                .allMatch(done -> done != null && done.time() <= time));
    }

    private void require(boolean holds, Rule rule, Supplier<String> text) {
        if (!holds) {
            violations.add(new Violation(rule, text.get()));
        }
    }
}
