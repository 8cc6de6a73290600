package io.hadron.core.pipeline.state;

import io.hadron.core.machine.Invariant;
import io.hadron.core.model.StageSpec;
import io.hadron.core.pipeline.model.EventRoutingEntry;
import io.hadron.core.pipeline.model.InputEvent;
import io.hadron.core.pipeline.model.PipelineEntry;
import io.hadron.core.pipeline.model.PipelineEntry.Received;
import io.hadron.core.pipeline.model.PipelineLimits;
import io.hadron.core.pipeline.model.StrayEventReport;
import io.hadron.core.pipeline.model.TimelineNote;
import io.hadron.core.pipeline.model.WorkflowGraph;
import io.hadron.core.pipeline.state.EventMailbox.Mail;
import io.hadron.core.pipeline.state.StageRun.State;
import java.time.Instant;
import java.util.Arrays;
import java.util.BitSet;
import java.util.List;
import java.util.Objects;
import java.util.function.Consumer;
import java.util.function.Predicate;

/** Begins and ends the waits of one pipeline. Part of the stored format. */
public final class WaitApplier {
    // The absent output of a wait that goes on at its time limit.
    private static final char WITHOUT_EVENT = 1;
    private static final char WITHOUT_TIMEOUT = 2;

    private static final String MISSED_EVENT =
            "its time passed during a restore or promotion, which may have lost its event";
    private static final String MISSED_CANCELLATION =
            "a timeout or delayed cancellation after a restore or promotion";
    private static final String OVERDUE = "the instance has ignored " + MISSED_CANCELLATION;

    /** See {@link PipelineEntry.ClockSet}. */
    long wallAheadMs;

    /** The last {@link PipelineEntry.Identified} is still to come. */
    boolean lacksIds;

    private final PartitionPipeline pipeline;
    private final PayloadRefCounts payloads;

    WaitApplier(PartitionPipeline pipeline, PayloadRefCounts payloads) {
        this.pipeline = pipeline;
        this.payloads = payloads;
    }

    public long wallAheadMs() {
        return wallAheadMs;
    }

    public boolean lacksIds() {
        return lacksIds;
    }

    /** Tells whether a revision waits for events, or is cancelled by some. */
    public boolean listens() {
        return pipeline.keys.isKept()
                && pipeline.graphs.values().stream()
                        .anyMatch(graph -> !graph.flow.eventTypes.isEmpty());
    }

    /** Lets the {@code timeout} of the instance's revision count from a time, if it has one. */
    void beginTimeout(PipelineInstance instance, long atMs) {
        if (instance.graph.spec().end().timeout() != null) {
            instance.requireFlow().openContext().beginTimeout(atMs + wallAheadMs);
        } else if (instance.isOverdue()) {
            instance.requireFlow().openContext().begunMs = 0;
        }
    }

    void begin(StageRun run, StageSpec.Await await, long atMs) {
        run.state = State.WAITING;
        run.dueMs =
                await.timeout() == null
                        ? 0
                        : Math.max(1, atMs + wallAheadMs + await.timeout().toMillis());
        pipeline.queue(run).add(run);
        if (!await.types().isEmpty() && run.instance.keyHash == InputEvent.NO_KEY) {
            fail(run, atMs, TimelineNote.WAIT_WITHOUT_KEY);
        } else {
            takeMail(run, atMs + wallAheadMs, atMs);
        }
        if (run.state == State.WAITING && parksWaits(run.instance)) {
            park(run, atMs, OVERDUE);
        }
    }

    /** Returns the offsets of the instances that take an event, oldest first. */
    public List<Long> receivers(Received entry, int most) {
        return receivers(entry, most, mailbox -> mailbox.takes(entry.event()));
    }

    public List<Long> receivers(EventRoutingEntry.Forwarded entry, int most) {
        return receivers(
                entry.received(),
                most,
                mailbox -> mailbox.takes(entry.received().event(), entry.source()));
    }

