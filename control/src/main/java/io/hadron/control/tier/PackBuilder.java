package io.hadron.control.tier;

import io.hadron.control.shard.Sha256;
import io.hadron.core.tier.Catalog;
import io.hadron.core.tier.Checksum;
import io.hadron.core.tier.Extent;
import io.hadron.core.tier.PackFile;
import io.hadron.core.tier.PackList;
import io.hadron.core.tier.PackName;
import io.hadron.core.tier.PackRef;
import io.hadron.core.tier.PackTrailer;
import io.hadron.core.tier.Piece;
import io.hadron.core.tier.TierSettings;
import io.hadron.proto.batch.BatchFormatException;
import io.hadron.proto.batch.BatchView;
import java.nio.ByteBuffer;
import java.security.MessageDigest;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Computes the catalog of a pack in one pass over its batches, and keeps none of them. The file is
 * the same batches, followed by {@link Built#tail}. Not thread-safe.
 */
public final class PackBuilder {
    private final TierSettings.Sizes sizes;
    private final MessageDigest digest = Sha256.create();
    private final List<Piece> pieces = new ArrayList<>();
    private @Nullable Extent open;
    private long bytes;
    private long end;

    /** A finished pack. Its tail holds the catalog and the trailer. */
    public record Built(PackRef ref, Catalog catalog, ByteBuffer tail) {
        @Override
        public ByteBuffer tail() {
            return tail.duplicate();
        }

        /** Returns the list for the next pack. */
        public PackList list() {
            return catalog.earlier().plus(ref);
        }
    }

    public PackBuilder(TierSettings.Sizes sizes) {
        this.sizes = sizes;
    }

    /**
     * Adds the whole batches from the buffer's position to its limit, and moves neither.
     *
     * @throws IllegalArgumentException if a batch is damaged, or does not follow the one before
     */
    public void add(ByteBuffer batches) {
        BatchView batch = new BatchView();
        try {
            for (int at = batches.position(); at < batches.limit(); at += batch.sizeBytes()) {
                if (!batch.wrap(batches, at).hasValidCrc()) {
                    throw new IllegalArgumentException(
                            "the batch at offset " + batch.baseOffset() + " fails its checksum");
                }
                add(PieceBatches.extent(batch), batches.slice(at, batch.sizeBytes()));
            }
        } catch (BatchFormatException e) {
            throw new IllegalArgumentException(e.getMessage(), e);
        }
    }

    private void add(Extent batch, ByteBuffer content) {
        if (bytes > 0 && batch.base() != end) {
            throw new IllegalArgumentException("offset " + batch.base() + " instead of " + end);
        }
        if (batch.bytes() >= sizes.pieceBytes()) {
            endPiece(); // readers of small batches need not download a large one
        }
        digest.update(content);
        open = open == null ? batch : open.plus(batch);
        bytes += batch.bytes();
        end = batch.end();
        if (open.bytes() >= sizes.pieceBytes()) {
            endPiece();
        }
    }

    private void endPiece() {
        if (open != null) {
            pieces.add(
                    new Piece(
                            bytes - open.bytes(),
                            open,
                            Checksum.read(ByteBuffer.wrap(digest.digest()))));
            open = null;
        }
    }

    public long bytes() {
        return bytes;
    }

    public boolean isFull() {
        return bytes >= sizes.packBytes() || pieces.size() >= Catalog.MOST_PIECES / 2;
    }

    /**
     * @param packs the packs up to this one's first offset
     * @param first the partition's committed first offset
     * @throws IllegalArgumentException if the pack is empty, or does not continue the list
     */
    public Built finish(long term, long random, PackList packs, long first, byte[] origins) {
        endPiece();
        Catalog catalog =
                Catalog.after(
                        packs,
                        first,
                        sizes.pagePacks(),
                        new PackName(end, term, random),
                        pieces,
                        origins);
        byte[] encoded = catalog.encode();
        PackRef ref = catalog.ref(encoded.length, PieceBatches.checksum(ByteBuffer.wrap(encoded)));
        ByteBuffer tail = ByteBuffer.allocate(encoded.length + PackFile.TRAILER_BYTES);
        return new Built(ref, catalog, tail.put(encoded).put(PackTrailer.of(ref.file())).flip());
    }
}
