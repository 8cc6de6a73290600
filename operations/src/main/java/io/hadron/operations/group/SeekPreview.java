package io.hadron.operations.group;

import io.hadron.operations.Absent;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The lag that a seek would leave.
 *
 * @param lag the unfinished messages now
 * @param newLag the unfinished messages after the seek
 * @param partitions the effect in each partition
 */
public record SeekPreview(long lag, long newLag, List<Move> partitions) {
    /**
     * The effect of a seek in one partition.
     *
     * @param partition the partition, from 0
     * @param head the group's position now; -1 if Kafka's clients have committed none
     * @param offset its position after the seek
     * @param lag the unfinished messages now
     * @param newLag the unfinished messages after the seek
     * @param stream the partition's stream with its namespace; only for a group of Kafka's clients
     */
    public record Move(
            int partition,
            long head,
            long offset,
            long lag,
            long newLag,
            @Absent @Nullable String stream) {}
}
