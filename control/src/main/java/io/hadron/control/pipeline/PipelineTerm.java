package io.hadron.control.pipeline;

import io.hadron.control.journal.ConsumerJournal;
import io.hadron.control.limit.LimitExchange;
import io.hadron.control.session.Failures;
import io.hadron.control.session.Feed;
import io.hadron.control.session.Reply;
import io.hadron.control.shard.MachineDeadline;
import io.hadron.control.stream.ReadablePartition;
import io.hadron.core.cluster.MetadataView;
import io.hadron.core.model.FeatureLevel;
import io.hadron.core.model.ObjectId;
import io.hadron.core.model.ObjectName;
import io.hadron.core.model.SchemaObject;
import io.hadron.core.model.SchemaObject.PipelineInfo;
import io.hadron.core.model.StartPosition;
import io.hadron.core.model.TargetPartition;
import io.hadron.core.pipeline.PipelineMachine;
import io.hadron.core.pipeline.decide.AssignedTask;
import io.hadron.core.pipeline.decide.PipelineEffect;
import io.hadron.core.pipeline.decide.PipelineInput;
import io.hadron.core.pipeline.model.PipelineRules;
import io.hadron.core.pipeline.view.PipelineView;
import io.hadron.core.pipeline.view.PipelinesView;
import io.hadron.proto.ErrorCode;
import io.hadron.proto.wire.Failure;
import io.hadron.proto.wire.Outcome;
import io.hadron.proto.wire.StageOpenRequest;
import io.hadron.proto.wire.StageOpened;
import io.hadron.proto.wire.TaskPush;
import io.hadron.proto.wire.TaskReportRequest;
import io.hadron.proto.wire.TaskReportResponse;
import io.hadron.proto.wire.peer.EventMessage;
import io.hadron.proto.wire.peer.LimitMessage;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** The leader of the pipelines of one partition, for one term. Shard thread only. */
public final class PipelineTerm {
    private static final int TASKS_PER_TURN = 4_096;

    public final StateExports exports;
    public final StateImports imports;

    private final PipelineWriter writer;
    private final PipelineMachine machine;
    private final ReadablePartition partition;
    private final TaskReports reports;
    private final WorkerChannels workers;
    private final OutputSender outputs;
    private final LogCompactor compactor;
    private final MachineDeadline deadline;
    private final InputTimes times;
    private final AddedPartition added;
    private final LimitExchange limits;
    private final PipelineOperations operations;
    private final SortedMap<ObjectId, StartPump> pumps = new TreeMap<>();
    private long deadlineMs;

    /** Returns the pipelines of the schema that read the partition. */
    public static List<PipelineInfo> defined(ReadablePartition partition) {
        return partition.metadata().pipelinesOf(partition.place().stream());
    }

    /**
     * Begins to lead.
     *
     * @param onDefect receives an exception of the machine; the owner must then {@link #end} the
     *     term
     */
    PipelineTerm(
            ConsumerJournal journal,
            StoredPipelines stored,
            ReadablePartition partition,
            PipelineServices services,
            Consumer<RuntimeException> onDefect) {
        this.partition = partition;
        this.writer =
                new PipelineWriter(journal, stored, partition, services, onDefect, new Effects());
        this.machine = stored.machine();
        this.times = new InputTimes(partition, services.clock());
        this.added = new AddedPartition(writer, times);
        this.limits =
                new LimitExchange(
                        partition,
                        services.clock(),
                        writer.log,
                        machine.limitShares(),
                        writer::queueFlush);
        this.reports = new TaskReports(writer);
        this.workers = new WorkerChannels(writer, reports);
        this.outputs = new OutputSender(writer, this::outputsPlaced);
        this.exports = new StateExports(writer, machine, outputs);
        this.imports = new StateImports(writer, machine);
        this.compactor = new LogCompactor(writer);
        this.deadline = new MachineDeadline(writer.shard, services.clock(), writer::queueFlush);
        this.operations = new PipelineOperations(writer, this::problem, id -> pumps.get(id));
    }

    private final class Effects implements PipelineWriter.Performer {
        @Override
        public void perform(PipelineEffect effect) {
            switch (effect) {
                case PipelineEffect.SendTasks(List<AssignedTask> tasks) ->
                        writer.afterCommit(() -> workers.send(tasks), () -> {});
                case PipelineEffect.OfferAgain _ -> writer.shard.execute(writer::queueFlush);
                case PipelineEffect.DismissWorkers(ObjectId id, String name) ->
                        workers.dismiss(id, name);
            }
        }

        @Override
        public void flush() {
            endTurn();
        }
    }

