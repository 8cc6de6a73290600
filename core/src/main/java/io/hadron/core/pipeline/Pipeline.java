package io.hadron.core.pipeline;

import io.hadron.core.machine.Invariant;
import io.hadron.core.machine.InvariantViolation;
import io.hadron.core.model.ObjectId;
import io.hadron.core.model.ObjectName;
import io.hadron.core.model.PipelineSpec;
import io.hadron.core.model.QualifiedName;
import io.hadron.core.model.StageSpec;
import io.hadron.core.model.TargetPartition;
import io.hadron.core.pipeline.PipelineEntry.Completed;
import io.hadron.core.pipeline.PipelineEntry.Failed;
import io.hadron.core.pipeline.PipelineEntry.Order;
import io.hadron.core.pipeline.PipelineEntry.Ordered;
import io.hadron.core.pipeline.PipelineEntry.Out;
import io.hadron.core.pipeline.PipelineEntry.Ref;
import io.hadron.core.pipeline.PipelineEntry.Started;
import io.hadron.core.pipeline.PipelineEntry.Taken;
import io.hadron.core.pipeline.PipelineEntry.Woken;
import java.util.BitSet;
import java.util.List;
import java.util.Objects;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** One pipeline on one partition. Applies the entries that concern it. */
final class Pipeline {
    /** Things that the pipeline counts. */
    enum Count {
        STARTED,
        DONE,
        CANCELLED,
        DEAD_LETTERED,
        LOST
    }

    final ObjectId id;
    final String name;
    final InstanceTable instances = new InstanceTable();
    final SortedMap<Long, Graph> graphs = new TreeMap<>();
    final SortedMap<String, StageQueue> stages = new TreeMap<>();

    /** Ranges below the head that belonged to an open transaction: the end by the first offset. */
    final SortedMap<Long, Long> undecided = new TreeMap<>();

    final long[] counts = new long[Stored.COUNTS.size()];

    @Nullable TargetPartition deadLetter;

    /** The next offset of the input to look at. */
    long head;

    boolean paused;
    long unmatched;

    private final PayloadTable payloads;
    private final OutputLanes outputs;

    Pipeline(ObjectId id, String name, long head, PayloadTable payloads, OutputLanes outputs) {
        this.id = id;
        this.name = name;
        this.head = head;
        this.payloads = payloads;
        this.outputs = outputs;
    }

    /** Returns the newest revision. */
    Graph graph() {
        return graphs.lastEntry().getValue();
    }

    StageQueue queue(StageRun run) {
        return Objects.requireNonNull(stages.get(run.spec().name()));
    }

    void define(Graph graph) {
        graphs.put(graph.revision(), graph);
        graph.spec()
                .stages()
                .forEach(stage -> stages.computeIfAbsent(stage.name(), _ -> new StageQueue()));
    }

    /** Drops old revisions that no instance has, and the stages that only they had. */
    void dropUnusedGraphs() {
        if (graphs.headMap(graphs.lastKey()).values().removeIf(graph -> graph.users == 0)) {
            stages.keySet()
                    .removeIf(stage ->
                            graphs.values().stream()
                                    .allMatch(graph -> graph.spec().stageIndex(stage) < 0));
        }
    }

    /** Returns how many more events may start instances now. */
    int room() {
        int free = graph().spec().maxParallel() - instances.running - instances.queued.size();
        return paused
                ? 0
                : Math.max(0, Math.min(free, PipelineLimits.OPEN_INSTANCES - instances.open()));
    }

    /** Lets queued instances run, and shortens the history. Follows every entry. */
    void settle(long atMs) {
        PipelineSpec spec = graph().spec();
        while (instances.running < spec.maxParallel() && !instances.queued.isEmpty()) {
            Instance next = instances.queued.first();
            instances.move(next, Phase.RUNNING);
            advance(next, atMs);
        }
        shortenHistory(spec.history());
    }

    void shortenHistory(int kept) {
        Instance old;
        while ((old = instances.expire(kept)) != null) {
            old.blobs().forEach(payloads::release);
            if (--old.graph.users == 0) {
                dropUnusedGraphs();
            }
        }
    }

    // ------------------------------------------------------------------ starts

    void started(Started entry, boolean upgraded) {
        Invariant.check(
                entry.from() < entry.to(), "an empty range of the input at %d", entry.from());
        if (entry.from() == head) {
            head = entry.to();
        } else {
            long end =
                    Objects.requireNonNull(
                            undecided.remove(entry.from()), "a range that was not undecided");
            if (entry.to() < end) {
                undecided.put(entry.to(), end);
            }
        }
        switch (entry.reading()) {
            case READ -> entry.events().forEach(event -> start(event, entry.atMs(), upgraded));
            case UNDECIDED -> undecided.put(entry.from(), entry.to());
            case LOST -> count(Count.LOST, entry.to() - entry.from());
        }
    }

