package io.hadron.control.tier;

import io.hadron.core.tier.PackRef;
import io.hadron.core.tier.Piece;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;

/** A pack with the pieces from its catalog. */
record OpenPack(String file, PackRef ref, List<Piece> pieces) {
    /** Returns the index of the first piece that ends beyond an offset. */
    int indexOf(long offset) {
        int index = 0;
        while (pieces.get(index).extent().end() <= offset) {
            index++;
        }
        return index;
    }

    PieceId key(int index) {
        return new PieceId(file, pieces.get(index));
    }

    /** Returns the running total of the records before a piece. */
    long recordsBefore(int index) {
        return ref.before().records()
                + pieces.stream().limit(index).mapToLong(piece -> piece.extent().records()).sum();
    }

    /**
     * Returns the pieces from an index on that one request fetches: at least one, and about this
     * size.
     */
    List<PieceId> run(int index, long bytes, Predicate<PieceId> wanted) {
        List<PieceId> run = new ArrayList<>();
        long size = 0;
        int next = index;
        do {
            size += pieces.get(next).size();
            run.add(key(next++));
        } while (size < bytes
                && next < pieces.size()
                && pieces.get(next).size() <= bytes
                && wanted.test(key(next)));
        return run;
    }
}