    private List<Long> receivers(Received entry, int most, Predicate<EventMailbox> isNew) {
        InputEvent event = entry.event();
        int waits = waitsFor(entry.type());
        Predicate<PipelineInstance> taking = instance -> takes(instance, entry, isNew);
        List<Long> open =
                pipeline.keys.find(
                        event.keyHash(),
                        event.keyCheck(),
                        wants -> (wants & waits) != 0,
                        most,
                        offset ->
                                offset < entry.below()
                                        && taking.test(pipeline.instances.require(offset)));
        // A dead letter collects its events for a redrive.
        return !open.isEmpty() || !pipeline.rules.routesEvents()
                ? open
                : pipeline.instances.letters(event.keyHash(), event.keyCheck()).stream()
                        .filter(taking)
                        .limit(most)
                        .map(letter -> letter.offset)
                        .toList();
    }

    /** Returns the set of the waits for a type, over all revisions. */
    public int waitsFor(String type) {
        int waits = 0;
        for (RevisionGraph graph : pipeline.graphs.values()) {
            waits |= graph.flow.waitsFor(type);
        }
        return waits;
    }

    /** Tells whether a type cancels the instances of any revision. */
    public boolean cancelsOn(String type) {
        for (RevisionGraph graph : pipeline.graphs.values()) {
            if (graph.flow.cancelsOn(type)) {
                return true;
            }
        }
        return false;
    }

    private static boolean takes(
            PipelineInstance instance, Received entry, Predicate<EventMailbox> isNew) {
        if (instance.offset >= entry.below()
                || (instance.requireFlow().wants & instance.graph.flow.waitsFor(entry.type()))
                        == 0) {
            return false;
        }
        EventMailbox mailbox = PackedInstance.mailbox(instance);
        return mailbox == null || isNew.test(mailbox);
    }

    void received(Received entry) {
        InputEvent event = entry.event();
        pipeline.input.receivedTo = Math.max(pipeline.input.receivedTo, event.offset() + 1);
        if (pipeline.rules.routesEvents()) {
            pipeline.strays.received(event);
        }
        post(
                entry,
                InputEvent.HERE,
                receivers(entry, Integer.MAX_VALUE),
                mailbox -> {
                    mailbox.lastOffset = event.offset();
                    if (event.id() != 0) {
                        mailbox.remember(event.id());
                    }
                });
    }

    void forwarded(EventRoutingEntry.Forwarded entry) {
        long mark = EventMailbox.mark(entry.received().event(), entry.source());
        post(
                entry.received(),
                entry.source(),
                receivers(entry, Integer.MAX_VALUE),
                mailbox -> mailbox.remember(mark));
    }

    /** Names an event for the timeline. */
    public static String describe(Received entry, int source) {
        InputEvent event = entry.event();
        return TimelineNote.shorten(entry.type())
                + " at offset "
                + event.offset()
                + (source == InputEvent.HERE ? "" : " of partition " + source)
                + (event.dueMs() == 0
                        ? ""
                        : ", delayed until " + Instant.ofEpochMilli(event.dueMs()));
    }

    private void post(
            Received entry, int source, List<Long> receivers, Consumer<EventMailbox> marking) {
        InputEvent event = entry.event();
        PayloadRef blob = payloads.next(event.size());
        TimelineNote note =
                TimelineNote.of(
                        entry.atMs(), TimelineNote.Kind.RECEIVED, "", describe(entry, source));
        for (long offset : receivers) {
            PipelineInstance instance = pipeline.instance(offset);
            EventMailbox mailbox = instance.requireFlow().openMailbox();
            marking.accept(mailbox);
            int matches = accepting(instance, entry, source);
            if (matches == 0) {
                pipeline.packing.close();
                continue;
            }
            pipeline.instances.countHistory(blob, instance.phase.isEnded() ? 1 : 0);
            mailbox.mail.add(
                    new Mail(payloads.hold(blob), event.dueMs(), event.truncated(), matches));
            pipeline.instances.note(instance, note);
            resolve(instance, entry.atMs() + wallAheadMs, false, entry.atMs());
            pipeline.packing.close();
        }
    }

