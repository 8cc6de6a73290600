package io.hadron.operations.backup.format;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;

/** Reads the pieces of one pack, and checks them. Thread-safe. */
final class PackReader {
    /** A pack up to this size takes one request. */
    private static final int SMALL_BYTES = 512 << 10;

    private static final int RANGE_BYTES = 4 << 20;

    /** Reading this many unwanted bytes is cheaper than another request. */
    private static final int SKIP_BYTES = 512 << 10;

    /** The checks of a piece. */
    enum Check {
        ALL,
        /**
         * Only the offsets and CRCs of the batches, for a piece that has passed all checks before.
         */
        BATCHES,

        /** None, for a caller that takes only the {@link IntactBatches}. */
        NONE
    }

    private final Catalog catalog;
    private final Pack pack;
    private final @Nullable ByteBuffer whole;
    private final List<Piece> pieces = new ArrayList<>();

    /** Reads the index. */
    PackReader(Catalog catalog, Pack pack) {
        this.catalog = catalog;
        this.pack = pack;
        catalog.checkSize(pack);
        whole =
                pack.size() <= SMALL_BYTES
                        ? catalog.bytes(pack.file(), 0, (int) pack.size())
                        : null;
        ByteBuffer index = bytes(pack.indexPosition(), pack.indexBytes());
        try {
            Fields.require(
                    Sha256.of(index).equals(pack.sha256()), "the checksum of its index is wrong");
            long position = 0;
            while (index.hasRemaining()) {
                pieces.add(Piece.read(index, position));
                position = pieces.getLast().place().end();
            }
            Fields.require(position == pack.indexPosition(), "its pieces do not fill it");
        } catch (IllegalArgumentException e) {
            throw BadFile.damaged(pack.file(), e.getMessage());
        }
    }

    /** Returns about the memory that a reader of the pack takes. */
    static long weight(Pack pack) {
        return Math.min(pack.size(), SMALL_BYTES) + 4L * pack.indexBytes();
    }

    Pack pack() {
        return pack;
    }

    List<Piece> pieces() {
        return pieces;
    }

    /**
     * Each point has the whole state of its pipelines, so a restore must not read that of a long
     * chain. A small pack is in memory anyway.
     */
    List<Piece> withoutLargeState() {
        return pieces.stream()
                .filter(piece -> whole != null || piece.stream() != Piece.ATTACHED)
                .toList();
    }

    Contents contents() {
        if (pieces.getLast().stream() != Piece.CONTENTS) {
            throw BadFile.damaged(pack.file(), "it lacks the contents of its point");
        }
        return ContentsCodec.decode(
                pack.file(), read(List.of(pieces.getLast()), Check.ALL).getFirst());
    }

    /** Starts to read pieces, given in the order of the pack. Neighbors share a request. */
    void read(
            List<Piece> wanted, Check check, ReadAhead reads, BiConsumer<Piece, ByteBuffer> then) {
        int from = 0;
        for (int to = 1; to <= wanted.size(); to++) {
            long start = wanted.get(from).place().position();
            long end = wanted.get(to - 1).place().end();
            if (to == wanted.size()
                    || wanted.get(to).place().end() - start > RANGE_BYTES
                    || wanted.get(to).place().position() - end > SKIP_BYTES) {
                List<Piece> range = wanted.subList(from, to);
                reads.add(
                        end - start + (to == wanted.size() ? weight(pack) : 0),
                        () -> read(range, check),
                        buffers -> {
                            for (int i = 0; i < range.size(); i++) {
                                then.accept(range.get(i), buffers.get(i));
                            }
                        });
                from = to;
            }
        }
    }

    private List<ByteBuffer> read(List<Piece> range, Check check) {
        long start = range.getFirst().place().position();
        ByteBuffer all = bytes(start, (int) (range.getLast().place().end() - start));
        List<ByteBuffer> buffers = new ArrayList<>(range.size());
        for (Piece piece : range) {
            Piece.Place place = piece.place();
            ByteBuffer bytes = all.slice((int) (place.position() - start), place.length());
            if (check == Check.ALL) {
                place.check(pack.file(), bytes);
            }
            if (piece.stream() == Piece.ATTACHED) {
                var _ = ChunkCodec.decode(pack.file(), bytes);
            } else if (check != Check.NONE
                    && piece.stream() != Piece.CONTENTS
                    && !IntactBatches.fill(piece, bytes)) {
                throw BadFile.damaged(
                        pack.file(), "the batches at byte " + place.position() + " are invalid");
            }
            buffers.add(bytes);
        }
        return buffers;
    }

    private ByteBuffer bytes(long position, int length) {
        return whole == null
                ? catalog.bytes(pack.file(), position, length)
                : whole.slice((int) position, length);
    }
}