    private void start(InputEvent event, long atMs, boolean upgraded) {
        Instance instance =
                new Instance(
                        event.offset(),
                        graph(),
                        event.keyHash(),
                        payloads.hold(payloads.next(event.size())));
        instance.startedMs = atMs;
        instance.hops = event.hops();
        instance.truncated = event.truncated();
        instance.timeMs = event.dueMs();
        instance.phase = Phase.PARKED;
        instance.graph.users++;
        instances.add(instance);
        if (!upgraded || event.dueMs() == 0) {
            instances.joinLane(instance);
        }
        count(Count.STARTED, 1);
        // Neither case goes to the dead letters: a ring of pipelines could lead the letter back.
        if (event.truncated()) {
            parkAtStart(instance, "the event is larger than 1 MiB; it can only be cancelled");
        } else if (event.hops() >= PipelineLimits.HOPS) {
            parkAtStart(
                    instance,
                    "the event has passed "
                            + event.hops()
                            + " pipelines, which may feed each other without end");
        } else {
            instances.admit(instance);
        }
    }

    private void parkAtStart(Instance instance, String reason) {
        for (int stage = 0; stage < instance.runs.length; stage++) {
            if (instance.canBegin(stage)) {
                StageRun run = new StageRun(instance, stage, instance.startedMs);
                instance.runs[stage] = run;
                park(run, instance.startedMs, reason);
            }
        }
    }

    void woken(Woken entry) {
        while (!instances.delayed.isEmpty() && instances.delayed.first().timeMs <= entry.dueMs()) {
            Instance instance = instances.delayed.first();
            instances.wake(instance);
        }
    }

    // ------------------------------------------------------------------ attempts

    void taken(Taken entry) {
        StageRun run = run(entry.ref(), StageRun.State.READY);
        queue(run).remove(run);
        run.state = StageRun.State.TAKEN;
        run.attempts++;
        run.dueMs = entry.atMs();
        run.worker = entry.worker().intern();
        queue(run).add(run);
    }

    void completed(Completed entry) {
        StageRun run = run(entry.ref(), StageRun.State.TAKEN);
        Instance instance = run.instance;
        List<StageSpec.Output> declared = run.spec().outputs();
        Invariant.check(
                declared.size() == entry.outputs().size(),
                "%d outputs instead of %d",
                entry.outputs().size(),
                declared.size());
        StageQueue queue = queue(run);
        queue.remove(run);
        queue.done++;
        run.state = StageRun.State.DONE;
        StageRun.Result[] results = new StageRun.Result[declared.size()];
        for (int i = 0; i < results.length; i++) {
            Out out = entry.outputs().get(i);
            Blob blob = payloads.next(out.size());
            results[i] = new StageRun.Result();
            results[i].partition = out.target().partition();
            results[i].kept = instance.graph.keeps(run.stage, i) ? payloads.hold(blob) : null;
            outputs.add(
                    out.target(),
                    declared.get(i).stream(),
                    new Output(blob, name, entry.ref(), instance.run, i, instance.hops + 1, null));
        }
        run.results = results.length == 0 ? null : results;
        instances.note(
                instance,
                new Note(
                        entry.atMs(),
                        Note.Kind.DONE,
                        run.stage,
                        run.attempts,
                        entry.tookMs(),
                        run.worker,
                        ""));
        advance(instance, entry.atMs());
    }

    void failed(Failed entry) {
        StageRun run = run(entry.ref(), StageRun.State.TAKEN);
        Instance instance = run.instance;
        StageQueue queue = queue(run);
        queue.remove(run);
        queue.failed++;
        instances.note(
                instance,
                new Note(
                        entry.atMs(),
                        Note.Kind.FAILED,
                        run.stage,
                        run.attempts,
                        entry.tookMs(),
                        run.worker,
                        entry.reason()));
        ObjectName letters = graph().spec().deadLetter();
        if (entry.dueMs() >= 0) {
            run.state = StageRun.State.READY;
            run.dueMs = entry.dueMs();
            queue.add(run);
        } else if (deadLetter == null || letters == null) {
            park(run, entry.atMs(), "");
            advance(instance, entry.atMs());
        } else {
            QualifiedName stream = QualifiedName.parse(name).sibling(letters);
            instance.runs[run.stage] = null;
            outputs.add(
                    deadLetter,
                    stream,
                    new Output(
                            instance.root,
                            name,
                            entry.ref(),
                            instance.run,
                            -1,
                            instance.hops + 1,
                            new Output.Letter(run.spec().name(), run.attempts, entry.reason())));
            instances.note(
                    instance,
                    new Note(
                            entry.atMs(),
                            Note.Kind.DEAD_LETTERED,
                            run.stage,
                            run.attempts,
                            0,
                            "",
                            stream.toString()));
            end(instance, Phase.DEAD_LETTERED, Count.DEAD_LETTERED, entry.atMs());
        }
    }

    private void park(StageRun run, long atMs, String reason) {
        run.state = StageRun.State.PARKED;
        queue(run).add(run);
        instances.parked.add(run.instance);
        instances.note(
                run.instance,
                new Note(atMs, Note.Kind.PARKED, run.stage, run.attempts, 0, "", reason));
    }