    /**
     * Returns the waits that may take an event. If the waits of a loop refuse it, that is reported.
     */
    private int accepting(PipelineInstance instance, Received entry, int source) {
        WorkflowGraph graph = instance.graph.flow;
        int matches = graph.waitsFor(entry.type());
        if ((matches & graph.repeatedWaits) == 0) {
            return matches;
        }
        BitSet left = new DerivedStageStates(instance).left();
        int open = InstancePacking.lacking(instance, left) & ~unbegun(instance);
        int queues = matches & graph.queuedWaits & InstancePacking.repeating(graph, left);
        open |= queued(instance, queues) < PipelineLimits.QUEUED_EVENTS ? queues : 0;
        if ((matches & open) != 0) {
            return matches & (open | ~graph.repeatedWaits);
        }
        String why = queues != 0 ? ": the queue is full" : ": its wait is not open in this round";
        // Only the last such line is kept, so that a flood of events displaces no other.
        instance.notes =
                Arrays.stream(instance.notes)
                        .filter(note ->
                                note.kind() != TimelineNote.Kind.IGNORED || note.stage() >= 0)
                        .toArray(TimelineNote[]::new);
        instance.note(
                TimelineNote.of(
                        entry.atMs(),
                        TimelineNote.Kind.IGNORED,
                        "",
                        describe(entry, source) + why));
        pipeline.strays.note(
                queues != 0 ? StrayEventReport.Kind.OVERFLOW : StrayEventReport.Kind.LATE,
                1,
                instance,
                entry.type(),
                entry.atMs());
        return 0;
    }

    /**
     * Returns the waits that a later round has not reached. An event for them may answer the round
     * before.
     */
    private static int unbegun(PipelineInstance instance) {
        WorkflowGraph graph = instance.graph.flow;
        return graph.waits.stream()
                .filter(wait -> instance.round(wait) > 1 && instance.runs[wait] == null)
                .mapToInt(graph::bit)
                .sum();
    }

    private static int queued(PipelineInstance instance, int waits) {
        return waits == 0
                ? 0
                : (int)
                        instance.requireFlow().mail().stream()
                                .filter(mail -> mail.isFreeFor(waits))
                                .count();
    }

    /** Reports the events that an instance leaves in its queues when it ends. */
    void reportQueued(PipelineInstance instance, long atMs) {
        int left = queued(instance, instance.graph.flow.queuedWaits);
        if (left > 0) {
            pipeline.strays.note(StrayEventReport.Kind.LATE, left, instance, "", atMs);
        }
    }

    void identified(PipelineEntry.Identified entry) {
        for (PipelineEntry.EventId event : entry.ids()) {
            if (pipeline.instances.has(event.offset())) {
                pipeline.instance(event.offset()).requireFlow().openMailbox().remember(event.id());
                pipeline.packing.close();
            }
        }
        lacksIds = !entry.last();
    }

    void timedOut(PipelineEntry.TimedOut entry) {
        PipelineInstance instance = pipeline.instance(entry.offset());
        Invariant.check(
                instance.requireFlow().wakeMs <= entry.dueMs(),
                "no wait ends by %d",
                entry.dueMs());
        if (hasMissedCancellation(instance)) {
            EventMailbox mailbox = instance.requireFlow().mailbox;
            if (mailbox != null && mailbox.cancelAtMs <= instance.requireFlow().wakeMs) {
                mailbox.cancelAtMs = WorkflowState.NEVER;
            }
            instance.requireFlow().openContext().markOverdue();
            pipeline.instances.note(
                    instance,
                    TimelineNote.of(
                            entry.atMs(), TimelineNote.Kind.IGNORED, "", MISSED_CANCELLATION));
        }
        resolve(instance, entry.dueMs(), true, entry.atMs());
    }

    /**
     * Tells whether the next timer would cancel an instance that may have ended in time in the lost
     * cluster. Such a timer has passed during a hold, or would take the decision about a parked
     * stage or child from the operator.
     */
    public boolean hasMissedCancellation(PipelineInstance instance) {
        WorkflowState flow = instance.requireFlow();
        boolean missed = pipeline.clock.hasMissed(flow.wakeMs);
        if (flow.cancelling || !(missed || pipeline.clock.wasHeldAfter(instance.startedMs))) {
            return false;
        }
        EventMailbox mailbox = PackedInstance.mailbox(instance);
        boolean cancels =
                instance.deadlineMs() <= flow.wakeMs
                        || (mailbox != null && mailbox.cancelAtMs <= flow.wakeMs);
        return cancels
                && (missed
                        || EndReporter.openState(PackedInstance.readable(instance))
                                .needsOperator());
    }

