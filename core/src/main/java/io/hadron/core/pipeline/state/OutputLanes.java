package io.hadron.core.pipeline.state;

import io.hadron.core.machine.InvariantViolation;
import io.hadron.core.model.ObjectId;
import io.hadron.core.model.QualifiedName;
import io.hadron.core.model.StageSpec;
import io.hadron.core.model.TargetPartition;
import io.hadron.core.pipeline.model.PipelineLimits;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.IntUnaryOperator;

/** The outputs of all pipelines of a partition that are on their way. */
public final class OutputLanes {
    static final Comparator<TargetPartition> ORDER =
            Comparator.comparing(TargetPartition::stream)
                    .thenComparingInt(TargetPartition::partition);

    final SortedMap<TargetPartition, OutputLane> lanes = new TreeMap<>(ORDER);

    /** The lanes that have batches. */
    final SortedMap<TargetPartition, OutputLane> busy = new TreeMap<>(ORDER);

    int epoch;
    int batchBytes;

    private final PayloadRefCounts payloads;
    private final Map<QualifiedName, Long> unplaced = new TreeMap<>();
    private final Map<ObjectId, Long> heapBytes = new TreeMap<>();
    private final List<OutputLane.Batch> open = new ArrayList<>();

    /** For each pipeline, the number of its dead letters and notices, by stream. */
    private final Map<ObjectId, Map<QualifiedName, Integer>> reports = new TreeMap<>();

    /** The streams that a disk quota closes to this leader's outputs. Not stored. */
    private Set<QualifiedName> full = Set.of();

    OutputLanes(PayloadRefCounts payloads) {
        this.payloads = payloads;
    }

    public SortedMap<TargetPartition, OutputLane> busy() {
        return Collections.unmodifiableSortedMap(busy);
    }

    /**
     * Begins the producer epoch of a term. After a forced recovery the state may lack sequences
     * that were used; within the old epoch, new outputs would be dropped as repeats.
     */
    void begin(long term, int largestBatch) {
        batchBytes = largestBatch;
        int next = (int) Math.min(term, Short.MAX_VALUE);
        if (next > epoch) {
            epoch = next;
            lanes.values().removeIf(lane -> lane.batches.isEmpty());
            lanes.values().forEach(lane -> lane.nextSequence = 0);
        }
    }

    void add(TargetPartition target, QualifiedName stream, PendingOutput output) {
        OutputLane lane = lanes.computeIfAbsent(target, _ -> new OutputLane(target, stream));
        OutputLane.Batch batch = lane.batches.peekLast();
        if (batch == null
                || batch.logOffset >= 0
                || batch.boundBytes + output.boundBytes() > batchBytes) {
            batch = new OutputLane.Batch(epoch, lane.nextSequence);
            lane.batches.add(batch);
            open.add(batch);
        }
        lane.nextSequence++;
        put(lane, batch, output);
    }

    void put(OutputLane lane, OutputLane.Batch batch, PendingOutput output) {
        batch.add(output);
        payloads.hold(output.blob());
        unplaced.merge(lane.stream, (long) output.blob().size(), Long::sum);
        heapBytes.merge(output.ref().pipeline(), output.heapBytes(), Long::sum);
        countReport(lane, output, 1);
        busy.put(lane.target, lane);
    }

    private void countReport(OutputLane lane, PendingOutput output, int change) {
        if (output.letter() != null || output.run() == PendingOutput.NOTICE) {
            Map<QualifiedName, Integer> counts =
                    reports.computeIfAbsent(output.ref().pipeline(), _ -> new TreeMap<>());
            counts.merge(lane.stream, change, (a, b) -> a + b == 0 ? null : a + b);
            if (counts.isEmpty()) {
                reports.remove(output.ref().pipeline());
            }
        }
    }

    void seal(long logOffset) {
        open.forEach(batch -> batch.logOffset = logOffset);
        open.clear();
    }

    /** Removes the oldest batch of a lane, and returns it. */
    OutputLane.Batch placed(TargetPartition target) {
        OutputLane lane = busy.get(target);
        if (lane == null) {
            throw new InvariantViolation("no batch is on its way to the partition");
        }
        OutputLane.Batch batch = lane.batches.remove();
        for (PendingOutput output : batch.outputs) {
            payloads.release(output.blob());
            countReport(lane, output, -1);
            heapBytes.merge(
                    output.ref().pipeline(),
                    -output.heapBytes(),
                    (a, b) -> a + b == 0 ? null : a + b);
            unplaced.merge(
                    lane.stream, (long) -output.blob().size(), (a, b) -> a + b == 0 ? null : a + b);
        }
        if (lane.batches.isEmpty()) {
            busy.remove(target);
        }
        return batch;
    }

    /** Estimates the heap for the outputs and dead letters of a pipeline. */
    long heapBytes(ObjectId pipeline) {
        return heapBytes.getOrDefault(pipeline, 0L);
    }

    public void noteFull(Set<QualifiedName> streams) {
        full = streams;
    }

    private boolean isBlocked(QualifiedName stream) {
        return full.contains(stream)
                || unplaced.getOrDefault(stream, 0L) >= PipelineLimits.UNPLACED_BYTES;
    }

    /** Tells whether the stage must wait because a stream does not take what it would cause. */
    public boolean holdsBack(PartitionPipeline pipeline, StageSpec stage) {
        for (StageSpec.Output output : stage.outputs()) {
            if (output.stream() != null && isBlocked(output.stream())) {
                return true;
            }
        }
        return holdsBack(pipeline);
    }

    /**
     * Tells whether the whole pipeline must wait. Any start, task or time limit may cause a further
     * dead letter or notice.
     */
    public boolean holdsBack(PartitionPipeline pipeline) {
        return pipeline.notices.payloadBytes() >= PipelineLimits.UNPLACED_BYTES
                || blocksReports(pipeline.id);
    }

    /** Tells whether dead letters or notices of a pipeline wait for a stream that takes none. */
    public boolean blocksReports(ObjectId pipeline) {
        Map<QualifiedName, Integer> counts = reports.get(pipeline);
        return counts != null && counts.keySet().stream().anyMatch(this::isBlocked);
    }

    /**
     * Gives the outputs of an instance the positions that their stages have in another revision.
     */
    void renumber(ObjectId pipeline, long offset, IntUnaryOperator positions) {
        for (OutputLane lane : busy.values()) {
            for (OutputLane.Batch batch : lane.batches) {
                batch.outputs.replaceAll(output ->
                        output.index() >= 0
                                        && output.ref().offset() == offset
                                        && output.ref().pipeline().equals(pipeline)
                                ? output.at(positions.applyAsInt(output.ref().stage()))
                                : output);
            }
        }
    }
}