    // ------------------------------------------------------------------ schema

    /** Brings the pipelines in line with the schema. */
    void configure() {
        boolean _ =
                writer.change(() -> {
                    for (ObjectId known : List.copyOf(writer.view.ids())) {
                        if (writer.metadata().pipeline(known) == null) {
                            pumps.remove(known);
                            imports.close(known, CopySession.unknown(writer));
                            writer.step(new PipelineInput.Remove(known));
                        }
                    }
                    defined(partition).forEach(this::configure);
                });
    }

    /** Gives a pipeline the progress of a backup, and holds it. */
    public void restore(PipelineInput.Restore input) {
        boolean _ =
                writer.change(() -> {
                    writer.step(input);
                    writer.step(new PipelineInput.Hold(input.pipeline()));
                });
    }

    /** Runs a call that may change the machine. */
    public void serve(Reply<?> reply, Runnable action) {
        if (writer.isEnded()) {
            reply.fail(lost(writer));
        }
        boolean _ =
                writer.change(() -> {
                    followLevel();
                    holdAfterLosses();
                    action.run();
                });
    }

    private void configure(PipelineInfo info) {
        long low = partition.firstOffset();
        if (writer.view.pipeline(info.id()) != null) {
            define(info.id(), low);
            return;
        }
        // A partition that was added later is read from its first record. All ids come from one
        // counter.
        if (partition.log().group() > info.id().value()) {
            added.begin(info.id(), () -> define(info.id(), low));
            return;
        }
        SchemaObject.StreamInfo input = writer.metadata().stream(info.streamId());
        switch (input == null ? info.spec().start() : input.copy().startOf(info)) {
            case StartPosition.First _ -> define(info.id(), low);
            case StartPosition.Latest _ ->
                    define(info.id(), partition.endSince(info.meta().createdMs()));
            case StartPosition.AtOffset at ->
                    define(info.id(), Math.clamp(at.offset(), low, partition.log().committedEnd()));
            case StartPosition.AtTime at ->
                    operations.starts.find(
                            partition,
                            info.id(),
                            at.timeMs(),
                            start -> writer.change(() -> define(info.id(), start)));
        }
    }

    private void define(ObjectId id, long start) {
        MetadataView view = writer.metadata();
        PipelineInfo info = view.pipeline(id);
        if (info != null) {
            ObjectName letters = info.spec().deadLetter();
            SchemaObject.StreamInfo stream =
                    letters == null ? null : view.stream(info.name().sibling(letters));
            TargetPartition target =
                    stream == null
                            ? null
                            : new TargetPartition(
                                    stream.id(),
                                    partition.place().index() % stream.spec().partitions());
            writer.step(new PipelineInput.Define(info, target, start));
            pumps.computeIfAbsent(id, _ -> new StartPump(id, writer, times));
        }
    }

    // ------------------------------------------------------------------ workers

    /**
     * Opens the channel of a worker and answers its request. Returns null if the request was
     * refused.
     */
    public @Nullable WorkerChannel open(
            Feed<StageOpened, TaskPush> feed, StageOpenRequest request) {
        Failure refusal = operations.workRefusal(request.getAt());
        if (refusal != null) {
            feed.end(refusal);
            return null;
        }
        followLevel();
        return workers.open(feed, request);
    }

    /**
     * Takes reports and answers their request.
     *
     * @param bytes one item for each output of the reports
     */
    public void report(
            WorkerChannel from,
            TaskReportRequest request,
            List<ReportedOutput> bytes,
            Reply<TaskReportResponse> reply) {
        workers.report(from, request, bytes, reply);
    }

    /** Closes a worker's channel. Its tasks go to other workers. */
    public void close(WorkerChannel channel) {
        close(channel, false);
    }

    /** Closes a channel, or hears that its connection broke. */
    public void close(WorkerChannel channel, boolean lost) {
        workers.close(channel, lost);
    }

    /** Returns the failure of a request whose entries may or may not be committed. */
    static Failure lost(PipelineWriter writer) {
        return Failures.builder(
                        ErrorCode.LEADER_CHANGED,
                        writer.partition.place() + ": the leader's term ended")
                .setOutcome(Outcome.UNKNOWN)
                .build();
    }

    // ------------------------------------------------------------------ turns

