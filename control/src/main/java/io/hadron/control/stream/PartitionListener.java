package io.hadron.control.stream;

import io.hadron.core.model.ObjectId;
import io.hadron.core.partition.Intent;

/**
 * Follows the progress of a partition's log; implemented by the consumer controller. Called on the
 * shard.
 */
public interface PartitionListener {
    /**
     * The progress of a group or a pipeline in the partition.
     *
     * @param neededFrom the first offset whose record it still needs
     * @param lost the offsets that were deleted before it had finished them
     */
    record Position(long neededFrom, long lost) {
        /** This replica cannot tell, so every record may be needed. */
        public static final Position UNKNOWN = new Position(-1, 0);
    }

    /**
     * Reports the current committed end and first offset. Both only grow while the partition
     * serves.
     */
    void advanced(long committedEnd, long firstOffset);

    /** An undecided intent has become visible, or was dropped. */
    default void decided(Intent intent) {}

    /** The partition has stopped serving. */
    default void stopped() {}

    /**
     * True if the readers may know of offsets that the partition lost before this term of their
     * log.
     */
    default boolean mayBeAhead(long lossTerm) {
        return false;
    }

    /** Returns the first offset whose record a pipeline may still have to read. */
    default long unreadFrom(ObjectId pipeline) {
        return 0;
    }

    /** Returns the progress of a group or a pipeline, including uncommitted entries. */
    default Position positionOf(ObjectId consumer) {
        return Position.UNKNOWN;
    }

    /** Runs an action once all progress so far is committed; never if the term ends first. */
    default void whenCommitted(Runnable action) {}
}
