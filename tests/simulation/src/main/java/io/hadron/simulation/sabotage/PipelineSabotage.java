package io.hadron.simulation.sabotage;

import io.hadron.control.consumer.ConsumerController;
import io.hadron.control.log.ReplicaLog;
import io.hadron.control.node.Partitions;
import io.hadron.control.pipeline.PipelineTerm;
import io.hadron.control.pipeline.ReportedOutput;
import io.hadron.control.session.HeapPayload;
import io.hadron.control.session.Payload;
import io.hadron.control.session.Reply;
import io.hadron.control.stream.BatchRecords;
import io.hadron.control.stream.ProduceCall;
import io.hadron.control.stream.StreamController;
import io.hadron.core.model.ObjectId;
import io.hadron.core.model.TargetPartition;
import io.hadron.core.partition.AckLevel;
import io.hadron.core.partition.BatchInfo;
import io.hadron.core.pipeline.decide.AssignedTask;
import io.hadron.core.pipeline.decide.ConnectedWorker;
import io.hadron.core.pipeline.decide.PipelineEffect;
import io.hadron.core.pipeline.decide.PipelineInput;
import io.hadron.core.pipeline.decide.PipelineOutcome;
import io.hadron.core.pipeline.decide.PipelineStep;
import io.hadron.core.pipeline.state.OutputLane;
import io.hadron.core.pipeline.view.ListHeapBudget;
import io.hadron.core.pipeline.view.PipelineView;
import io.hadron.proto.batch.BatchBuilder;
import io.hadron.proto.batch.BatchCodec;
import io.hadron.proto.batch.BatchReader;
import io.hadron.proto.batch.BatchView;
import io.hadron.proto.batch.Compression;
import io.hadron.proto.batch.ProducerStamp;
import io.hadron.proto.wire.TaskPush;
import io.hadron.proto.wire.TaskReportResponse;
import io.hadron.simulation.world.Life;
import io.hadron.storage.memory.DiskView;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Plants the bugs of pipelines in one process: between the drivers and their ports, or by decisions
 * in the leader's machine that no driver makes.
 */
public final class PipelineSabotage {
    /**
     * The parts of a process that the bugs act on.
     *
     * @param input the control group of the pipeline's input
     * @param disk everything that the process has written
     * @param route sends a batch to a partition
     */
    public record Reach(
            long input,
            Partitions partitions,
            Supplier<DiskView> disk,
            BiConsumer<TargetPartition, ProduceCall> route) {}

    private static final int TICK_MS = 5;
    private static final int SKIPPED = 3;

    private final PlantedBug bug;
    private final Life life;
    private final Reach reach;
    private final Set<OutputLane.Batch> sentEarly = new HashSet<>();
    private @Nullable PipelineTerm known;

    public PipelineSabotage(PlantedBug bug, Life life, Reach reach) {
        this.bug = bug;
        this.life = life;
        this.reach = reach;
        if (bug.needsPipelines()) {
            life.after(TICK_MS, this::tick);
        }
    }

    /** The pipeline at its leader. */
    private record Led(
            ConsumerController consumers, PipelineTerm term, ObjectId id, PipelineView view) {}

    private PipelineStep step(Led led, PipelineInput input) {
        return led.term.machine().step(input, life.clockMs());
    }

    private @Nullable Led led() {
        ConsumerController consumers = reach.partitions.consumersOf(reach.input);
        PipelineTerm term = consumers == null ? null : consumers.pipelines();
        if (consumers == null || term == null || term.view().ids().isEmpty()) {
            return null;
        }
        ObjectId id = term.view().ids().iterator().next();
        return new Led(consumers, term, id, Objects.requireNonNull(term.view().pipeline(id)));
    }

    /** Returns the header that a worker gets. */
    public TaskPush pushed(TaskPush push) {
        Led led = bug == PlantedBug.NEW_GRAPH_FOR_OLD_INSTANCES ? led() : null;
        if (led == null) {
            return push;
        }
        TaskPush.Builder changed = push.toBuilder();
        changed.getShapesBuilderList()
                .forEach(shape -> shape.setRevision(led.view.graph().revision()));
        return changed.build();
    }

    /** Returns the reply that the leader gets with a worker's report. */
    public Reply<TaskReportResponse> reported(
            List<ReportedOutput> outputs, Reply<TaskReportResponse> reply) {
        // A report with one output is never refused for its outputs, only as stale.
        Led led = bug == PlantedBug.STALE_COMPLETION_TAKEN && outputs.size() == 1 ? led() : null;
        if (led == null) {
            return reply;
        }
        var input = new TargetPartition(led.consumers.partition().place().stream(), 0);
        return Reply.of(
                response -> {
                    if (response.getRefusalsCount() > 0) {
                        send(input, List.of(outputs.getFirst().bytes()), ProducerStamp.NONE);
                    }
                    reply.answer(response);
                },
                reply::fail);
    }

    private void tick() {
        life.after(TICK_MS, this::tick);
        StreamController partition = reach.partitions.partition(reach.input);
        if (partition != null) {
            partition.shard().execute(this::meddle);
        }
    }

