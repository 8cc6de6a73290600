package io.hadron.simulation.workflow.model;

import io.hadron.core.model.PipelineSpec;
import io.hadron.core.pipeline.model.CallEntry;
import io.hadron.core.pipeline.model.CopyEntry;
import io.hadron.core.pipeline.model.EventRoutingEntry;
import io.hadron.core.pipeline.model.InputEvent;
import io.hadron.core.pipeline.model.InstancePhase;
import io.hadron.core.pipeline.model.PipelineEntry;
import io.hadron.core.pipeline.model.PipelineEntry.Order;
import io.hadron.history.Rule;
import java.util.Comparator;
import java.util.Iterator;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.stream.IntStream;

/**
 * Follows the committed entries of one pipeline. The log gives only the order and the times of
 * decisions. Revisions and events come from the {@link Witness}.
 */
public final class WorkflowModel {
    private final Witness witness;
    private final ModelLine line = new ModelLine();
    private final Set<Long> doubled = new TreeSet<>();
    private long revision;
    private long head;
    private long wallAheadMs;
    private long atMs;
    private long started;
    private long triggers;
    private boolean paused;

    public WorkflowModel(Witness witness) {
        this.witness = witness;
    }

    public List<ModelInstance> instances() {
        return List.copyOf(line.all.values());
    }

    public List<ModelInstance> open() {
        return line.open();
    }

    /** Returns the instances that may have changed since the last call. */
    public List<ModelInstance> takeTouched() {
        List<ModelInstance> touched = List.copyOf(line.touched);
        line.touched.clear();
        return touched;
    }

    public long started() {
        return started;
    }

    /** Returns the number of events that started an instance, or were duplicates. */
    public long triggers() {
        return triggers;
    }

    public boolean isPaused() {
        return paused;
    }

    private PipelineSpec newest() {
        return witness.revision(revision);
    }

    private boolean hasLetters() {
        return newest().deadLetter() != null;
    }

    private long wallMs() {
        return atMs + wallAheadMs;
    }

    private void stir(ModelInstance instance) {
        line.stir(instance, newest(), wallMs());
    }

    /**
     * @param outputs the values of the outputs that the record of the entry brings
     */
    public void apply(PipelineEntry entry, Iterator<String> outputs) {
        switch (entry) {
            case PipelineEntry.Begun _ -> {
                if (!line.in(InstancePhase.WAITING).isEmpty()) {
                    witness.reached(Turn.NEW_LEADER_WITH_WAITS);
                }
            }
            case PipelineEntry.Defined e -> {
                atMs = e.atMs();
                revision = e.revision();
            }
            case PipelineEntry.ClockSet e -> wallAheadMs = e.wallAheadMs();
            case PipelineEntry.PauseChanged e -> paused = e.paused();
            case PipelineEntry.Forgotten e -> line.keep(e.kept());
            case PipelineEntry.Started e -> start(e);
            case PipelineEntry.Admitted e -> atMs = e.atMs();
            case PipelineEntry.Doubled e -> markDuplicate(e.offset());
            case PipelineEntry.Woken e -> wake(e);
            case PipelineEntry.Received e -> receive(e);
            case PipelineEntry.TimedOut e -> timeOut(e);
            case PipelineEntry.Ordered e -> order(e);
            case PipelineEntry.Taken e -> task(e.ref()).take();
            case PipelineEntry.Failed e -> end(e.ref(), e.atMs(), ModelTask::fail);
            case PipelineEntry.GivenUp e ->
                    end(e.ref(), e.atMs(), task -> task.giveUp(hasLetters()));
            case PipelineEntry.Completed e ->
                    end(
                            e.ref(),
                            e.atMs(),
                            task ->
                                    task.complete(
                                            0, IntStream.range(0, e.outputs().size()), outputs));
            case PipelineEntry.Produced e ->
                    end(
                            e.ref(),
                            e.atMs(),
                            task ->
                                    task.complete(
                                            e.absent(),
                                            e.pieces().stream()
                                                    .mapToInt(PipelineEntry.Piece::output),
                                            outputs));
            case PipelineEntry.Placed _,
                    PipelineEntry.Moved _,
                    PipelineEntry.Upgraded _,
                    PipelineEntry.Unmatched _,
                    PipelineEntry.Reread _,
                    PipelineEntry.KeysChosen _,
                    PipelineEntry.Unclaimed _ -> {
                return;
            }
            case PipelineEntry.Removed _, PipelineEntry.Restored _, CopyEntry _ ->
                    throw new IllegalStateException("no client causes " + entry);
            case PipelineEntry.OutcomeEntry _,
                    EventRoutingEntry _,
                    CallEntry _,
                    PipelineEntry.OfRows _,
                    PipelineEntry.OfHandlers _,
                    PipelineEntry.OfDefaults _ ->
                    throw new IllegalStateException(
                            "the model has the rules of level 12: " + entry);
        }
        if (revision > 0) {
            line.settle(newest(), wallMs());
        }
    }

    private ModelInstance instance(long offset) {
        ModelInstance instance = line.all.get(offset);
        if (instance == null) {
            throw new BrokenRule(Rule.G1_STATES_FOLLOW_RULES, "there is no instance " + offset);
        }
        line.touched.add(instance);
        return instance;
    }

    private ModelTask task(PipelineEntry.Ref ref) {
        ModelInstance instance = instance(ref.offset());
        return new ModelTask(
                instance, instance.spec().stages().get(ref.stage()), Math.max(0, ref.item()));
    }

    private void end(PipelineEntry.Ref ref, long endMs, Consumer<ModelTask> outcome) {
        atMs = endMs;
        outcome.accept(task(ref));
        stir(instance(ref.offset()));
    }

