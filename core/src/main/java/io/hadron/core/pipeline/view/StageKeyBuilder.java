package io.hadron.core.pipeline.view;

import io.hadron.core.pipeline.model.EventIdentity;
import io.hadron.core.pipeline.model.KeyRenewals;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * Builds the idempotency keys of one stage of an instance.
 *
 * @param id the origin of the event; without one, an id of the pipeline
 * @param work replaces id, partition and offset; null = the key names the event's place
 * @param lasting the key is based on an {@code EventIdentity}, or names a round, so only the leader
 *     can build it
 * @param round of the stage's loop, from 1
 */
public record StageKeyBuilder(
        String pipeline,
        long id,
        long offset,
        @Nullable UUID work,
        String stage,
        boolean lasting,
        int round,
        KeyRenewals renewals) {
    public StageKeyBuilder inRound(int other) {
        return new StageKeyBuilder(pipeline, id, offset, work, stage, lasting, other, renewals);
    }

    /**
     * In the first round and without {@link #work}, released workers build the same text
     * themselves.
     */
    public String text(int partition, int run, int item) {
        return pipeline
                + "@"
                + event(partition)
                + (run > 1 ? "#" + run : "")
                + "/"
                + stage
                + renewals.suffix(stage, round)
                + (item >= 0 ? "/" + item : "");
    }

    private String event(int partition) {
        if (work == null) {
            return id + "/" + partition + "/" + offset;
        }
        EventIdentity.Original first = EventIdentity.Original.of(work);
        return first == null
                ? work.toString()
                : first.origin() + "/" + first.partition() + "/" + first.offset();
    }
}