    private void meddle() {
        Led led = led();
        if (led == null) {
            return;
        }
        boolean takeOver = !led.term.equals(known) && led.view.head() > 0;
        known = led.term;
        switch (bug) {
            case OUTPUT_BEFORE_COMMIT ->
                    led.term.view().lanes().forEach(lane -> sendEarly(led.consumers.log(), lane));
            case INPUTS_DELETED_EARLY -> trimToSnapshot(led.consumers.log());
            case PARKED_COUNT_AS_RUNNING -> {
                PipelineView.Counts counts = led.view.counts();
                boolean full =
                        counts.running() == 0
                                && counts.parked() >= led.view.graph().spec().maxParallel();
                step(led, new PipelineInput.SetPaused(led.id, full));
                led.term.queueFlush();
            }
            default -> {
                if (takeOver) {
                    forget(led);
                    led.term.queueFlush();
                }
            }
        }
    }

    /** Takes away from a new leader what it should have found in the log. */
    private void forget(Led led) {
        switch (bug) {
            case HEAD_APART_FROM_STARTS -> {
                long head = led.view.head();
                // While there is no room, the driver has not begun to read from the head.
                if (led.view.room() == 0
                        && head + SKIPPED <= led.consumers.partition().log().committedEnd()) {
                    step(
                            led,
                            new PipelineInput.RangeRead(
                                    led.id, head, head + SKIPPED, List.of(), List.of(), 0));
                }
            }
            case READINESS_IN_MEMORY -> hideReady(led);
            case BACK_OFF_FORGOTTEN ->
                    step(led, new PipelineInput.EndBackOffs(led.id, Long.MAX_VALUE));
            default -> {}
        }
    }

    /** Gives the ready stages to workers that do not exist, for longer than the run. */
    private void hideReady(Led led) {
        List<ConnectedWorker> absent = new ArrayList<>();
        for (PipelineView.Stage stage : led.view.stages()) {
            var join = new PipelineInput.WorkerJoined(led.id, stage.name(), "nobody", 100, false);
            absent.add(((PipelineOutcome.Joined) step(led, join).outcome()).worker());
        }
        for (PipelineEffect effect :
                step(led, new PipelineInput.OfferTasks(1_000, ListHeapBudget.ANY)).effects()) {
            if (effect instanceof PipelineEffect.SendTasks(List<AssignedTask> tasks)) {
                for (AssignedTask task : tasks) {
                    step(
                            led,
                            new PipelineInput.Extend(task.worker(), task.token(), Long.MAX_VALUE));
                }
            }
        }
        absent.forEach(worker -> step(led, new PipelineInput.WorkerDraining(worker)));
    }

    private void trimToSnapshot(ReplicaLog log) {
        byte[] head = reach.disk.get().state(log.group(), StoredKey.SNAPSHOT_END.bytes());
        if (head != null) {
            log.trim(Math.min(ByteBuffer.wrap(head).getLong(), log.committedEnd()));
        }
    }

    /**
     * Sends written batches with their true sequences. The partition then drops the driver's
     * batches as repeats.
     */
    private void sendEarly(ReplicaLog log, OutputLane lane) {
        for (OutputLane.Batch batch : lane.batches()) {
            if (batch.epoch() != log.term()
                    || batch.outputs().stream().anyMatch(output -> output.letter() != null)) {
                return;
            }
            long offset = batch.outputs().getFirst().blob().logOffset();
            ByteBuffer written =
                    offset < log.committedEnd()
                            ? null
                            : reach.disk.get().batch(log.group(), offset);
            if (written != null
                    && BatchView.of(written, 0).leaderEpoch() == batch.epoch()
                    && sentEarly.add(batch)) {
                ByteBuffer record = ByteBuffer.wrap(value(written));
                send(
                        lane.target(),
                        batch.outputs().stream().map(output -> output.blob().in(record)).toList(),
                        new ProducerStamp(
                                producerId(log.group()),
                                (short) batch.epoch(),
                                (int) batch.sequence()));
            }
        }
    }

    /** The id with which a consumer controller sends outputs. */
    static long producerId(long controller) {
        return 1L << 62 | controller << 31;
    }

    private static byte[] value(ByteBuffer single) {
        BatchReader reader = BatchRecords.open(BatchView.of(single.slice(), 0));
        reader.next();
        return Objects.requireNonNull(reader.record().copyValue());
    }

    private void send(TargetPartition target, List<ByteBuffer> outputs, ProducerStamp producer) {
        long now = life.clockMs();
        BatchBuilder builder = new BatchBuilder(new BatchCodec()).begin(ByteBuffer.allocate(4_000));
        for (ByteBuffer output : outputs) {
            boolean _ = builder.tryAppend(now, null, value(output), List.of());
        }
        Payload payload = new HeapPayload(builder.build(producer, Compression.NONE));
        BatchInfo info =
                producer.isPresent()
                        ? BatchInfo.idempotent(
                                outputs.size(),
                                payload.size(),
                                now,
                                producer.producerId(),
                                producer.epoch(),
                                producer.baseSequence())
                        : BatchInfo.plain(outputs.size(), payload.size(), now);
        reach.route.accept(
                target,
                new ProduceCall(
                        info,
                        payload,
                        AckLevel.MAJORITY,
                        1_000,
                        LetterSabotage.Nobody.LISTENS,
                        () -> {}));
    }
}
