package io.hadron.control.tier;

import io.hadron.control.session.BufferPool;
import io.hadron.control.session.Payload;
import io.hadron.control.shard.StoredBatch;
import io.hadron.core.tier.Extent;
import io.hadron.core.tier.PackRef;
import io.hadron.core.tier.TierSettings;
import io.hadron.proto.batch.BatchView;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/**
 * Reads batches, and downloads ahead of a reader that goes from one piece to the next. {@link
 * ReadLoop} only.
 */
final class BatchReads {
    private static final int MOST_READERS = 4_096;
    private static final int MOST_PACKS_AHEAD = 16;

    private final Catalogs catalogs;
    private final Pieces pieces;
    private final PieceCache cache;
    private final RecordCounts counts;
    private final BufferPool buffers;
    private final TierSettings settings;

    /** The ends of the pieces that readers have finished. */
    private final Recent<Place, Boolean> reached = new Recent<>(MOST_READERS, _ -> 1);

    private record Place(Lane lane, long offset) {}

    /** A piece whose bytes are valid as {@link Pieces#get} says. */
    record Fetched(Lane lane, PieceId key, Payload bytes) {}

    BatchReads(
            Catalogs catalogs,
            Pieces pieces,
            PieceCache cache,
            RecordCounts counts,
            BufferPool buffers,
            TierSettings settings) {
        this.catalogs = catalogs;
        this.pieces = pieces;
        this.cache = cache;
        this.counts = counts;
        this.buffers = buffers;
        this.settings = settings;
    }

    CompletableFuture<Fetched> fetch(Lane lane, PackRef newest, long offset) {
        return catalogs.at(lane, newest, offset)
                .thenCompose(pack -> catalogs.open(lane, pack))
                .thenCompose(pack -> fetch(lane, newest, pack, offset));
    }

    private CompletableFuture<Fetched> fetch(
            Lane lane, PackRef newest, OpenPack pack, long offset) {
        int index = pack.indexOf(offset);
        PieceId key = pack.key(index);
        long before = pack.recordsBefore(index);
        boolean sequential = reached.get(new Place(lane, offset)) != null;
        if (sequential && pieces.isAbsent(key)) {
            boolean _ =
                    pieces.prefetch(lane, run(pack, index), settings.cacheBytes() / 4 * 3)
                            || pieces.prefetch(lane, List.of(key), settings.cacheBytes());
        }
        CompletableFuture<Payload> piece = pieces.get(lane, key);
        if (sequential) {
            long window = settings.sizes().aheadBytes();
            long rest = pack.ref().extent().bytes() - key.piece().position() - key.piece().size();
            aheadIn(lane, pack, index + 1, window);
            aheadFrom(lane, newest, pack.ref().end(), window - rest, MOST_PACKS_AHEAD);
        }
        return piece.thenApply(bytes -> {
            counts.learn(lane.folder(), key.piece().extent(), before, bytes.bytes());
            return new Fetched(lane, key, bytes);
        });
    }

    List<StoredBatch> take(Fetched piece, long offset, long end, int maxBytes) {
        Extent extent = piece.key().piece().extent();
        boolean single = BatchView.sizeAt(piece.bytes().bytes(), 0) == extent.bytes();
        // A batch that fills its buffer needs no copy, for which a large one may find no memory.
        List<StoredBatch> batches =
                single && extent.end() <= end && cache.isAlone(piece.key())
                        ? PieceBatches.share(piece.bytes())
                        : PieceBatches.read(piece.bytes(), offset, end, maxBytes, buffers);
        if (!batches.isEmpty() && batches.getLast().lastOffset() + 1 == extent.end()) {
            reached.put(new Place(piece.lane(), extent.end()), true);
            cache.passed(piece.key());
        }
        return batches;
    }

    /** Two requests fill the window, so one is under way while the other is read. */
    private List<PieceId> run(OpenPack pack, int index) {
        return pack.run(
                index,
                Math.min(settings.sizes().aheadBytes(), settings.cacheBytes() / 2) / 2,
                pieces::isAbsent);
    }

    private void aheadIn(Lane lane, OpenPack pack, int from, long window) {
        long left = window;
        for (int index = from; index < pack.pieces().size() && left > 0; index++) {
            if (pieces.isAbsent(pack.key(index))) {
                List<PieceId> run = run(pack, index);
                if (Pieces.size(run) > left
                        || !pieces.prefetch(lane, run, settings.cacheBytes() / 2)) {
                    return;
                }
            }
            left -= pack.pieces().get(index).size();
        }
    }

    /** Ignores failures, since the reader meets them when it gets there. */
    private void aheadFrom(Lane lane, PackRef newest, long offset, long window, int packs) {
        if (window > 0 && packs > 0 && offset < newest.end() && pieces.isCalm(lane)) {
            var _ =
                    catalogs.at(lane, newest, offset)
                            .thenCompose(pack -> {
                                aheadFrom(
                                        lane,
                                        newest,
                                        pack.end(),
                                        window - pack.extent().bytes(),
                                        packs - 1);
                                return catalogs.open(lane, pack);
                            })
                            .thenAccept(pack -> aheadIn(lane, pack, 0, window));
        }
    }
}
