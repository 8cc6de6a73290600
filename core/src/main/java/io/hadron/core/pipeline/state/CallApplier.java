package io.hadron.core.pipeline.state;

import io.hadron.core.machine.ByteReader;
import io.hadron.core.machine.ByteWriter;
import io.hadron.core.machine.Invariant;
import io.hadron.core.model.QualifiedName;
import io.hadron.core.model.TargetPartition;
import io.hadron.core.pipeline.model.CallAddress;
import io.hadron.core.pipeline.model.CallEntry;
import io.hadron.core.pipeline.model.CallVerdict;
import io.hadron.core.pipeline.model.InstancePhase;
import io.hadron.core.pipeline.model.KeyRenewals;
import io.hadron.core.pipeline.model.ListCodec;
import io.hadron.core.pipeline.model.NoticeBody;
import io.hadron.core.pipeline.model.NoticeBody.Request;
import io.hadron.core.pipeline.model.PipelineEntry;
import io.hadron.core.pipeline.model.StageRunFlag;
import io.hadron.core.pipeline.model.TimelineNote;
import io.hadron.core.pipeline.state.NoticeQueue.InstanceNotice;
import io.hadron.core.pipeline.state.StageRun.ChildCall;
import java.util.List;
import java.util.Objects;
import java.util.OptionalInt;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * Applies the rules of the tasks that call other pipelines. {@link EndReporter} has those of their
 * children. Part of the stored format.
 */
public final class CallApplier {
    /** No driver computes this mark, so it makes the next leader remind all children. */
    private static final long UNSEEN = 0;

    /** The reason why a call is not repeated. */
    public static final String NO_SAFE_KEYS =
            "its child may have undone a part of its work, so another child could repeat that work or skip it. Rerun the child from the right stage, resolve this stage, or cancel the instance";

    /** See {@link CallEntry.CalleeSeen}. */
    private final SortedMap<String, Long> marks = new TreeMap<>();

    private final PartitionPipeline pipeline;

    CallApplier(PartitionPipeline pipeline) {
        this.pipeline = pipeline;
    }

    /** Returns the pipelines that a revision in use calls. */
    public SortedSet<String> callees() {
        SortedSet<String> names = new TreeSet<>();
        pipeline.graphs
                .values()
                .forEach(graph -> graph.spec().callees().forEach(name -> names.add(name.value())));
        return names;
    }

    /** Returns null before the first {@link CallEntry.CalleeSeen}. */
    public @Nullable Long mark(String callee) {
        return marks.get(callee);
    }

    /** The state has come from another cluster, where calls or answers may have stayed behind. */
    void takenOver() {
        callees().forEach(callee -> marks.put(callee, UNSEEN));
        if (pipeline.rules.sparesHealthyWork()) {
            marks.put(CallEntry.CalleeSeen.CALLERS, UNSEEN);
        }
    }

    /** Begins a task. One that has lost track of its last child asks for that child again. */
    void begin(StageRun task) {
        ChildCall last = task.child;
        if (task.childRenewals().isUnknown()) {
            pipeline.queue(task).remove(task);
            pipeline.park(task, task.sinceMs, NO_SAFE_KEYS);
            return;
        }
        if (last == null
                || !task.is(StageRunFlag.TRIED)
                || (last.verdict() == CallVerdict.UNCERTAIN
                        && !task.instance.cancels(task.stage))) {
            // A second child of one caller has the work of the first, but its own calls.
            CallAddress caller = task.instance.caller();
            KeyRenewals renewals =
                    last == null
                            ? task.instance.renewals().below(task.childPrefix())
                            : last.renewals();
            UUID id =
                    task.workId(
                            pipeline,
                            "call "
                                    + callee(task)
                                    + " for "
                                    + (caller == null ? 0 : caller.id())
                                    + " after "
                                    + (last == null ? 0 : last.id()));
            task.child =
                    new ChildCall(
                            id.getMostSignificantBits() ^ id.getLeastSignificantBits(),
                            renewals,
                            CallVerdict.OPEN,
                            -1,
                            -1);
        }
        pipeline.change(task, StageRun.State.WAITING);
        request(task);
    }

    private void request(StageRun task) {
        boolean sent = child(task).partition() >= 0;
        send(
                task,
                sent && task.instance.cancels(task.stage)
                        ? Request.COMPENSATE
                        : sent ? Request.REMIND : Request.START);
    }

