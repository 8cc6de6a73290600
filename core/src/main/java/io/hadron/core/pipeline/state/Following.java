package io.hadron.core.pipeline.state;

import io.hadron.core.machine.ByteReader;
import io.hadron.core.machine.ByteWriter;
import io.hadron.core.machine.Invariant;
import io.hadron.core.machine.InvariantViolation;
import io.hadron.core.model.TargetPartition;
import io.hadron.core.pipeline.model.CopyItem;
import io.hadron.core.pipeline.model.Lists;
import io.hadron.core.pipeline.model.Mark;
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
public final class Following {
    private static final long LAST_OUTPUT = -1;

    /** From feature level 16 on, a merge also ends after instances of this size. */
    private static final int MERGED_BYTES = 256 << 10;

    private final Pipeline pipeline;

    // The round that is being collected or merged.
    private final NavigableMap<Long, CopyRow> rows = new TreeMap<>();
    private final StagedInstances shelved;
    private final List<CopyRow> outputs = new ArrayList<>();
    private final List<CopyRow> ids = new ArrayList<>();

    /** The offset of the instance that gets the next payload, or {@link #LAST_OUTPUT}. */
    private long filling = LAST_OUTPUT;

    /** The unplaced outputs of the last ended round. */
    final List<CopyRow> unplaced = new ArrayList<>();

    boolean merging;

    /** A round has ended. */
    boolean complete;

    long heapBytes;

    /** The part of {@link #heapBytes} for {@link #rows}. */
    private long rowBytes;

    boolean sourcePaused;

    Following(Pipeline pipeline) {
        this.pipeline = pipeline;
        this.shelved = new StagedInstances(pipeline);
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
        return sourcePaused;
    }

    public boolean isStaged(long offset) {
        return staged(offset) != null;
    }

    private @Nullable CopyRow staged(long offset) {
        CopyRow row = rows.get(offset);
        return row != null ? row : shelved.get(offset);
    }

    /** Returns the newest event of an instance, staged or not, or null. */
    public @Nullable Blob root(long offset) {
        CopyRow staged = staged(offset);
        if (staged != null) {
            return staged.isGone() ? null : staged.blobs.getFirst();
        }
        Instance known = pipeline.instances.get(offset);
        return known == null ? null : known.root;
    }