    /**
     * Makes the stages of a running instance ready whose predecessors are done. Ends or parks the
     * instance if no stage is left to run.
     */
    private void advance(Instance instance, long atMs) {
        boolean active = false;
        for (int stage = 0; stage < instance.runs.length; stage++) {
            if (instance.canBegin(stage)) {
                StageRun ready = new StageRun(instance, stage, atMs);
                instance.runs[stage] = ready;
                queue(ready).add(ready);
            }
            StageRun run = instance.runs[stage];
            active |= run != null && run.isActive();
        }
        if (instance.count(StageRun.State.DONE) == instance.runs.length) {
            end(instance, Phase.DONE, Count.DONE, atMs);
        } else if (!active) {
            instances.move(instance, Phase.PARKED);
        }
    }

    private void end(Instance instance, Phase phase, Count count, long atMs) {
        for (StageRun run : instance.runs) {
            if (run != null && run.state != StageRun.State.DONE) {
                forget(run);
            }
        }
        instances.parked.remove(instance);
        instances.move(instance, phase);
        instances.leaveLane(instance);
        instance.timeMs = atMs;
        count(count, 1);
    }

    private void forget(StageRun run) {
        queue(run).remove(run);
        run.instance.runs[run.stage] = null;
        for (StageRun.Result result : run.results()) {
            if (result.kept != null) {
                payloads.release(result.kept);
            }
        }
    }

    // ------------------------------------------------------------------ operators

    void ordered(Ordered entry) {
        Instance instance = instance(entry.ref().offset());
        int stage = entry.ref().stage();
        Invariant.check(
                instance.phase.isEnded() == (entry.order() == Order.RERUN),
                "%s of an instance that is %s",
                entry.order(),
                instance.phase);
        switch (entry.order()) {
            case RETRY -> retry(instance, entry);
            case CANCEL -> {
                instances.note(
                        instance,
                        new Note(
                                entry.atMs(),
                                Note.Kind.CANCELLED,
                                -1,
                                0,
                                0,
                                entry.who().intern(),
                                ""));
                end(instance, Phase.CANCELLED, Count.CANCELLED, entry.atMs());
            }
            case RERUN -> {
                instances.move(instance, Phase.PARKED);
                BitSet again = stage < 0 ? null : instance.graph.from(stage);
                for (StageRun run : instance.runs) {
                    if (run != null && (again == null || again.get(run.stage))) {
                        forget(run);
                    }
                }
                instance.run++;
                instance.timeMs = 0;
                instances.note(
                        instance,
                        new Note(
                                entry.atMs(),
                                Note.Kind.RERUN,
                                stage,
                                instance.run,
                                0,
                                entry.who().intern(),
                                ""));
                instances.joinLane(instance);
                instances.admit(instance);
            }
        }
    }

    private void retry(Instance instance, Ordered entry) {
        for (StageRun run : instance.runs) {
            if (run != null
                    && run.state == StageRun.State.PARKED
                    && (entry.ref().stage() < 0 || entry.ref().stage() == run.stage)) {
                forget(run);
                instances.note(
                        instance,
                        new Note(
                                entry.atMs(),
                                Note.Kind.RETRIED,
                                run.stage,
                                0,
                                0,
                                entry.who().intern(),
                                ""));
            }
        }
        if (instance.hops >= PipelineLimits.HOPS) {
            instance.hops = 0; // the operator allows a further chain
        }
        if (instance.count(StageRun.State.PARKED) == 0) {
            instances.parked.remove(instance);
        }
        if (instance.phase == Phase.RUNNING) {
            advance(instance, entry.atMs());
        } else {
            instances.admit(instance);
        }
    }

    // ------------------------------------------------------------------ payloads

    void moved(long offset) {
        instance(offset)
                .replaceBlobs(old -> {
                    payloads.release(old);
                    return payloads.hold(payloads.next(old.size()));
                });
    }

    /**
     * Notes the place of an output, unless its instance is forgotten or its stage has run again.
     */
    void placed(Output output, long offset) {
        Instance instance = instances.all.get(output.ref().offset());
        StageRun run =
                instance == null || output.index() < 0 ? null : instance.runs[output.ref().stage()];
        if (run != null && run.state == StageRun.State.DONE && run.number == output.run()) {
            run.results()[output.index()].offset = offset < 0 ? StageRun.Result.UNKNOWN : offset;
        }
    }

    void releaseAll() {
        instances.all.values().forEach(instance -> instance.blobs().forEach(payloads::release));
    }

    private void count(Count count, long by) {
        counts[Stored.COUNTS.indexOf(count)] += by;
    }

    private Instance instance(long offset) {
        Instance instance = instances.all.get(offset);
        if (instance == null) {
            throw new InvariantViolation(
                    "an entry names the unknown instance " + offset + " of " + name);
        }
        return instance;
    }

    private StageRun run(Ref ref, StageRun.State expected) {
        StageRun run = instance(ref.offset()).runs[ref.stage()];
        if (run == null || run.state != expected) {
            throw new InvariantViolation(
                    "stage "
                            + ref.stage()
                            + " of instance "
                            + ref.offset()
                            + " of "
                            + name
                            + " is not "
                            + expected);
        }
        return run;
    }
}