    /**
     * Tells the child of an open call to end. Returns false if the call is not sent, and so never
     * will be.
     */
    boolean cancel(StageRun task, boolean compensate) {
        boolean sent = child(task).partition() >= 0;
        if (sent) {
            send(task, compensate ? Request.COMPENSATE : Request.CANCEL);
        }
        return sent;
    }

    private void send(StageRun task, Request request) {
        PipelineInstance instance = task.instance;
        ChildCall child = child(task);
        var call =
                new NoticeBody.Call(
                        request,
                        callee(task),
                        child.partition(),
                        task.spec().name(),
                        task.item,
                        child.id());
        pipeline.notices.add(
                new InstanceNotice(
                        instance.offset,
                        call.starts()
                                ? work(task)
                                : task.workId(pipeline, request + " " + child.id()),
                        instance.hops + 1,
                        call,
                        call.starts()
                                ? List.of(WorkflowTaskInputs.eventOfChild(task))
                                : List.of()));
    }

    /**
     * The idempotency keys of all children of a task follow from this id, and from their renewals.
     */
    private UUID work(StageRun task) {
        return task.workId(pipeline, "child");
    }

    private static ChildCall child(StageRun task) {
        return Objects.requireNonNull(task.child);
    }

    private static String callee(StageRun task) {
        return Objects.requireNonNull(task.spec().call()).pipeline().value();
    }

    /**
     * Returns the task that has made a call, unless it has called again since. It is a copy if the
     * instance is packed.
     */
    public @Nullable StageRun caller(long offset, String stage, int item, long id) {
        StageRun task = pipeline.readTask(offset, stage, item);
        return task != null
                        && task.child != null
                        && task.child.id() == id
                        && !task.instance.phase.isEnded()
                ? task
                : null;
    }

    void sent(CallEntry.NoticeSent entry) {
        InstanceNotice notice = pipeline.notices.remove();
        TargetPartition target = entry.target();
        if (target == null) {
            return;
        }
        PipelineEntry.Ref ref = new PipelineEntry.Ref(pipeline.id, Math.max(0, notice.offset()), 0);
        int index = -1;
        if (notice.body() instanceof NoticeBody.Call call
                && call.request() == Request.START
                && caller(notice.offset(), call.stage(), call.item(), call.id()) != null) {
            PipelineInstance instance = pipeline.instance(notice.offset());
            StageRun task =
                    Objects.requireNonNull(
                            instance.task(
                                    instance.graph.spec().stageIndex(call.stage()), call.item()));
            task.child = child(task).at(target.partition(), -1);
            ref = pipeline.ref(task);
            index = 0;
        }
        pipeline.failures
                .outputs()
                .add(
                        target,
                        QualifiedName.parse(entry.stream()),
                        new PendingOutput(
                                pipeline.payloads.next(entry.size()),
                                pipeline.name,
                                ref,
                                PendingOutput.NOTICE,
                                index,
                                notice.hops(),
                                null,
                                notice.work()));
    }

    /** The record of a call is in the child's input. Its offset is that of the child. */
    void placed(@Nullable StageRun task, PendingOutput call, long offset) {
        if (task != null && task.isCalling() && offset >= 0 && work(task).equals(call.work())) {
            task.child = child(task).at(child(task).partition(), offset);
        }
    }

    void reminded(CallEntry.Reminded entry) {
        for (StageRun task : pipeline.instance(entry.offset()).openCalls()) {
            if (callee(task).equals(entry.callee()) && child(task).partition() >= 0) {
                // If the child is lost, the reminder starts it at another offset.
                task.child = child(task).at(child(task).partition(), -1);
                request(task);
            }
        }
    }

    void seen(CallEntry.CalleeSeen entry) {
        marks.put(entry.callee(), entry.mark());
        SortedSet<String> used = callees();
        used.add(CallEntry.CalleeSeen.CALLERS);
        marks.keySet().retainAll(used);
    }

