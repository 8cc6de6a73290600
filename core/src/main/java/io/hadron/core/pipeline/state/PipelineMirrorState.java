package io.hadron.core.pipeline.state;

import io.hadron.core.machine.ByteReader;
import io.hadron.core.machine.ByteWriter;
import io.hadron.core.machine.Invariant;
import io.hadron.core.machine.InvariantViolation;
import io.hadron.core.model.TargetPartition;
import io.hadron.core.pipeline.model.CopyItem;
import io.hadron.core.pipeline.model.ListCodec;
import io.hadron.core.pipeline.model.StageRunFlag;
import io.hadron.core.pipeline.state.input.TriggerIdSegment;
import io.hadron.core.pipeline.state.input.TriggerIds;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The state of a pipeline that takes its instances from another cluster, and decides nothing
 * itself. A round is collected beside the instances, since its source may fail before the end. It
 * is then merged in pieces, so that the shard goes on. Part of the stored format.
 */
public final class PipelineMirrorState {
    private static final long LAST_OUTPUT = -1;

    /** From feature level 16 on, a merge also ends after instances of this size. */
    private static final int MERGED_BYTES = 256 << 10;

    private final PartitionPipeline pipeline;

    // The round that is being collected or merged.
    private final NavigableMap<Long, PortableRow> rows = new TreeMap<>();
    private final StagedInstances spilled;
    private final List<PortableRow> outputs = new ArrayList<>();
    private final List<PortableRow> ids = new ArrayList<>();

    /** The offset of the instance that gets the next payload, or {@link #LAST_OUTPUT}. */
    private long filling = LAST_OUTPUT;

    /** The unplaced outputs of the last ended round. */
    final List<PortableRow> unplaced = new ArrayList<>();

    boolean merging;

    /** A round has ended. */
    boolean complete;

    long heapBytes;

    /** The part of {@link #heapBytes} for {@link #rows}. */
    private long rowBytes;

    private SourcePause sourcePause = SourcePause.RUNNING;

    PipelineMirrorState(PartitionPipeline pipeline) {
        this.pipeline = pipeline;
        this.spilled = new StagedInstances(pipeline);
    }

    public boolean isMerging() {
        return merging;
    }

    public boolean isComplete() {
        return complete;
    }

    public long heapBytes() {
        return heapBytes;
    }

    public boolean isSourcePaused() {
        return sourcePause != SourcePause.RUNNING;
    }

    public boolean isSourceHeld() {
        return sourcePause == SourcePause.HELD;
    }

    public boolean isStaged(long offset) {
        return staged(offset) != null;
    }

    private @Nullable PortableRow staged(long offset) {
        PortableRow row = rows.get(offset);
        return row != null ? row : spilled.get(offset);
    }

    /** Returns the newest event of an instance, staged or not, or null. */
    public @Nullable PayloadRef root(long offset) {
        PortableRow staged = staged(offset);
        if (staged != null) {
            return staged.isGone() ? null : staged.blobs.getFirst();
        }
        PipelineInstance known = pipeline.instances.get(offset);
        return known == null ? null : known.root;
    }

    void stage(CopyItem item) {
        Invariant.check(!merging, "an item arrives while a round is merged");
        switch (item.kind()) {
            case BEGIN -> dropRound();
            case INSTANCE, UPDATE, GONE -> {
                PortableRow row = counted(item.bytes());
                if (item.kind() == CopyItem.Kind.UPDATE) {
                    hold(row, Objects.requireNonNull(root(item.key())));
                }
                if (isStaged(item.key())) {
                    release(take(item.key()));
                }
                put(item.key(), row);
                filling = item.key();
            }
            case OUTPUT -> {
                outputs.add(counted(item.bytes()));
                filling = LAST_OUTPUT;
            }
            case PAYLOAD -> fill(pipeline.payloads.next(Math.toIntExact(item.key())));
            case IDS -> ids.add(counted(item.bytes()));
            case END -> end(new ByteReader(item.bytes()));
            case GRAPH -> throw new InvariantViolation("a revision is logged outside a head");
        }
    }

    private void fill(PayloadRef payload) {
        if (filling == LAST_OUTPUT) {
            hold(outputs.getLast(), payload);
        } else {
            PortableRow row = take(filling);
            hold(row, payload);
            put(filling, row);
        }
    }

    private void put(long offset, PortableRow row) {
        rows.put(offset, row);
        rowBytes += row.heapBytes();
    }

    /**
     * Takes a staged instance out of the round. It counts in {@link #heapBytes}, and holds its
     * payloads.
     */
    private PortableRow take(long offset) {
        PortableRow row = rows.remove(offset);
        if (row != null) {
            rowBytes -= row.heapBytes();
        } else {
            row = spilled.take(offset);
            heapBytes += row.heapBytes();
        }
        return row;
    }

    private boolean hasInstances() {
        return !rows.isEmpty() || !spilled.isEmpty();
    }

    private void end(ByteReader in) {
        SourcePause pause = CopyHeaderCodec.read(in, pipeline);
        // An operator's pause of the copy lasts until the source's changes.
        if (pause != sourcePause) {
            sourcePause = pause;
            pipeline.paused = isSourcePaused();
        }
        pipeline.triggerIds.endRound(
                TriggerIds.Kept.read(in), ids.stream().map(PipelineMirrorState::segment).toList());
        drop(ids);
        drop(unplaced);
        unplaced.addAll(outputs);
        outputs.clear();
        merging = true;
        complete = true;
    }

