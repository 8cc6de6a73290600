package io.hadron.core.pipeline.state;

import io.hadron.core.model.RepeatSpec;
import io.hadron.core.pipeline.model.PipelineEntry;
import io.hadron.core.pipeline.model.StrayEventReport;
import io.hadron.core.pipeline.model.TimelineNote;
import io.hadron.core.pipeline.model.WorkflowGraph;
import io.hadron.core.pipeline.state.InstanceContext.LoopRounds;
import java.util.Arrays;
import java.util.BitSet;
import java.util.List;
import java.util.Objects;

/** Begins the next round of a loop in an unpacked instance. Part of the stored format. */
record LoopApplier(PartitionPipeline pipeline, PipelineInstance instance, long atMs) {
    /**
     * The stage with {@code repeat} is done. All other stages of its loop have ended before it
     * began.
     */
    void roundEnded(StageRun last) {
        String name = last.spec().name();
        List<StageRun.Result> again =
                last.records(last.spec().outputIndex(repeat(last.stage).with()));
        if (again.isEmpty()) {
            return;
        }
        LoopRounds loop = carry(last.stage, Objects.requireNonNull(again.getFirst().kept));
        loop.lastAttempt = last.attempts;
        dropRound(last.stage);
        loop.round++;
        instance.note(
                new TimelineNote(atMs, TimelineNote.Kind.ROUND, last.stage, loop.round, 0, ""));
        if (!instance.requireFlow().cancelling) {
            followLatest(name, loop);
            holdIfDue(loop);
        }
    }

    private RepeatSpec repeat(int stage) {
        return Objects.requireNonNull(instance.graph.stage(stage).repeat());
    }

    private LoopRounds carry(int stage, PayloadRef again) {
        pipeline.payloads.hold(again);
        LoopRounds loop = instance.loop(stage);
        if (loop == null) {
            loop = new LoopRounds(stage, again);
            instance.requireFlow().openContext().loops.add(loop);
        } else {
            pipeline.payloads.release(loop.again);
            loop.again = again;
        }
        return loop;
    }

    private void dropRound(int last) {
        WorkflowGraph graph = instance.graph.flow;
        int waits = 0;
        for (int stage = 0; stage < instance.runs.length; stage++) {
            if (graph.loopOf(stage) == last) {
                StageRun run = instance.runs[stage];
                waits |= graph.bit(stage);
                if (run == null) {
                    pipeline.queue(instance.graph.stage(stage)).skipped++;
                } else {
                    keepRenewals(run);
                    pipeline.forget(run);
                }
            }
        }
        dropMail(waits);
        boolean listens = waits != 0;
        instance.notes =
                Arrays.stream(instance.notes)
                        .filter(note ->
                                note.stage() >= 0
                                        ? graph.loopOf(note.stage()) != last
                                        : !listens
                                                || (note.kind() != TimelineNote.Kind.RECEIVED
                                                        && note.kind()
                                                                != TimelineNote.Kind.IGNORED))
                        .toArray(TimelineNote[]::new);
    }

    /**
     * The next child of this instance's caller repeats the finished rounds, and needs their keys.
     */
    private void keepRenewals(StageRun run) {
        InstanceContext context = instance.requireFlow().openContext();
        for (StageRun task :
                context.caller == null || run.spec().call() == null
                        ? List.<StageRun>of()
                        : run.tasks()) {
            context.pastRenewals =
                    context.pastRenewals.merge(task.childPrefix(), task.childRenewals());
        }
    }

    /** An event belongs to one round, unless its wait has a queue. */
    private void dropMail(int waits) {
        int once = waits & ~instance.graph.flow.queuedWaits;
        for (EventMailbox.Mail mail : List.copyOf(instance.requireFlow().mail())) {
            boolean concerned = ((mail.matches | mail.takenBy) & waits) != 0;
            mail.matches &= mail.takenBy == 0 ? ~once : -1;
            if (concerned && ((mail.takenBy & waits) != 0 || mail.matches == 0)) {
                instance.requireFlow().mail().remove(mail);
                pipeline.payloads.release(mail.blob);
            }
        }
    }

    /**
     * The newest revision decides, so that an edit can move instances that were started without
     * {@code latest}.
     */
    private void followLatest(String stage, LoopRounds loop) {
        RevisionGraph newest = pipeline.graph();
        int position = newest.spec().stageIndex(stage);
        RepeatSpec wish = position < 0 ? null : newest.stage(position).repeat();
        if (newest.equals(instance.graph)
                || !Objects.requireNonNullElse(wish, repeat(loop.stage)).latest()) {
            return;
        }
        RevisionChange change = new RevisionChange(instance, instance.graph, newest);
        String misfit = change.misfit(new BitSet(), new BitSet());
        if (misfit == null) {
            change.apply(pipeline, atMs, "repeat.latest");
        } else {
            String reason = TimelineNote.shorten(misfit).intern();
            instance.note(
                    new TimelineNote(
                            atMs,
                            TimelineNote.Kind.IGNORED,
                            loop.stage,
                            0,
                            0,
                            "",
                            reason,
                            PipelineEntry.Ref.NO_ITEM));
            pipeline.strays.note(StrayEventReport.Kind.OLD_REVISION, 1, instance, reason, atMs);
        }
    }

    /**
     * No round follows a compensation of the loop, and none beyond {@code max} without an operator.
     */
    private void holdIfDue(LoopRounds loop) {
        RepeatSpec repeat = repeat(loop.stage);
        WorkflowGraph graph = instance.graph.flow;
        boolean compensated =
                graph.recovering.stream()
                        .anyMatch(stage ->
                                instance.runs[stage] != null
                                        && graph.node(stage).named().stream()
                                                .anyMatch(named ->
                                                        graph.loopOf(named) == loop.stage));
        if (!compensated && loop.round - loop.excused <= repeat.max()) {
            return;
        }
        int first = instance.graph.spec().stageIndex(repeat.from());
        StageRun run = new StageRun(instance, first, atMs);
        instance.runs[first] = run;
        if (compensated) {
            run.state = StageRun.State.STOPPED;
        } else {
            loop.excused = loop.round - 1;
            pipeline.park(
                    run,
                    atMs,
                    ("the loop has reached its max of "
                                    + repeat.max()
                                    + " rounds; a retry allows as many again")
                            .intern());
        }
    }

    /** Lets loops begin with their first round again, for a rerun. */
    void restart(BitSet loops) {
        for (LoopRounds loop :
                instance.flow == null
                        ? List.<LoopRounds>of()
                        : List.copyOf(instance.flow.loops())) {
            if (loops.get(loop.stage)) {
                dropMail(
                        instance.graph.flow.waits.stream()
                                .filter(wait -> instance.graph.flow.loopOf(wait) == loop.stage)
                                .mapToInt(instance.graph.flow::bit)
                                .sum());
                pipeline.payloads.release(loop.again);
                instance.requireFlow().loops().remove(loop);
            }
        }
    }
}
