package io.hadron.control.log;

import io.hadron.control.shard.StoredBatch;
import java.util.List;

/** The result of reading a partition. */
public sealed interface ReadResult {
    /**
     * Consecutive batches; the first one holds the requested offset. Empty at the end of the log.
     * The receiver owns one reference to each.
     */
    record Batches(List<StoredBatch> batches) implements ReadResult, LogRead {}

    /** The offset was deleted for good, by retention or on request. */
    record Deleted(long firstOffset) implements ReadResult {}

    /**
     * The batches are in the tier, and have not arrived yet. Only this reader has to wait. The
     * result comes after a pause, so the reader may ask again at once.
     */
    record TierWait(String what) implements ReadResult {}

    /**
     * The data on disk failed its check.
     *
     * @param end nothing can be read below this offset. The damage may go on
     */
    record Damaged(long offset, long end, String what) implements ReadResult, LogRead {
        public Damaged(long offset, String what) {
            this(offset, offset + 1, what);
        }
    }

    /**
     * The node has no memory for reads now, or is repairing its copy of the log. Retry a little
     * later.
     */
    record Overloaded(String what) implements ReadResult, LogRead {}
}
