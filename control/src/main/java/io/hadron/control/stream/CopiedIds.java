package io.hadron.control.stream;

import io.hadron.control.session.HeapPayload;
import io.hadron.control.session.Payload;
import io.hadron.control.shard.StoredBatch;
import io.hadron.core.model.Dedupe;
import io.hadron.core.partition.ids.IdRun;
import io.hadron.core.partition.ids.RecordId;
import io.hadron.proto.batch.BatchView;
import io.hadron.proto.batch.DeletedIds;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Moves the ids of deleted records between an index and the gaps and landmarks of a copy. Shard
 * thread only.
 *
 * @param ids null if the stream has none, or the copy has not asked for them
 */
public record CopiedIds(@Nullable IdState ids) {
    /** Returns how many gaps one push may have. */
    public int gapsPerPush(int withoutIds) {
        return ids == null ? withoutIds : 2;
    }

    /** Returns how far a gap for deleted offsets may reach, so that their ids fit it. */
    public long gapEnd(long from, long end) {
        List<IdRun> runs =
                ids == null ? List.of() : ids.index().between(from, end, DeletedIds.MOST_ENTRIES);
        return runs.size() < DeletedIds.MOST_ENTRIES ? end : runs.getLast().end();
    }

    /** Gives a new gap or landmark the ids of the deleted records at its offsets. */
    public Payload attach(Payload made) {
        if (ids == null) {
            return made;
        }
        BatchView batch = BatchView.of(made.bytes(), 0);
        List<IdRun> runs =
                ids.index()
                        .between(batch.baseOffset(), batch.nextOffset(), DeletedIds.MOST_ENTRIES);
        DeletedIds deleted =
                new DeletedIds(
                        areIntegers(),
                        ids.index().floor(),
                        runs.stream().mapToLong(IdRun::timestampMs).max().orElse(0),
                        runs.stream().map(this::entry).toList());
        return new HeapPayload(deleted.attachedTo(batch));
    }

    /** Gives a new gap or landmark the ids that its original got when it was copied here. */
    public Payload passOn(Payload made, StoredBatch original) {
        return ids == null
                ? made
                : new HeapPayload(DeletedIds.keptIn(made.bytes(), BatchRecords.view(original)));
    }

    /** Adds the ids of a control batch to the index, from an offset on. */
    void learn(BatchView batch, long from, long nowMs) {
        DeletedIds deleted = DeletedIds.in(batch);
        if (ids == null || deleted == null || deleted.integers() != areIntegers()) {
            return;
        }
        ids.index().raiseFloor(deleted.floor());
        for (DeletedIds.Entry entry : deleted.entries()) {
            IdRun run =
                    areIntegers()
                            ? new IdRun(
                                    RecordId.ofInteger(entry.low()),
                                    entry.offset(),
                                    entry.high(),
                                    0)
                            : new IdRun(
                                    new RecordId(entry.high(), entry.low()),
                                    entry.offset(),
                                    1,
                                    deleted.timestampMs());
            if (run.touches(from, batch.nextOffset())) {
                ids.index().add(run.within(from, batch.nextOffset()), nowMs);
            }
        }
    }

    private DeletedIds.Entry entry(IdRun run) {
        return new DeletedIds.Entry(
                run.offset(), areIntegers() ? run.count() : run.first().high(), run.first().low());
    }

    private boolean areIntegers() {
        return ids != null && ids.kind() == Dedupe.IdKind.INTEGER;
    }
}