    /** Takes a message of another partition. The sender repeats one that comes too early. */
    public void received(EventMessage message) {
        if (writer.needsOwnThread()) {
            writer.shard.execute(() -> received(message));
            return;
        }
        ObjectId id = new ObjectId(message.getPipeline());
        if (message.hasAdded() || message.hasPaused()) {
            boolean _ = writer.change(() -> added.received(id, message));
            return;
        }
        StartPump pump = pumps.get(id);
        PipelineView view = writer.view.pipeline(id);
        if (pump != null
                && view != null
                && !view.isFollowing()
                && !StateImports.follows(partition, writer.metadata().pipeline(id))
                && pump.exchange.isOn()
                && partition.isServing()) {
            boolean _ = writer.change(() -> pump.exchange.received(message, view));
        }
    }

    /** Takes an ask or a grant of a stage's limit. */
    public void received(LimitMessage message) {
        limits.received(message);
        writer.queueFlush();
    }

    /** Looks for work at the end of this turn. */
    public void queueFlush() {
        writer.queueFlush();
    }

    private void followLevel() {
        int level = writer.metadata().featureLevel();
        writer.step(new PipelineInput.RaiseRules(PipelineRules.at(level)));
        long origin = level < FeatureLevel.SURVIVAL ? 0 : partition.originAt(Long.MAX_VALUE);
        if (origin != 0 && partition.originAt(0) == 0) {
            writer.step(new PipelineInput.Salt(origin));
        }
    }

    /** Acts on each forced recovery once, before any timer or resume. */
    private void holdAfterLosses() {
        for (ObjectId id : pumps.keySet()) {
            PipelineInfo info = writer.metadata().pipeline(id);
            if (info != null && info.lossId() > partition.log().group()) {
                PipelineView view = writer.view.pipeline(id);
                if (view != null
                        && !view.isFollowing()
                        && info.lossId() > view.pipeline.clock.lossId()) {
                    writer.step(new PipelineInput.Hold(id, info.lossId()));
                }
            }
        }
    }

    private void endTurn() {
        followLevel();
        holdAfterLosses();
        long wakeMs = writer.pace.beginTurn();
        limits.beginTurn();
        writer.step(new PipelineInput.RetainInput(partition.spec().retention().time()));
        writer.step(new PipelineInput.TimePassed(writer.services.clock().wallAheadMs()));

        boolean held = false;
        for (Map.Entry<ObjectId, StartPump> each : pumps.entrySet()) {
            if (!imports.run(each.getKey())) {
                StartPump pump = each.getValue();
                wakeMs = Math.min(wakeMs, pump.run());
                held |= pump.exchange.holdsTasks();
            }
        }
        if (!held) {
            writer.step(
                    new PipelineInput.OfferTasks(
                            TASKS_PER_TURN, partition.heap().listRoom(), outputs.fullStreams()));
        }
        long limitMs = limits.endTurn();
        outputs.run();
        exports.run();
        workers.sendQueued();
        operations.waiters.endTurn();
        writer.write();
        deadlineMs = held ? wakeMs : Math.min(wakeMs, machine.nextDeadlineMs());
        deadline.set(deadlineMs);
        deadlineMs = Math.min(deadlineMs, limitMs);
    }

    /** Returns the time of the next work; 0 while workers are connected or a problem lasts. */
    long idleUntilMs() {
        return workers.isEmpty()
                        && !machine.wantsCheckpoint()
                        && pumps.keySet().stream().allMatch(id -> problem(id) == null)
                ? deadlineMs
                : 0;
    }

    private void outputsPlaced() {
        reports.outputsPlaced();
        operations.waiters.outputsPlaced();
    }

    /** The log is committed up to here: sends the tasks, answers and outputs that waited for it. */
    void committed(long end) {
        writer.committed(end);
        compactor.logGrew();
        if (writer.view.hasOutputs()) {
            writer.queueFlush();
        }
    }

    void compactLog() {
        compactor.checkAgain();
    }

    /** Appends the entries that were held back. */
    void appendAll() {
        writer.appendAll();
    }

    /** Ends the term. Workers look for the next leader. */
    void end(Failure why) {
        writer.end();
        exports.end(why);
        imports.end();
        times.close();
        reports.end();
        operations.waiters.end();
        deadline.set(Long.MAX_VALUE);
        limits.endTerm();
        workers.end(why);
    }

    // ------------------------------------------------------------------ views

    public PipelineOperations operations() {
        return operations;
    }

    public PipelinesView view() {
        return writer.view;
    }

    /** For tests that plant decisions. The effects of their steps are not performed. */
    public PipelineMachine machine() {
        return machine;
    }

    private @Nullable String problem(ObjectId pipeline) {
        StartPump pump = pumps.get(pipeline);
        String reading = pump == null ? null : pump.problem();
        // Outputs that wait also fill the heap, and then they are the cause.
        String writing = outputs.problem(pipeline);
        return writing != null ? writing : reading != null ? reading : limits.problem(pipeline);
    }
}