    private void start(PipelineEntry.Started entry) {
        atMs = entry.atMs();
        boolean passed = entry.from() < head;
        head = Math.max(head, entry.to());
        if (entry.reading() == PipelineEntry.Reading.UNDECIDED) {
            if (newest().unique()) {
                throw new BrokenRule(
                        Rule.G1_STATES_FOLLOW_RULES, entry + " passes an open transaction");
            }
            return;
        }
        entry.events().forEach(event -> witness.read(event.offset()));
        triggers += entry.events().size();
        List<Mail> roots =
                witness.events().stream()
                        .filter(mail ->
                                mail.offset() >= entry.from()
                                        && mail.offset() < entry.to()
                                        && mail.event().matches())
                        .toList();
        if (!roots.stream()
                .map(Mail::offset)
                .toList()
                .equals(entry.events().stream().map(InputEvent::offset).toList())) {
            throw new BrokenRule(Rule.G1_STATES_FOLLOW_RULES, entry + " must start " + roots);
        }
        for (int i = 0; i < roots.size(); i++) {
            start(roots.get(i), entry.events().get(i).dueMs() > 0, passed);
        }
    }

    /**
     * @param passed true if a revision without {@code unique} has passed the event's open
     *     transaction
     */
    private void start(Mail root, boolean delayed, boolean passed) {
        if (!passed
                && (isDuplicate(root.event().key())
                        || (newest().unique() && doubled.contains(root.offset())))) {
            witness.reached(Turn.DUPLICATE);
            return;
        }
        ModelInstance instance = new ModelInstance(root, revision, witness);
        instance.require(!paused, Rule.G1_STATES_FOLLOW_RULES, "a start in a pause");
        line.all.put(root.offset(), instance);
        started++;
        if (!delayed) {
            requireCome(root.event().dueMs());
            line.admit(instance);
        }
    }

    private void markDuplicate(long offset) {
        if (!isDuplicate(witness.read(offset).event().key())) {
            throw new BrokenRule(
                    Rule.G1_STATES_FOLLOW_RULES, "event " + offset + " is no duplicate");
        }
        doubled.add(offset);
    }

    private boolean isDuplicate(String key) {
        return newest().unique()
                && !key.isEmpty()
                && open().stream().anyMatch(other -> other.key().equals(key));
    }

    private void wake(PipelineEntry.Woken entry) {
        atMs = entry.atMs();
        requireCome(entry.dueMs());
        line.in(InstancePhase.DELAYED).stream()
                .filter(instance -> instance.root.event().dueMs() <= entry.dueMs())
                .sorted(Comparator.comparingLong(instance -> instance.root.event().dueMs()))
                .forEach(line::admit);
    }

    private void receive(PipelineEntry.Received entry) {
        atMs = entry.atMs();
        requireCome(wallMs());
        Mail mail = witness.read(entry.event().offset());
        long dueMs = mail.event().dueMs() > wallMs() ? mail.event().dueMs() : 0;
        for (ModelInstance instance : open()) {
            if (instance.offset() < entry.below() && instance.waits.receive(mail, dueMs)) {
                line.touched.add(instance);
                if (mail.offset() > head) {
                    witness.reached(Turn.EVENT_BEYOND_HEAD);
                }
                if (instance.waits.deliver(wallMs())) {
                    endWait(instance);
                }
            }
        }
    }

    private void timeOut(PipelineEntry.TimedOut entry) {
        atMs = entry.atMs();
        requireCome(entry.dueMs());
        ModelInstance instance = instance(entry.offset());
        instance.waits.timeOut(entry.dueMs(), hasLetters());
        endWait(instance);
    }

    private void endWait(ModelInstance instance) {
        stir(instance);
        if (instance.phase == InstancePhase.QUEUED
                && line.in(InstancePhase.RUNNING).size() >= newest().maxParallel()) {
            witness.reached(Turn.QUEUED_AFTER_WAIT);
        }
    }

    private void requireCome(long wallMs) {
        if (!witness.hasCome(wallMs)) {
            throw new BrokenRule(Rule.G4_EVENTS_ARRIVE, "no clock has reached " + wallMs);
        }
    }

    private void order(PipelineEntry.Ordered entry) {
        atMs = entry.atMs();
        ModelInstance instance = instance(entry.offset());
        ModelOrders orders = new ModelOrders(instance);
        String stage =
                entry.stage().isEmpty()
                        ? null
                        : instance.spec().stages().get(entry.stage().getAsInt()).name();
        switch (entry.order()) {
            case RETRY, RETRY_LATEST -> {
                orders.retry(stage);
                if (entry.order() == Order.RETRY_LATEST && instance.revision != revision) {
                    orders.revise(revision);
                    witness.reached(Turn.RETRY_REVISED);
                }
                stir(instance);
            }
            case RERUN, RERUN_LATEST -> {
                instance.require(
                        !isDuplicate(instance.key()),
                        Rule.G1_STATES_FOLLOW_RULES,
                        "a rerun beside an open instance");
                orders.rerun(stage);
                if (entry.order() == Order.RERUN_LATEST && instance.revision != revision) {
                    orders.revise(revision);
                    witness.reached(Turn.RERUN_REVISED);
                }
                line.admit(instance);
            }
            case REDRIVE -> throw new IllegalStateException("no client causes " + entry);
            case CANCEL, COMPENSATE -> {
                if (entry.order() == Order.COMPENSATE && orders.compensate()) {
                    stir(instance);
                } else {
                    line.move(instance, InstancePhase.CANCELLED);
                }
            }
        }
    }
}