    private static TriggerIdSegment segment(PortableRow row) {
        return TriggerIdSegment.read(new ByteReader(row.bytes()));
    }

    void merge(int most) {
        Invariant.check(merging, "a merge before the end of a round");
        long room = pipeline.rules.spillsInstances() ? MERGED_BYTES : Long.MAX_VALUE;
        for (int i = 0; i < most && room > 0 && hasInstances(); i++) {
            long offset =
                    Math.min(spilled.first(), rows.isEmpty() ? Long.MAX_VALUE : rows.firstKey());
            PortableRow row = take(offset);
            if (pipeline.instances.has(offset)) {
                pipeline.remove(offset);
            }
            heapBytes -= row.heapBytes();
            room -= row.bytes().remaining();
            if (!row.isGone()) {
                pipeline.adopt(row.instance(offset, pipeline.graphs));
            }
        }
        merging = hasInstances();
        pipeline.dropUnusedGraphs();
    }

    void takeOver(List<Optional<TargetPartition>> targets, OutputLanes lanes) {
        Invariant.check(!merging, "a pipeline takes over half a round");
        for (int i = 0; i < unplaced.size(); i++) {
            if (unplaced.get(i).isNotice()) {
                pipeline.notices.add(unplaced.get(i).notice());
                continue;
            }
            PortableRow.Addressed next = unplaced.get(i).output(pipeline);
            targets.get(i).ifPresent(target -> lanes.add(target, next.stream(), next.output()));
        }
        releaseAll();
        pipeline.instances.orderCopies();
        // The tickets of the source are worthless here, so nobody waits for their time limits.
        for (StageRun run : pipeline.instances.takenRuns()) {
            run.set(StageRunFlag.PULLED, false);
            pipeline.instances.changed(run.instance);
        }
    }

    void releaseAll() {
        dropRound();
        drop(unplaced);
    }

    private void dropRound() {
        drop(rows.values());
        rowBytes = 0;
        spilled.drop();
        pipeline.triggerIds.dropStaged();
        drop(outputs);
        drop(ids);
    }

    private void drop(Collection<PortableRow> all) {
        all.forEach(this::release);
        all.clear();
    }

    private PortableRow counted(ByteBuffer bytes) {
        PortableRow row = new PortableRow(bytes);
        heapBytes += row.heapBytes();
        return row;
    }

    private void hold(PortableRow row, PayloadRef blob) {
        heapBytes -= row.heapBytes();
        row.blobs.add(pipeline.payloads.hold(blob));
        heapBytes += row.heapBytes();
    }

    private void release(PortableRow row) {
        heapBytes -= row.heapBytes();
        row.blobs.forEach(pipeline.payloads::release);
    }

    void write(ByteWriter out, Consumer<PayloadRef> blobs) {
        Consumer<PortableRow> writer =
                row -> {
                    CopyItem.writeBytes(out, row.bytes());
                    ListCodec.write(out, row.blobs, blobs);
                };
        out.writeFlag(merging);
        out.writeFlag(complete);
        sourcePause.write(out);
        out.writeSigned(filling);
        ListCodec.write(
                out,
                rows.entrySet(),
                row -> {
                    out.writeNumber(row.getKey());
                    writer.accept(row.getValue());
                });
        List.of(outputs, ids, unplaced).forEach(list -> ListCodec.write(out, list, writer));
    }

    void read(ByteReader in, Supplier<PayloadRef> blobs) {
        Supplier<PortableRow> reader =
                () -> {
                    PortableRow row = counted(CopyItem.readBytes(in));
                    ListCodec.each(in, () -> hold(row, blobs.get()));
                    return row;
                };
        merging = in.readFlag();
        complete = in.readFlag();
        sourcePause = SourcePause.read(in);
        filling = in.readSigned();
        ListCodec.each(in, () -> put(in.readNumber(), reader.get()));
        List.of(outputs, ids, unplaced).forEach(list -> list.addAll(ListCodec.read(in, reader)));
    }

    /** Estimates the heap that {@link #spill} would free. */
    long looseBytes() {
        PortableRow last = rows.get(filling);
        return rowBytes
                - (last == null ? 0 : last.heapBytes())
                + looseIds().stream().mapToLong(PortableRow::heapBytes).sum();
    }

    private List<PortableRow> looseIds() {
        return ids.subList(0, Math.max(0, ids.size() - 1));
    }

    /**
     * The last instance stays, since it may lack payloads, and so does the last segment of ids. So
     * an unfinished round always takes some heap.
     */
    void spill() {
        looseIds().forEach(row -> pipeline.triggerIds.stage(segment(row)));
        drop(looseIds());
        for (long offset : List.copyOf(rows.keySet())) {
            if (offset != filling) {
                PortableRow row = take(offset);
                heapBytes -= row.heapBytes();
                spilled.put(offset, row);
            }
        }
    }

    void loadSpilled() {
        ids.addAll(0, pipeline.triggerIds.takeStaged().stream().map(this::counted).toList());
        while (!spilled.isEmpty()) {
            long offset = spilled.first();
            put(offset, take(offset));
        }
    }

    void writeRows(ByteWriter out) {
        spilled.write(out);
    }

    void readRows(ByteReader in) {
        spilled.read(in);
    }
}
