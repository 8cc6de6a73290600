package io.hadron.control.log;

import com.google.protobuf.ByteString;
import io.hadron.control.shard.Shard;
import io.hadron.control.shard.StoredBatch;
import io.hadron.proto.batch.BatchView;
import io.hadron.proto.batch.Lineage;
import io.hadron.proto.batch.OriginHeader;
import io.hadron.proto.batch.Origins;
import io.hadron.proto.batch.Origins.Run;
import io.hadron.storage.StoreOp;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * The {@link Origins} of one replica's log. They are written just before their batches, and outlive
 * them. A state key is "o" and the first offset of a page of runs. Unlike the log's other keys,
 * these are part of the state that a new replica gets. Shard thread only.
 *
 * <p>A spaced log takes its origins from its batches. A dense log takes them from its own marks,
 * and from the {@link Lineage} beside the batches. Only a dense log has the key "l", with its clean
 * end and its start.
 */
public final class OriginIndex {
    private static final byte PREFIX = 'o';
    private static final byte[] CLEAN_END = {'l'};
    private static final int PAGE_RUNS = 64;
    private static final long NO_LINEAGE = -1;

    private final long group;
    private final Shard shard;
    private Origins origins = Origins.NONE;

    /** After a crash or a copy of the state, the store may have runs beyond the log's end. */
    private Origins stored = Origins.NONE;

    private long cleanEnd = NO_LINEAGE;
    private long storedCleanEnd = NO_LINEAGE;
    private long start;
    private long storedStart;
    private boolean changed;

    /** The last run in its encoded form, which nearly every push needs. */
    private ByteString newest = ByteString.EMPTY;

    private long newestFrom;

    /** The runs from this offset on stay although their batches have left the disk. */
    private long keptFrom = Long.MAX_VALUE;

    /** Null unless the tier knows other origins than this log. Only readers see them. */
    private @Nullable Restored restored;

    private record Restored(long end, Origins all) {}

    OriginIndex(long group, Shard shard) {
        this.group = group;
        this.shard = shard;
    }

    /**
     * Reads the origins of a log with this end.
     *
     * @throws IllegalArgumentException if the state is malformed
     */
    void load(StoredState state, long end) {
        List<Run> runs = new ArrayList<>();
        state.forEach(
                new byte[] {PREFIX},
                (_, page) -> {
                    runs.addAll(Origins.decode(ByteBuffer.wrap(page)).runs());
                    return true;
                });
        stored = new Origins(runs);
        set(stored.below(end));
        byte[] clean = state.get(CLEAN_END);
        if (clean != null && clean.length != 2 * Long.BYTES) {
            throw new IllegalArgumentException("the stored clean end is malformed");
        }
        cleanEnd = clean == null ? NO_LINEAGE : ByteBuffer.wrap(clean).getLong();
        storedCleanEnd = cleanEnd;
        start = clean == null ? 0 : ByteBuffer.wrap(clean).getLong(Long.BYTES);
        storedStart = start;
    }

    /** The first offset of the source when this copy began. It may lie beyond the log's end. */
    public long start() {
        return start;
    }

    Origins origins() {
        return restored == null ? origins : restored.all;
    }

    /** Keeps the origins of the records in the tier, from the first one on. */
    public void keepFrom(long first) {
        keptFrom = first;
    }

    /**
     * Takes the origins of {@code [first, end)} from the tier. A log that has lost records lacks
     * them.
     */
    public void restore(Origins tiered, long first, long end) {
        if (!tiered.runs().isEmpty()
                && !tiered.between(first, end).equals(origins().between(first, end))) {
            List<Run> runs =
                    new ArrayList<>(origins().below(tiered.runs().getFirst().offset()).runs());
            runs.addAll(tiered.runs());
            continueRestored(new Origins(runs), end);
        }
    }

    private void continueRestored(Origins older, long end) {
        restored = new Restored(end, older.continued(origins, end, Long.MAX_VALUE));
    }

    ByteString encoded(long from, long end) {
        return from >= newestFrom && (restored == null || from >= restored.end)
                ? newest
                : ByteString.copyFrom(origins().between(from, end).encode());
    }

