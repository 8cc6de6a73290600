package io.hadron.operations.backup.format;

import io.hadron.proto.batch.BatchView;
import io.hadron.proto.batch.RecordBatchLayout;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;

/**
 * Finds the batches of a piece that pass their own checks. Those of a damaged piece are a run from
 * its start and a run up to its end, since only the two ends prove the offsets of a batch.
 */
final class IntactBatches {
    /** The position and the offset after a run of intact batches. */
    private record RunEnd(int position, long offset) {}

    private IntactBatches() {}

    static boolean fill(Piece piece, ByteBuffer bytes) {
        return reachesEnd(piece, bytes, run(piece, bytes, 0, piece.base()));
    }

    /** Returns the runs of intact batches in their order: none, one or two. */
    static List<ByteBuffer> of(Piece piece, ByteBuffer bytes) {
        RunEnd head = run(piece, bytes, 0, piece.base());
        List<ByteBuffer> runs = new ArrayList<>();
        if (head.position() > 0) {
            runs.add(bytes.slice(0, head.position()));
        }
        BatchView batch = new BatchView();
        for (int at = head.position() + 1; at < bytes.limit(); at++) {
            if (fits(bytes, at)
                    && batch.wrap(bytes, at).baseOffset() > head.offset()
                    && reachesEnd(piece, bytes, run(piece, bytes, at, batch.baseOffset()))) {
                runs.add(bytes.slice(at, bytes.limit() - at));
                break;
            }
        }
        return runs;
    }

    private static boolean reachesEnd(Piece piece, ByteBuffer bytes, RunEnd end) {
        return end.position() == bytes.limit() && end.offset() == piece.end();
    }

    private static RunEnd run(Piece piece, ByteBuffer bytes, int from, long base) {
        BatchView batch = new BatchView();
        int at = from;
        long next = base;
        while (fits(bytes, at)
                && batch.wrap(bytes, at).baseOffset() == next
                && batch.nextOffset() > next
                && batch.nextOffset() <= piece.end()
                && batch.hasValidCrc()) {
            next = batch.nextOffset();
            at += batch.sizeBytes();
        }
        return new RunEnd(at, next);
    }

    private static boolean fits(ByteBuffer bytes, int at) {
        int left = bytes.limit() - at;
        long size = left < RecordBatchLayout.HEADER_SIZE ? 0 : BatchView.sizeAt(bytes, at);
        return size >= RecordBatchLayout.HEADER_SIZE
                && size <= left
                && bytes.get(at + RecordBatchLayout.MAGIC) == RecordBatchLayout.CURRENT_MAGIC;
    }
}