    private static boolean parksWaits(PipelineInstance instance) {
        return instance.isOverdue() && !instance.requireFlow().cancelling;
    }

    private void resolve(PipelineInstance instance, long wallMs, boolean limits, long atMs) {
        boolean changed = false;
        for (StageRun run : instance.runs) {
            if (run != null && run.state == State.WAITING) {
                takeMail(run, wallMs, atMs);
                if (limits && run.state == State.WAITING && run.spec().await() != null) {
                    applyLimit(run, wallMs, atMs);
                }
                changed |= run.state != State.WAITING;
            }
        }
        if (changed) {
            pipeline.goOn(instance, atMs);
        }
    }

    private void applyLimit(StageRun run, long wallMs, long atMs) {
        boolean due = run.dueMs > 0 && run.dueMs <= wallMs;
        if (due && run.spec().awaitsEvent() && pipeline.clock.hasMissed(run.dueMs)) {
            park(run, atMs, MISSED_EVENT);
        } else if (parksWaits(run.instance)) {
            park(run, atMs, OVERDUE);
        } else if (due) {
            expire(run, atMs);
        }
    }

    /** Leaves a wait to the operator. Unlike a failure, this calls no compensation. */
    private void park(StageRun run, long atMs, String reason) {
        pipeline.queue(run).remove(run);
        pipeline.park(run, atMs, reason);
    }

    private void takeMail(StageRun run, long wallMs, long atMs) {
        int wait = run.instance.graph.flow.bit(run.stage);
        List<Mail> all = run.instance.requireFlow().mail();
        Mail mail =
                all.stream()
                        .filter(kept -> kept.isFreeFor(wait) && kept.dueMs <= wallMs)
                        .findFirst()
                        .orElse(null);
        if (mail != null && mail.truncated) {
            all.remove(mail);
            payloads.release(mail.blob);
            fail(run, atMs, TimelineNote.AWAITED_EVENT_NOT_KEPT);
        } else if (mail != null) {
            mail.takenBy = wait;
            run.absent =
                    Objects.requireNonNull(run.spec().await()).continues() ? WITHOUT_TIMEOUT : 0;
            complete(run, atMs);
        }
    }

    private void expire(StageRun run, long atMs) {
        List<String> types = Objects.requireNonNull(run.spec().await()).types();
        if (types.isEmpty()) {
            complete(run, atMs);
        } else if (run.spec().await().continues()) {
            run.absent = WITHOUT_EVENT;
            complete(run, atMs);
        } else {
            // Many instances may expire at once, so they share the text.
            fail(
                    run,
                    atMs,
                    TimelineNote.shorten(
                                    "no " + String.join(" or ", types) + " within the time limit")
                            .intern());
        }
    }

    private void complete(StageRun run, long atMs) {
        pipeline.change(run, State.DONE);
        pipeline.queue(run).done++;
        pipeline.instances.note(
                run.instance,
                run.ended(TimelineNote.Kind.DONE, atMs, Math.max(0, atMs - run.sinceMs), ""));
    }

    private void fail(StageRun run, long atMs, String reason) {
        pipeline.endAttempt(run, atMs, Math.max(0, atMs - run.sinceMs), reason);
        pipeline.failures.giveUp(run, atMs, reason);
    }

    /** Frees the event of a wait that runs again, or drops it so that the wait needs a new one. */
    void rewind(PipelineInstance instance, int stage, boolean drop) {
        int wait = instance.graph.flow.bit(stage);
        for (Mail mail : wait == 0 ? List.<Mail>of() : List.copyOf(instance.requireFlow().mail())) {
            if (mail.takenBy == wait) {
                mail.takenBy = 0;
                if (drop) {
                    instance.requireFlow().mail().remove(mail);
                    payloads.release(mail.blob);
                }
            }
        }
    }
}
