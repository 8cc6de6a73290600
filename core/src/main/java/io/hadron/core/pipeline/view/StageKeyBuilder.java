package io.hadron.core.pipeline.view;

import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * Builds the idempotency keys of one stage of an instance.
 *
 * @param id the origin of the event; without one, an id of the pipeline
 * @param work replaces id, partition and offset; null = the key names the event's place
 * @param lasting the key is based on an {@code EventIdentity}
 */
public record StageKeyBuilder(
        String pipeline, long id, long offset, @Nullable UUID work, String stage, boolean lasting) {
    /** Without {@link #work}, released workers build the same text themselves. */
    public String text(int partition, int run, int item) {
        String event = work != null ? work.toString() : id + "/" + partition + "/" + offset;
        return pipeline
                + "@"
                + event
                + (run > 1 ? "#" + run : "")
                + "/"
                + stage
                + (item >= 0 ? "/" + item : "");
    }
}
