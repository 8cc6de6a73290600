package io.hadron.operations.link;

import io.hadron.client.internal.admin.FollowerRow;
import io.hadron.client.internal.admin.MirrorRow;
import io.hadron.operations.OneOf;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The state of one partition of a mirror.
 *
 * @param stream the mirror, as namespace/name
 * @param partition the same here and at the source
 * @param state source-gone, diverged and stale stop the copy
 * @param end the next offset here; null if the mirror's leader does not answer
 * @param sourceEnd the next offset at the source; null unless the state is copying
 * @param lagRecords the offsets that are not copied yet; null if one of the ends is unknown
 * @param lagSeconds the time since the copy was last complete
 * @param lostOffsets offsets that the source had deleted before they were copied
 * @param unprovenAt the last offset at which the source could not check the copy
 * @param problem what holds the copy up
 * @param link the name of the link
 * @param source the stream at the source, as namespace/name, or the topic of a Kafka
 * @param pipelines the pipelines on this mirror that follow the source
 */
public record MirrorPartition(
        String stream,
        int partition,
        @OneOf({"copying", "unreachable", "refused", "source-gone", "diverged", "stale"})
                String state,
        @Nullable Long end,
        @Nullable Long sourceEnd,
        @Nullable Long lagRecords,
        double lagSeconds,
        long lostOffsets,
        @Nullable Long unprovenAt,
        @Nullable String problem,
        String link,
        String source,
        List<Follower> pipelines) {

    /**
     * The copied state of a pipeline in one partition.
     *
     * @param pipeline as namespace/name
     * @param complete whether the partition is known to hold a whole state
     * @param open the open instances in that state; null unless it is complete
     * @param ageSeconds of that state; null = unknown
     */
    public record Follower(
            String pipeline, boolean complete, @Nullable Long open, @Nullable Double ageSeconds) {

        static Follower of(FollowerRow row) {
            return new Follower(
                    row.pipeline(),
                    row.complete(),
                    row.complete() ? row.open() : null,
                    row.ageMs() < 0 ? null : row.ageMs() / 1000.0);
        }
    }

    static MirrorPartition of(MirrorRow row) {
        return new MirrorPartition(
                row.stream(),
                row.partition(),
                row.state(),
                known(row.end()),
                known(row.sourceEnd()),
                known(row.lagRecords()),
                row.lagMs() / 1000.0,
                row.lostOffsets(),
                row.unprovenAt() == 0 ? null : row.unprovenAt(),
                row.problem().isEmpty() ? null : row.problem(),
                row.link(),
                row.source(),
                row.pipelines().stream().map(Follower::of).toList());
    }

    boolean fromKafka() {
        return !source.contains("/");
    }

    private static @Nullable Long known(long value) {
        return value < 0 ? null : value;
    }
}