    /** Whether this replica has led an own mark, or has got a lineage. */
    public boolean hasLineage() {
        return cleanEnd != NO_LINEAGE;
    }

    /** Returns the lineage of these offsets, or null for a spaced log. */
    public @Nullable Lineage lineage(long from, long end) {
        return hasLineage() ? new Lineage(cleanEnd, origins.between(from, end), start) : null;
    }

    /** As {@link #lineage}, but null if a replica with all earlier offsets would learn nothing. */
    @Nullable Lineage news(long from, long end) {
        return hasLineage() && Math.max(start, origins.runAt(end - 1).offset()) >= from
                ? lineage(from, end)
                : null;
    }

    /**
     * Takes the lineage of the next offsets of the log. The write of their first batch stores it.
     */
    public void extend(Lineage lineage, long from, long end) {
        if (from == 0 || !hasLineage()) {
            cleanEnd = lineage.cleanEnd();
            start = lineage.start();
        } else {
            // Another source may have new records at the offsets that the first one had deleted.
            start = Math.min(start, Math.max(from, lineage.start()));
        }
        Origins next = origins.continued(lineage.origins(), from, end);
        if (!next.equals(origins)) {
            set(next);
        }
    }

    /**
     * Begins the origin of this leader's own mark. Other replicas get it with the term's first
     * batch.
     */
    void marked(long offset, long origin) {
        extend(
                new Lineage(
                        0,
                        new Origins(List.of(new Run(offset, origin, offset))),
                        offset == 0 ? 0 : start),
                offset,
                offset + 1);
    }

    /** Must be called before each batch is written. */
    void appending(StoredBatch batch) {
        Run run =
                batch.control() && !hasLineage()
                        ? OriginHeader.readAdopted(BatchView.of(batch.payload().bytes(), 0))
                        : null;
        if (run != null) {
            set(origins.with(run));
        }
        if (changed) {
            store();
        }
        if (cleanEnd != storedCleanEnd || start != storedStart) {
            storedStart = start;
            storedCleanEnd = cleanEnd;
            shard.write(
                    new StoreOp.PutState(
                            group,
                            CLEAN_END,
                            ByteBuffer.allocate(2 * Long.BYTES)
                                    .putLong(cleanEnd)
                                    .putLong(start)
                                    .array()));
        }
    }

    /** Forgets the runs from an offset on, also that of a mark without entries. */
    void cut(long newEnd) {
        if (newEnd <= newestFrom) {
            set(origins.below(newEnd));
        }
    }

    /** Keeps a page of runs below the low mark, to judge old positions of readers and copies. */
    void trimmed(long lowMark) {
        int dropped =
                (origins.below(Math.min(lowMark, keptFrom)).runs().size() / PAGE_RUNS - 1)
                        * PAGE_RUNS;
        if (dropped > 0) {
            set(new Origins(origins.runs().subList(dropped, origins.runs().size())));
        }
    }

    private void set(Origins next) {
        origins = next;
        if (restored != null) {
            continueRestored(restored.all, restored.end);
        }
        changed = true;
        newestFrom = next.runAt(Long.MAX_VALUE).offset();
        newest = ByteString.copyFrom(next.between(newestFrom, Long.MAX_VALUE).encode());
    }

    private void store() {
        Map<Long, List<Run>> old = pages(stored);
        pages(origins)
                .forEach((first, page) -> {
                    if (!page.equals(old.remove(first))) {
                        shard.write(
                                new StoreOp.PutState(
                                        group, key(first), new Origins(page).encode()));
                    }
                });
        old.keySet().forEach(first -> shard.write(new StoreOp.DeleteState(group, key(first))));
        stored = origins;
        changed = false;
    }

    private static Map<Long, List<Run>> pages(Origins all) {
        Map<Long, List<Run>> pages = new TreeMap<>();
        List<Run> runs = all.runs();
        for (int at = 0; at < runs.size(); at += PAGE_RUNS) {
            pages.put(
                    runs.get(at).offset(), runs.subList(at, Math.min(runs.size(), at + PAGE_RUNS)));
        }
        return pages;
    }

    private static byte[] key(long first) {
        return ByteBuffer.allocate(1 + Long.BYTES).put(PREFIX).putLong(first).array();
    }
}