    void stage(CopyItem item) {
        Invariant.check(!merging, "an item arrives while a round is merged");
        switch (item.kind()) {
            case BEGIN -> dropRound();
            case INSTANCE, UPDATE, GONE -> {
                CopyRow row = counted(item.bytes());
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

    private void fill(Blob payload) {
        if (filling == LAST_OUTPUT) {
            hold(outputs.getLast(), payload);
        } else {
            CopyRow row = take(filling);
            hold(row, payload);
            put(filling, row);
        }
    }

    private void put(long offset, CopyRow row) {
        rows.put(offset, row);
        rowBytes += row.heapBytes();
    }

    /**
     * Takes a staged instance out of the round. It counts in {@link #heapBytes}, and holds its
     * payloads.
     */
    private CopyRow take(long offset) {
        CopyRow row = rows.remove(offset);
        if (row != null) {
            rowBytes -= row.heapBytes();
        } else {
            row = shelved.take(offset);
            heapBytes += row.heapBytes();
        }
        return row;
    }

    private boolean hasInstances() {
        return !rows.isEmpty() || !shelved.isEmpty();
    }

    private void end(ByteReader in) {
        boolean paused = CopyHead.read(in, pipeline);
        // An operator's pause of the copy lasts until the source's changes.
        if (paused != sourcePaused) {
            sourcePaused = paused;
            pipeline.paused = paused;
        }
        pipeline.triggerIds.endRound(
                TriggerIds.Kept.read(in), ids.stream().map(Following::segment).toList());
        drop(ids);
        drop(unplaced);
        unplaced.addAll(outputs);
        outputs.clear();
        merging = true;
        complete = true;
    }

    private static IdSegment segment(CopyRow row) {
        return IdSegment.read(new ByteReader(row.bytes()));
    }

    void merge(int most) {
        Invariant.check(merging, "a merge before the end of a round");
        long room = pipeline.rules.spillsInstances() ? MERGED_BYTES : Long.MAX_VALUE;
        for (int i = 0; i < most && room > 0 && hasInstances(); i++) {
            long offset =
                    Math.min(shelved.first(), rows.isEmpty() ? Long.MAX_VALUE : rows.firstKey());
            CopyRow row = take(offset);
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
            CopyRow.Addressed next = unplaced.get(i).output(pipeline);
            targets.get(i).ifPresent(target -> lanes.add(target, next.stream(), next.output()));
        }
        releaseAll();
        pipeline.instances.orderCopies();
        // The tickets of the source are worthless here, so nobody waits for their time limits.
        for (StageRun run : pipeline.instances.takenRuns()) {
            run.set(Mark.PULLED, false);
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
        shelved.drop();
        pipeline.triggerIds.dropStaged();
        drop(outputs);
        drop(ids);
    }

    private void drop(Collection<CopyRow> all) {
        all.forEach(this::release);
        all.clear();
    }

    private CopyRow counted(ByteBuffer bytes) {
        CopyRow row = new CopyRow(bytes);
        heapBytes += row.heapBytes();
        return row;
    }

    private void hold(CopyRow row, Blob blob) {
        heapBytes -= row.heapBytes();
        row.blobs.add(pipeline.payloads.hold(blob));
        heapBytes += row.heapBytes();
    }

    private void release(CopyRow row) {
        heapBytes -= row.heapBytes();
        row.blobs.forEach(pipeline.payloads::release);
    }

    void write(ByteWriter out, Consumer<Blob> blobs) {
        Consumer<CopyRow> writer =
                row -> {
                    CopyItem.writeBytes(out, row.bytes());
                    Lists.write(out, row.blobs, blobs);
                };
        out.writeFlag(merging);
        out.writeFlag(complete);
        out.writeFlag(sourcePaused);
        out.writeSigned(filling);
        Lists.write(
                out,
                rows.entrySet(),
                row -> {
                    out.writeNumber(row.getKey());
                    writer.accept(row.getValue());
                });
        List.of(outputs, ids, unplaced).forEach(list -> Lists.write(out, list, writer));
    }

    void read(ByteReader in, Supplier<Blob> blobs) {
        Supplier<CopyRow> reader =
                () -> {
                    CopyRow row = counted(CopyItem.readBytes(in));
                    Lists.each(in, () -> hold(row, blobs.get()));
                    return row;
                };
        merging = in.readFlag();
        complete = in.readFlag();
        sourcePaused = in.readFlag();
        filling = in.readSigned();
        Lists.each(in, () -> put(in.readNumber(), reader.get()));
        List.of(outputs, ids, unplaced).forEach(list -> list.addAll(Lists.read(in, reader)));
    }

    /** Estimates the heap that {@link #shelve} would free. */
    long looseBytes() {
        CopyRow last = rows.get(filling);
        return rowBytes
                - (last == null ? 0 : last.heapBytes())
                + looseIds().stream().mapToLong(CopyRow::heapBytes).sum();
    }

    private List<CopyRow> looseIds() {
        return ids.subList(0, Math.max(0, ids.size() - 1));
    }

    /**
     * The last instance stays, since it may lack payloads, and so does the last segment of ids. So
     * an unfinished round always takes some heap.
     */
    void shelve() {
        looseIds().forEach(row -> pipeline.triggerIds.stage(segment(row)));
        drop(looseIds());
        for (long offset : List.copyOf(rows.keySet())) {
            if (offset != filling) {
                CopyRow row = take(offset);
                heapBytes -= row.heapBytes();
                shelved.put(offset, row);
            }
        }
    }

    void unshelve() {
        ids.addAll(0, pipeline.triggerIds.takeStaged().stream().map(this::counted).toList());
        while (!shelved.isEmpty()) {
            long offset = shelved.first();
            put(offset, take(offset));
        }
    }

    void writeRows(ByteWriter out) {
        shelved.write(out);
    }

    void readRows(ByteReader in) {
        shelved.read(in);
    }
}
