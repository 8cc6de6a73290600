package io.hadron.simulation.workflow.model;

import io.hadron.core.model.PipelineSpec;
import io.hadron.core.model.StageSpec;
import io.hadron.core.pipeline.model.InstancePhase;
import io.hadron.core.pipeline.view.InstanceView.StageState;
import io.hadron.history.Rule;
import io.hadron.simulation.controller.WorkflowPlan;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.function.Consumer;

/** One instance, and the rules by which its stages begin and fail. */
public final class ModelInstance {
    final Mail root;
    final Witness witness;
    final Map<String, ModelStage> begun = new TreeMap<>();
    final ModelWaits waits;
    long revision;
    int run = 1;
    InstancePhase phase = InstancePhase.DELAYED;
    boolean cancelling;

    ModelInstance(Mail root, long revision, Witness witness) {
        this.root = root;
        this.revision = revision;
        this.witness = witness;
        this.waits = new ModelWaits(this);
    }

    public long offset() {
        return root.offset();
    }

    public String key() {
        return root.event().key();
    }

    public int run() {
        return run;
    }

    public long revision() {
        return revision;
    }

    public InstancePhase phase() {
        return phase;
    }

    public ModelWaits waits() {
        return waits;
    }

    public PipelineSpec spec() {
        return witness.revision(revision);
    }

    /** Returns the states of the stages, in the order of the document. */
    public List<StageState> states() {
        Verdicts verdicts = new Verdicts(this);
        return spec().stages().stream().map(stage -> verdicts.state(stage.name())).toList();
    }

    public List<String> busyStages() {
        return begun.keySet().stream().filter(name -> progress(name).hasTask()).toList();
    }

    StageSpec stage(String name) {
        return spec().stages().get(spec().stageIndex(name));
    }

    ModelStage progress(String name) {
        return Objects.requireNonNull(begun.get(name));
    }

    public boolean has(StageState state) {
        return begun.values().stream().anyMatch(stage -> stage.has(state));
    }

    boolean recovers(StageSpec stage) {
        return (!stage.onFailure().isEmpty()
                        || stage.needs().stream().anyMatch(need -> recovers(stage(need.stage()))))
                && !(stage.awaitsEvent() && repeatsWait(stage));
    }

    private boolean repeatsWait(StageSpec wait) {
        List<String> past = new ArrayList<>();
        wait.predecessors().forEach(name -> addPast(name, past));
        List<String> types = ModelWaits.types(spec(), wait.name());
        return past.stream()
                .anyMatch(name ->
                        ModelWaits.types(spec(), name).stream().anyMatch(types::contains)
                                && !recovers(stage(name)));
    }

    /** Tells whether a cancellation has stopped the stage, or will stop it. */
    boolean isCancelled(String name) {
        return cancelling && !recovers(stage(name));
    }

    private boolean feedsItems(String name) {
        return begun.keySet().stream()
                .filter(other -> progress(other).ran)
                .map(this::stage)
                .anyMatch(stage -> stage.each() != null && stage.each().stage().equals(name));
    }

    List<StageSpec> handlersOf(String name) {
        return spec().stages().stream().filter(stage -> stage.onFailure().contains(name)).toList();
    }

    /** Lets a running instance go on as far as it can, and returns its next phase. */
    InstancePhase advance(long wallMs, boolean letters) {
        begun.forEach((name, stage) -> {
            if (stage.has(StageState.PENDING)) {
                stage.change(StageState.PENDING, StageState.READY);
                announce(stage(name));
            }
        });
        while (phase == InstancePhase.RUNNING && step(wallMs, letters)) {}
        if (phase.isEnded() || begun.values().stream().anyMatch(ModelStage::hasTask)) {
            return phase;
        }
        Verdicts verdicts = new Verdicts(this);
        if (!spec().stages().stream().allMatch(stage -> verdicts.hasEnded(stage.name()))) {
            return has(StageState.PARKED) ? InstancePhase.PARKED : InstancePhase.WAITING;
        }
        if ((cancelling || !has(StageState.FAILED)) && states().contains(StageState.STOPPED)) {
            return InstancePhase.CANCELLED;
        }
        return has(StageState.FAILED) ? InstancePhase.COMPENSATED : InstancePhase.DONE;
    }

    /** Makes one round of changes, or returns false. */
    private boolean step(long wallMs, boolean letters) {
        Verdicts verdicts = new Verdicts(this);
        List<StageSpec> unhandled =
                spec().stages().stream()
                        .filter(stage -> isUnhandled(stage.name(), verdicts))
                        .toList();
        if (!unhandled.isEmpty()) {
            witness.reached(Turn.NO_HANDLER_LEFT);
            whileOpen(unhandled, stage -> park(stage.name(), letters));
            return true;
        }
        List<StageSpec> ready =
                spec().stages().stream()
                        .filter(stage -> verdicts.mayBegin(stage.name()))
                        .sorted(Comparator.comparingInt(this::rank))
                        .toList();
        List<StageSpec> handler =
                ready.stream().filter(stage -> !stage.onFailure().isEmpty()).limit(1).toList();
        whileOpen(
                handler.isEmpty() ? ready : handler,
                stage -> begin(stage, verdicts, wallMs, letters));
        return !ready.isEmpty();
    }

