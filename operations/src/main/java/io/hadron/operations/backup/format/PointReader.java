package io.hadron.operations.backup.format;

import io.hadron.proto.batch.BatchView;
import io.hadron.proto.batch.GapBatch;
import java.io.ByteArrayOutputStream;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Consumer;
import java.util.function.LongConsumer;
import java.util.function.ToLongFunction;
import org.jspecify.annotations.Nullable;

/**
 * Reads the records of some streams at one point. The plan takes about one byte for each piece of
 * the chain, and the indexes are read again when they are needed.
 */
public final class PointReader {
    private static final int UNUSED = 0;
    private static final int WHOLE = 1;

    /** Takes the whole batches of a piece. */
    public interface Sink {
        void accept(PartitionKey partition, ByteBuffer batches);
    }

    /**
     * Has a varint for each piece, last piece first: UNUSED, or WHOLE plus its replaced offsets.
     */
    private record Step(Pack pack, ByteBuffer uses) {}

    /** The offsets of a partition that no later piece has. */
    private static final class Need {
        final long first;
        long end;

        Need(SavedPartition saved) {
            first = saved.first();
            end = saved.end();
        }
    }

    private final Catalog catalog;
    private final Map<PartitionKey, Need> needs = new HashMap<>();
    private final Deque<Step> steps = new ArrayDeque<>();

    /** Null unless damage is passed. */
    private final @Nullable LostRanges lost;

    private long bytes;

    private PointReader(Catalog catalog, @Nullable LostRanges lost) {
        this.catalog = catalog;
        this.lost = lost;
    }

    /**
     * Finds the pieces of the streams, from the newest pack to the oldest, and checks them.
     *
     * @param chain the manifests from the full point to the wanted one
     * @param wholePacks whether to check the unneeded pieces too, except in packs whose records are
     *     all unneeded, and except large attachments
     * @param needed sees the needed batches, newest pack first
     * @param checked gets the bytes as they are checked
     * @throws BadFile if the streams cannot be restored
     */
    public static PointReader check(
            Catalog catalog,
            List<Manifest> chain,
            List<SavedStream> streams,
            boolean wholePacks,
            Sink needed,
            LongConsumer checked) {
        return new PointReader(catalog, null).check(chain, streams, wholePacks, needed, checked);
    }

    /**
     * As {@link #check}, but takes only the intact batches, and adds the offsets of the others to
     * {@code lost}.
     */
    public static PointReader salvage(
            Catalog catalog,
            List<Manifest> chain,
            List<SavedStream> streams,
            LostRanges lost,
            Sink needed,
            LongConsumer checked) {
        return new PointReader(catalog, lost).check(chain, streams, false, needed, checked);
    }

    private PointReader check(
            List<Manifest> chain,
            List<SavedStream> streams,
            boolean wholePacks,
            Sink needed,
            LongConsumer checked) {
        for (SavedStream stream : streams) {
            for (int index = 0; index < stream.partitions().size(); index++) {
                needs.put(
                        new PartitionKey(stream.id(), index),
                        new Need(stream.partitions().get(index)));
            }
        }
        try (ReadAhead indexes = lost == null ? new ReadAhead() : new ReadAhead(lost::add);
                ReadAhead pieces = new ReadAhead()) {
            for (Manifest manifest : chain.reversed()) {
                for (Pack pack : manifest.packs().reversed()) {
                    indexes.add(
                            PackReader.weight(pack),
                            () -> new PackReader(catalog, pack),
                            reader -> check(reader, wholePacks, pieces, needed, checked));
                }
            }
            indexes.finish();
            pieces.finish();
        }
        needs.forEach((key, need) -> lacks(chain.getLast().file(), key, need.first, need.end));
        return this;
    }

    private void check(
            PackReader reader,
            boolean wholePacks,
            ReadAhead reads,
            Sink needed,
            LongConsumer checked) {
        Step step = plan(reader);
        Map<Piece, Long> ends = ends(step, reader);
        if (!ends.isEmpty()) {
            steps.addFirst(step);
        }
        boolean all =
                wholePacks
                        && (!ends.isEmpty()
                                || reader.pieces().getFirst().stream() == Piece.CONTENTS
                                || reader.pieces().stream()
                                        .anyMatch(piece -> piece.stream() == Piece.ATTACHED));
        reader.read(
                all ? reader.withoutLargeState() : List.copyOf(ends.keySet()),
                lost == null ? PackReader.Check.ALL : PackReader.Check.NONE,
                reads,
                (piece, batches) -> {
                    Long end = ends.get(piece);
                    if (end != null) {
                        if (lost != null) {
                            noteDamage(step.pack(), piece, batches, end);
                        }
                        cut(
                                step.pack(),
                                piece,
                                batches,
                                need(piece).first,
                                end,
                                part -> {
                                    bytes += part.remaining();
                                    needed.accept(piece.key(), part);
                                });
                    }
                    checked.accept(batches.limit());
                });
    }