    /**
     * Tells whether an instance has given up a call for good. After a restore, one that is open or
     * unread may make the call again.
     */
    public boolean hasAbandoned(CallAddress call) {
        PipelineInstance found = pipeline.instances.get(call.offset());
        if (found == null) {
            return pipeline.input.hasPassed(call.offset());
        }
        PipelineInstance instance = PackedInstance.readable(found);
        StageRun task = pipeline.readTask(call.offset(), call.stage(), call.item());
        if (task != null && task.child != null && task.child.id() == call.id()) {
            return instance.phase.isEnded() && task.child.verdict().isOpen();
        }
        // The other ends have waited for their children. A loss has set this one back.
        return instance.phase == InstancePhase.CANCELLED
                || instance.phase == InstancePhase.DEAD_LETTERED
                || instance.run > 1
                || instance.timeline().stream()
                        .anyMatch(note -> note.kind() == TimelineNote.Kind.REDRIVEN);
    }

    void disowned(CallEntry.Disowned entry) {
        CallAddress caller = entry.caller();
        var cancel =
                new NoticeBody.Call(
                        Request.CANCEL,
                        entry.callee(),
                        entry.partition(),
                        caller.stage(),
                        caller.item(),
                        caller.id());
        pipeline.notices.add(
                new InstanceNotice(
                        caller.offset(),
                        new UUID(caller.id(), caller.offset()),
                        1,
                        cancel,
                        List.of()));
    }

    void answered(CallEntry.Answered entry) {
        PipelineInstance instance = pipeline.instance(entry.ref().offset());
        StageRun task =
                Objects.requireNonNull(instance.task(entry.ref().stage(), entry.ref().item()));
        Invariant.check(
                task.isCalling() || task.state == StageRun.State.PARKED,
                "an answer for a task that is %s",
                task.state);
        ChildCall call = child(task);
        KeyRenewals renewals = call.renewals().merge("", entry.renewals());
        if (!task.isCalling() && entry.verdict() != CallVerdict.DONE) {
            task.child =
                    new ChildCall(
                            call.id(), renewals, call.verdict(), call.partition(), call.offset());
            return;
        }
        task.child =
                new ChildCall(
                        call.id(),
                        renewals,
                        entry.verdict(),
                        entry.offset() < 0 ? call.partition() : entry.partition(),
                        entry.offset());
        if (entry.verdict().isOpen()) {
            pipeline.ends.reportParking(instance);
            return;
        }
        StageRun stage = instance.runs[task.stage];
        finish(task, entry);
        if (stage instanceof FanOutStageRun each && !instance.phase.isEnded()) {
            each.sum();
            if (each.state == StageRun.State.DONE) {
                pipeline.instances.note(
                        instance,
                        each.ended(
                                TimelineNote.Kind.DONE,
                                entry.atMs(),
                                Math.max(0, entry.atMs() - each.sinceMs),
                                ""));
            }
        }
        if (!instance.isParked(OptionalInt.empty())) {
            pipeline.instances.parked.remove(instance);
        }
        pipeline.goOn(instance, entry.atMs());
    }

    private void finish(StageRun task, CallEntry.Answered entry) {
        long tookMs = Math.max(0, entry.atMs() - task.sinceMs);
        if (entry.verdict() == CallVerdict.DONE) {
            new AttemptApplier(pipeline.payloads, pipeline.failures.outputs())
                    .produce(
                            pipeline,
                            task,
                            new PipelineEntry.Produced(
                                    entry.ref(),
                                    entry.atMs(),
                                    tookMs,
                                    entry.absent(),
                                    entry.pieces()));
            return;
        }
        pipeline.endAttempt(task, entry.atMs(), tookMs, entry.reason());
        // A child that was stopped early says nothing about the work of the child before it.
        boolean doubted =
                entry.verdict() == CallVerdict.UNKNOWN
                        || entry.verdict() == CallVerdict.UNCERTAIN
                        || (task.is(StageRunFlag.HAD_EFFECT) && task.instance.cancels(task.stage));
        task.set(StageRunFlag.TRIED, doubted);
        task.set(StageRunFlag.HAD_EFFECT, doubted);
        task.set(StageRunFlag.NO_GUESS, pipeline.rules.guessesNoUndoing());
        // The task has left its queue, and is no open call while the failure is judged.
        task.state = StageRun.State.PENDING;
        pipeline.failures.giveUp(task, entry.atMs(), entry.reason());
    }

    void write(ByteWriter out) {
        ListCodec.write(
                out,
                marks.entrySet(),
                mark -> {
                    out.writeText(mark.getKey());
                    out.writeSigned(mark.getValue());
                });
    }

    void read(ByteReader in) {
        ListCodec.each(in, () -> marks.put(in.readText(), in.readSigned()));
    }
}