    /** A dead letter ends the instance at once. */
    void whileOpen(List<StageSpec> stages, Consumer<StageSpec> action) {
        for (StageSpec stage : stages) {
            if (!phase.isEnded()) {
                action.accept(stage);
            }
        }
    }

    private boolean isUnhandled(String name, Verdicts verdicts) {
        return verdicts.state(name) == StageState.FAILED
                && !feedsItems(name)
                && handlersOf(name).stream().map(StageSpec::name).allMatch(verdicts::neverRuns);
    }

    /**
     * Stages begin in the order of the document, with the predecessors of a stage moved before it.
     */
    private int rank(StageSpec stage) {
        List<String> order = new ArrayList<>();
        spec().stages().forEach(each -> addPast(each.name(), order));
        return order.indexOf(stage.name());
    }

    /** Adds all stages before a stage, and then the stage. */
    void addPast(String name, List<String> past) {
        if (!past.contains(name)) {
            stage(name).predecessors().forEach(before -> addPast(before, past));
            past.add(name);
        }
    }

    private void begin(StageSpec stage, Verdicts verdicts, long wallMs, boolean letters) {
        if (stage.after().stream().anyMatch(name -> verdicts.state(name) == StageState.SKIPPED)) {
            witness.reached(Turn.STAGE_AFTER_SKIP);
        }
        stage.predecessors().stream()
                .filter(name ->
                        stage.onFailure().contains(name)
                                ? verdicts.state(name) != StageState.SKIPPED
                                : verdicts.state(name) == StageState.STOPPED)
                .toList()
                .forEach(this::stop);
        if (stage.await() != null) {
            waits.begin(stage, wallMs, letters);
            return;
        }
        List<TaskInputs> tasks = inputs(stage);
        if (tasks.isEmpty()) {
            witness.reached(Turn.EMPTY_LIST);
        }
        begun.put(stage.name(), new ModelStage(tasks.size(), StageState.READY));
        announce(stage);
    }

    void announce(StageSpec stage) {
        List<TaskInputs> tasks = inputs(stage);
        for (int item = 0; item < tasks.size(); item++) {
            witness.began(new TaskId(offset(), run, stage.name(), item), tasks.get(item));
        }
    }

    private List<TaskInputs> inputs(StageSpec stage) {
        Verdicts verdicts = new Verdicts(this);
        Map<String, List<String>> inputs = new TreeMap<>();
        for (StageSpec.Dependency need : stage.dependencies()) {
            List<String> values = verdicts.values(need);
            if (values == null) {
                witness.reached(Turn.INPUT_LEFT_OUT);
                continue;
            }
            inputs.put(need.toString(), values);
            if (progress(need.stage()).items.size() > 1) {
                witness.reached(Turn.JOIN);
            }
        }
        // A rerun ends the cancellation, but goes on with the items that it had called.
        String cause =
                stage.onFailure().isEmpty()
                        ? null
                        : Objects.requireNonNullElse(verdicts.cause(stage), "");
        if (cause != null && cause.isEmpty()) {
            witness.reached(Turn.CANCEL_CALLS_HANDLER);
        }
        StageSpec.Dependency list = stage.each();
        List<String> items =
                list == null ? List.of("") : Objects.requireNonNull(verdicts.values(list));
        return items.stream()
                .map(item -> new TaskInputs(revision, root.event().value(), inputs, item, cause))
                .toList();
    }

    void stop(String name) {
        begun.computeIfAbsent(name, _ -> new ModelStage(1, StageState.STOPPED)).stop();
    }

    void giveUp(String name, int item, boolean letters) {
        ModelStage stage = progress(name);
        stage.items.get(item).state = isCancelled(name) ? StageState.STOPPED : StageState.FAILED;
        if (!isCancelled(name) && handlersOf(name).isEmpty()) {
            park(name, letters);
        }
        if (stage.items.size() > 1 && !isCancelled(name)) {
            witness.reached(stage.has(StageState.PARKED) ? Turn.ITEM_PARKED : Turn.ITEM_FAILED);
        }
    }

    private void park(String name, boolean letters) {
        progress(name)
                .change(
                        StageState.FAILED,
                        isCancelled(name) ? StageState.STOPPED : StageState.PARKED);
        if (letters && !isCancelled(name)) {
            phase = InstancePhase.DEAD_LETTERED;
            witness.reached(Turn.DEAD_LETTER);
            witness.expect(WorkflowPlan.RESULTS, root.event().value());
        }
    }

    void require(boolean holds, Rule rule, String text) {
        if (!holds) {
            throw new BrokenRule(rule, text + ": " + this);
        }
    }

    @Override
    public String toString() {
        return "instance %d#%d of revision %d, %s %s"
                .formatted(offset(), run, revision, phase, states());
    }
}