    private void noteDamage(Pack pack, Piece piece, ByteBuffer batches, long end) {

        long next = Math.max(piece.base(), need(piece).first);
        BatchView batch = new BatchView();
        for (ByteBuffer run : IntactBatches.of(piece, batches)) {
            for (int at = 0; at < run.limit(); at += batch.sizeBytes()) {
                lacks(
                        pack.file(),
                        piece.key(),
                        next,
                        Math.min(end, batch.wrap(run, at).baseOffset()));
                next = Math.max(next, batch.nextOffset());
            }
        }
        lacks(pack.file(), piece.key(), next, end);
    }

    private Step plan(PackReader reader) {
        ByteArrayOutputStream uses = new ByteArrayOutputStream();
        for (Piece piece : reader.pieces().reversed()) {
            Need need = needs.get(piece.key());
            long use = UNUSED;
            if (need != null && need.end > Math.max(need.first, piece.base())) {
                lacks(
                        reader.pack().file(),
                        piece.key(),
                        Math.max(need.first, piece.end()),
                        need.end);
                use = WHOLE + Math.max(0, piece.end() - need.end);
                need.end = piece.base();
            }
            for (; use > 0x7f; use >>>= 7) {
                uses.write((int) use | 0x80);
            }
            uses.write((int) use);
        }
        return new Step(reader.pack(), ByteBuffer.wrap(uses.toByteArray()));
    }

    /**
     * Returns the needed pieces in the order of the pack, each with the end of its needed offsets.
     */
    private static Map<Piece, Long> ends(Step step, PackReader reader) {
        LinkedHashMap<Piece, Long> ends = new LinkedHashMap<>();
        ByteBuffer uses = step.uses().duplicate();
        for (Piece piece : reader.pieces().reversed()) {
            long use = 0;
            for (int shift = 0, next = -1; next < 0; shift += 7) {
                next = uses.get();
                use |= (next & 0x7fL) << shift;
            }
            if (use != UNUSED) {
                ends.putFirst(piece, piece.end() - (use - WHOLE));
            }
        }
        return ends;
    }

    /** Returns the size of all batches. */
    public long bytes() {
        return bytes;
    }

    /**
     * Reads each partition's batches in order, and checks their CRCs again. A partition's first
     * batch may begin below the offset that is asked for, unless the batch is a gap.
     *
     * @param from the first wanted offset of a partition
     * @param skipped gets the bytes of the pieces below those offsets
     */
    public void read(ToLongFunction<PartitionKey> from, Sink sink, LongConsumer skipped) {
        try (ReadAhead indexes = new ReadAhead();
                ReadAhead pieces = new ReadAhead()) {
            for (Step step : steps) {
                indexes.add(
                        PackReader.weight(step.pack()),
                        () -> new PackReader(catalog, step.pack()),
                        reader -> {
                            Map<Piece, Long> ends = ends(step, reader);
                            List<Piece> wanted = new ArrayList<>();
                            ends.forEach((piece, end) -> {
                                if (end > from.applyAsLong(piece.key())) {
                                    wanted.add(piece);
                                } else {
                                    skipped.accept(piece.place().length());
                                }
                            });
                            reader.read(
                                    wanted,
                                    lost == null ? PackReader.Check.BATCHES : PackReader.Check.NONE,
                                    pieces,
                                    (piece, batches) ->
                                            cut(
                                                    step.pack(),
                                                    piece,
                                                    batches,
                                                    Math.max(
                                                            need(piece).first,
                                                            from.applyAsLong(piece.key())),
                                                    Objects.requireNonNull(ends.get(piece)),
                                                    part -> sink.accept(piece.key(), part)));
                        });
            }
            indexes.finish();
            pieces.finish();
        }
    }

    private Need need(Piece piece) {
        return Objects.requireNonNull(needs.get(piece.key()));
    }

    private void cut(
            Pack pack,
            Piece piece,
            ByteBuffer batches,
            long from,
            long end,
            Consumer<ByteBuffer> parts) {
        for (ByteBuffer run : lost == null ? List.of(batches) : IntactBatches.of(piece, batches)) {
            cut(pack, run, from, end, parts);
        }
    }

    private static void cut(
            Pack pack, ByteBuffer batches, long from, long end, Consumer<ByteBuffer> parts) {
        BatchView batch = new BatchView();
        int start = 0;
        int at = 0;
        while (at < batches.limit() && batch.wrap(batches, at).nextOffset() <= end) {
            at += batch.sizeBytes();
            if (batch.nextOffset() <= from) {
                start = at;
            } else if (batch.baseOffset() < from && GapBatch.is(batch)) {
                parts.accept(GapBatch.cut(batch, from, end));
                start = at;
            }
        }
        if (at > start) {
            parts.accept(batches.slice(start, at - start));
        }
        if (at < batches.limit() && batch.baseOffset() < end) {
            if (!GapBatch.is(batch)) {
                throw BadFile.damaged(pack.file(), "offset " + end + " lies within a batch");
            }
            parts.accept(GapBatch.cut(batch, from, end));
        }
    }

    /** Refuses or notes the offsets, unless the range is empty. */
    private void lacks(String file, PartitionKey key, long from, long to) {
        if (lost != null) {
            lost.add(key, from, to);
        } else if (from < to) {
            throw BadFile.damaged(
                    file,
                    "its chain lacks the offsets "
                            + from
                            + " to "
                            + (to - 1)
                            + " in partition "
                            + key.partition()
                            + " of the stream with id "
                            + key.stream());
        }
    }
}
