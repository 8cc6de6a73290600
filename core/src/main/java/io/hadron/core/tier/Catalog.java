package io.hadron.core.tier;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;

/**
 * The index of a pack, and of all live packs before it. A pack consists of its pieces, its catalog,
 * and a {@link PackTrailer}.
 *
 * @param first the partition's committed first offset when the pack was written
 * @param before the running totals of the earlier packs
 * @param origins the encoded origins of the records from {@code first} on
 */
public record Catalog(
        PackName name,
        long first,
        Totals before,
        List<Piece> pieces,
        PackList earlier,
        ByteBuffer origins) {
    public static final int MOST_PIECES = 4_096;
    public static final int MOST_ORIGIN_BYTES = 1 << 20;

    private static final byte VERSION = 1;

    /** A catalog with the reference to its pack. */
    public record Stored(PackRef ref, Catalog catalog) {}

    public Catalog {
        pieces = List.copyOf(pieces);
        origins = origins.slice().asReadOnlyBuffer();
        if (first < 0
                || pieces.isEmpty()
                || pieces.size() > MOST_PIECES
                || earlier.pages().size() > PackList.MOST_PAGES
                || origins.remaining() > MOST_ORIGIN_BYTES) {
            throw new IllegalArgumentException(
                    "a catalog from offset "
                            + first
                            + " with "
                            + pieces.size()
                            + " pieces, "
                            + earlier.pages().size()
                            + " pages and "
                            + origins.remaining()
                            + " bytes of origins");
        }
        PackRef last = earlier.last();
        if (last != null
                && (last.end() != pieces.getFirst().extent().base()
                        || !last.totals().equals(before))) {
            throw new IllegalArgumentException(name + " does not continue " + last.name());
        }
    }

    /** Returns the catalog of the pack that follows those of a list. */
    public static Catalog after(
            PackList packs,
            long first,
            int pagePacks,
            PackName name,
            List<Piece> pieces,
            byte[] origins) {
        PackRef last = packs.last();
        return new Catalog(
                name,
                first,
                last == null ? Totals.NONE : last.totals(),
                pieces,
                packs.condensed(first, pagePacks),
                ByteBuffer.wrap(origins.clone()));
    }

    @Override
    public ByteBuffer origins() {
        return origins.duplicate();
    }

    /**
     * Returns the reference to this pack, given the size and the checksum of the encoded catalog.
     */
    public PackRef ref(int catalogBytes, Checksum checksum) {
        Extent extent = pieces.stream().map(Piece::extent).reduce(Extent::plus).orElseThrow();
        PackRef last = earlier.last();
        return new PackRef(
                new PackFile(name, extent.bytes(), catalogBytes, checksum),
                extent,
                before,
                last == null ? null : last.file());
    }

    /** Returns only what the readers of this pack's own batches need. */
    public Catalog piecesOnly() {
        return new Catalog(name, first, before, pieces, PackList.EMPTY, ByteBuffer.allocate(0));
    }

    /** Returns an upper estimate. */
    public long heapBytes() {
        return 1_024
                + 160L * pieces.size()
                + 512L * earlier.pages().size()
                + 288L * earlier.recent().size()
                + origins.remaining();
    }

    /** Leaves out all that follows from the entry before, so the entries cannot have holes. */
    public byte[] encode() {
        List<PackRef> recent = earlier.recent();
        PackFields out =
                PackFields.writer(
                        VERSION,
                        2 + pieces.size() + earlier.pages().size() + recent.size(),
                        origins.remaining());
        out.putNumber(first);
        out.putNumber(
                earlier.from(0)
                        .findFirst()
                        .map(PackList.Page::extent)
                        .orElse(pieces.getFirst().extent())
                        .base());
        out.putNumber(earlier.pages().size());
        for (PackList.Page page : earlier.pages()) {
            out.putExtent(page.extent());
            out.putRef(page.last());
        }
        out.putTotals(recent.isEmpty() ? before : recent.getFirst().before());
        out.putPrevious(recent.isEmpty() ? null : recent.getFirst().previous());
        out.putNumber(recent.size());
        for (PackRef pack : recent) {
            out.putExtent(pack.extent());
            out.putFile(pack.file());
        }
        out.putNumber(pieces.size());
        for (Piece piece : pieces) {
            out.putExtent(piece.extent());
            out.putChecksum(piece.checksum());
        }
        out.putName(name);
        out.putBytes(origins());
        return out.written();
    }

    /** Refuses all bad input with an {@link IllegalArgumentException}. */
    public static Catalog decode(ByteBuffer bytes) {
        return PackFields.readAll(bytes.slice(), VERSION, Catalog::read);
    }

    private static Catalog read(PackFields in) {
        long first = in.number();
        long at = in.number();
        List<PackList.Page> pages = new ArrayList<>();
        for (int left = in.upTo(PackList.MOST_PAGES); left > 0; left--) {
            pages.add(new PackList.Page(in.extent(at), in.ref()));
            at = pages.getLast().extent().end();
        }
        Totals totals = in.totals();
        PackFile previous = in.previous(at);
        List<PackRef> recent = new ArrayList<>();
        for (int left = in.upTo(PackList.LONGEST_PAGE); left > 0; left--) {
            Extent extent = in.extent(at);
            PackRef pack =
                    new PackRef(in.file(extent.end(), extent.bytes()), extent, totals, previous);
            recent.add(pack);
            totals = pack.totals();
            previous = pack.file();
            at = pack.end();
        }
        List<Piece> pieces = new ArrayList<>();
        long position = 0;
        for (int left = in.upTo(MOST_PIECES); left > 0; left--) {
            Piece piece = new Piece(position, in.extent(at), in.checksum());
            pieces.add(piece);
            position += piece.size();
            at = piece.extent().end();
        }
        return new Catalog(
                in.name(at),
                first,
                totals,
                pieces,
                new PackList(pages, recent),
                in.bytes(MOST_ORIGIN_BYTES));
    }
}
